# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Protect what users added to the external switches that a change of shared_switch deletes."""

from __future__ import annotations

from collections.abc import Iterator

from ...errors import Fault, InvalidInput, first_few
from ...model import northbound as nb
from ...model.marks import ENTRY_MARKS, OWNER_MARK, TEMPORARY_OWNERS
from ...network.document.compiler import Compiled
from ...ovsdb import operations as op
from ...ovsdb.database import Database

CHILDREN = {
    "ports": ("Logical_Switch_Port", "name"),
    "acls": ("ACL", "match"),
    "qos_rules": ("QoS", "match"),
    "load_balancer": ("Load_Balancer", "name"),
}


def check_replaced_switches(database: Database, change: Compiled) -> None:
    """Raise InvalidInput if such a switch has a row that was not generated from the network configuration."""
    if not (names := sorted(_replaced(change))):
        return
    switches = database.read([op.select(nb.LOGICAL_SWITCH.name, [["name", "==", name]], list(CHILDREN)) for name in names])
    children = [
        (name, uuid, *child)
        for name, rows in zip(names, switches)
        for row in rows
        for column, child in CHILDREN.items()
        for uuid in row[column]
    ]
    replies = database.read([op.select(table, [op.by_uuid(uuid)], [label, "external_ids"]) for _name, uuid, table, label in children])
    # LXD and Incus do not tag their two ports.
    added = sorted(
        f"{table} {row[label]!r} on {name}"
        for (name, _uuid, table, label), rows in zip(children, replies)
        for row in rows
        if ENTRY_MARKS.isdisjoint(row["external_ids"]) and row[label] not in (f"{name}-lsp-router", f"{name}-lsp-provider")
        if row["external_ids"].get(OWNER_MARK) not in TEMPORARY_OWNERS
    )
    if added:
        raise InvalidInput(
            [
                Fault(
                    "shared_switch",
                    (
                        f"this change deletes external switches that contain rows of your own: {first_few(added)}. "
                        "Remove those rows first, and create them again on the new switch if you still need them. "
                        "To keep separate switches, set shared_switch: false on the uplink."
                    ),
                )
            ]
        )


def _replaced(change: Compiled) -> Iterator[str]:
    # The dictionary's own methods do not add to the read set.
    stored, desired = change.document.former, change.document.entries
    for identity, before in dict.items(stored["uplinks"]):
        after = dict.get(desired["uplinks"], identity)
        # As with a network, an explicit deletion includes the added rows, and pruning does not.
        if before.shared_switch and (
            not after.shared_switch if after else any(each.address == ("uplinks", identity) for each in change.orphans)
        ):
            yield before.shared_switch
    for identity, after in dict.items(desired["networks"]):
        before = dict.get(stored["networks"], identity)
        if after.shared_switch and not (before and before.shared_switch):
            yield after.names.external_switch
