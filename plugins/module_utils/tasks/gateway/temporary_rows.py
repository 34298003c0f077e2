# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rows that prepare pairs of chassis for a gateway change, and that exist only during that change.

Each pair has an HA chassis group with disabled ports of the type external. Its two members run BFD with each other, and both load the
flows of the ports' switches and routers. No router uses the group, so the preferred member binds a port only while that session is up.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import NamedTuple
from uuid import uuid4

from ...apply import TaskOptions, Waiting, apply_northbound
from ...connect import Connection
from ...model import northbound as nb
from ...model.edits import Merge
from ...model.marks import OWNER_MARK, TASK_MARK
from ...model.rows import Ref, Row, Scope, Want, row
from ...network.base.names import WITNESS_PORT
from ...ovsdb import operations as op

TABLES = (nb.LOGICAL_SWITCH_PORT, nb.LOGICAL_SWITCH, nb.HA_CHASSIS_GROUP)


class Pair(NamedTuple):
    """Two system IDs, and the switch of their port. Without one, the port is on a temporary switch."""

    preferred: str
    other: str
    switch: str | None = None


def create_pairs(connection: Connection, owner: str, pairs: Iterable[Pair], task: str = "") -> dict[Pair, str]:
    """Replace the rows of `owner` and `task`, and return the port of each pair. The names are new, so an old binding proves nothing."""
    prefix = f"overlay:temporary-{uuid4().hex[:8]}"
    rows: list[Row] = []
    groups: dict[tuple[str, str], Ref] = {}
    ports: dict[Pair, str] = {}
    for pair in pairs:
        if (members := (pair.preferred, pair.other)) not in groups:
            group = groups[members] = Ref(nb.HA_CHASSIS_GROUP, (f"{prefix}-{len(groups)}",))
            rows += [Row(group), *(row(nb.HA_CHASSIS, (name,), {"priority": rank}, parent=group) for name, rank in zip(members, (2, 1)))]
        # Reports and traces ignore ports with the suffix of a witness.
        ports[pair] = f"{prefix}-{len(ports)}{WITNESS_PORT}"
        columns = {"type": "external", "enabled": False, "ha_chassis_group": groups[members]}
        rows.append(row(nb.LOGICAL_SWITCH_PORT, (ports[pair],), columns, parent=Ref(nb.LOGICAL_SWITCH, (pair.switch or prefix,))))
    if any(pair.switch is None for pair in ports):
        rows.insert(0, row(nb.LOGICAL_SWITCH, (prefix,)))
    for each in rows if task else ():
        each.columns["external_ids"] = Merge({TASK_MARK: task})
    _replace(connection, owner, task, rows)
    return ports


def remove_pairs(connection: Connection, owners: Collection[str], task: str = "") -> None:
    """Delete the rows of these owners, or only those of one task. If there are none, this costs one request."""
    with connection.northbound() as session:
        conditions = [["external_ids", "includes", ["map", _marks(owner, task)]] for owner in owners]
        found = session.read([op.select(nb.HA_CHASSIS_GROUP.name, [each], ["_uuid"]) for each in conditions])
    for owner, groups in zip(owners, found):
        if groups:
            _replace(connection, owner, task, [])


def _marks(owner: str, task: str) -> tuple[tuple[str, str], ...]:
    return ((OWNER_MARK, owner), (TASK_MARK, task)) if task else ((OWNER_MARK, owner),)


def _replace(connection: Connection, owner: str, task: str, rows: list[Row]) -> None:
    want = Want(rows, [Scope(table, _marks(owner, task)) for table in TABLES], closed=True)
    apply_northbound(TaskOptions(connection, Waiting(), owner, strict=False, check_mode=False, most_rows=0), lambda _database: want)
