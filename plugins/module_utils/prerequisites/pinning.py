# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect chassis that ignore all changes during a fail-safe upgrade or a rollback.

A pinned ovn-controller stops working while its version differs from that of ovn-northd. The databases do not contain its version, but it
also stops copying nb_cfg to its Chassis_Private row. The upgrade records the pinned chassis, so that other tasks check only those.
"""

from __future__ import annotations

import time
from collections.abc import Mapping

from ..connect import Connection
from ..errors import Fault, InvalidInput, first_few
from ..ovsdb import operations as op
from ..ovsdb.session import Session

# The key in NB_Global.external_ids that lists the pinned chassis, one per line.
KEY = "overlay_upgrade_pinned"
INCREMENT = op.mutate("NB_Global", [], [["nb_cfg", "+=", 1]])
# Seconds for a working chassis to finish applying an earlier change.
CATCH_UP = 10


def recorded_chassis(external_ids: Mapping[str, str]) -> list[str]:
    """Return the pinned chassis in the external_ids of NB_Global."""
    return external_ids.get(KEY, "").splitlines()


def pinning_warnings(northbound: Session, connection: Connection, timeout: float, probe: bool = False) -> list[str]:
    """Return a message if pinned chassis have not applied the last change or, with `probe`, do not apply a new empty change."""
    rows = northbound.read([op.select("NB_Global", [], ["external_ids", "nb_cfg"])])[0]
    pinned = set(recorded_chassis(rows[0]["external_ids"])) if rows else set()
    if not pinned:
        return []
    with connection.southbound() as southbound:
        late = _late_chassis(southbound, pinned, rows[0]["nb_cfg"], min(timeout, CATCH_UP))
        if probe and not late:
            northbound.commit_repeatable([INCREMENT])
            late = _late_chassis(southbound, pinned, rows[0]["nb_cfg"] + 1, timeout)
    return (
        [
            f"An OVN upgrade is unfinished, and these chassis ignore all changes, including ACLs: {first_few(late, 20)}. Run the "
            "overlay.ovn.upgrade playbook to complete it, or add -e ovn_upgrade_rollback=true to roll it back."
        ]
        if late
        else []
    )


def require_working_chassis(northbound: Session, connection: Connection, timeout: float, probe: bool) -> None:
    """Raise InvalidInput if a pinned chassis would ignore a change."""
    if messages := pinning_warnings(northbound, connection, timeout, probe):
        raise InvalidInput([Fault("", message) for message in messages])


def _late_chassis(southbound: Session, names: set[str], nb_cfg: int, timeout: float) -> list[str]:
    """Return the registered chassis among `names` that do not reach `nb_cfg` in time."""
    deadline = time.monotonic() + timeout
    while True:
        rows = southbound.read([op.select("Chassis_Private", [["nb_cfg", "<", nb_cfg]], ["name"])])[0]
        late = sorted(names.intersection(row["name"] for row in rows))
        if not late or time.monotonic() > deadline:
            return late
        time.sleep(0.2)
