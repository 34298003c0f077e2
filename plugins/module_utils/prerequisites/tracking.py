# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find where rules and load balancers that are not generated from the network configuration depend on connection tracking."""

from __future__ import annotations

from ..model.marks import DERIVED_MARK, ENTRY_MARKS, NETWORK_MARK, NIC_NETWORK_MARK, UNFILTERED_PREFIX
from ..ovsdb import operations as op
from ..ovsdb.database import Database
from ..reconcile.state.change import Plan

EMPTY = ["set", []]
# The tables in which a change can make a network depend on connection tracking.
TRACKING_TABLES = {"ACL", "Logical_Switch", "NB_Global", "Port_Group"}


def custom_tracked(database: Database) -> frozenset[str]:
    """Return the UUIDs of the switches that block or balance traffic, and of the ports in the port groups that block it."""
    drops, rejects, balanced, balanced_by_group, settings = database.read(
        [
            *(op.select("ACL", [["action", "==", action]], ["_uuid", "external_ids"]) for action in ("drop", "reject")),
            # OVN skips the load balancers of a switch for untracked packets. The collection attaches none to a provider network.
            *(op.select("Logical_Switch", [[column, "!=", EMPTY]], ["_uuid"]) for column in ("load_balancer", "load_balancer_group")),
            op.select("NB_Global", [], ["options"]),
        ]
    )
    tracked = {row["_uuid"] for row in balanced + balanced_by_group}
    rules = {row["_uuid"] for row in drops + rejects if ENTRY_MARKS.isdisjoint(row["external_ids"])}
    drops_by_default = any(row["options"].get("default_acl_drop", "").lower() == "true" for row in settings)
    if rules or drops_by_default:
        switches, groups = database.read(
            [op.select("Logical_Switch", [], ["_uuid", "acls"]), op.select("Port_Group", [], ["ports", "acls"])]
        )
        tracked.update(row["_uuid"] for row in switches if drops_by_default or not rules.isdisjoint(row["acls"]))
        tracked.update(port for row in groups if not rules.isdisjoint(row["acls"]) for port in row["ports"])
    return frozenset(tracked)


def conflicting_groups(plan: Plan, database: Database) -> list[str]:
    """Return the names of the groups of untracked NICs whose networks need connection tracking after a committed low-level change."""

    def marked(table: str, key: str, value: str, columns: list[str]) -> dict[str, object]:
        return op.select(table, [["external_ids", "includes", ["map", [[key, value]]]]], columns)

    if TRACKING_TABLES.isdisjoint(change.table for change in plan.changes):
        return []
    (groups,) = database.read([marked("Port_Group", DERIVED_MARK, "true", ["name", "external_ids"])])
    networks = {row["name"]: row["external_ids"].get(NETWORK_MARK, "") for row in groups if row["name"].startswith(UNFILTERED_PREFIX)}
    if not networks or not (tracked := custom_tracked(database)):
        return []
    conflicting = []
    for group, network in sorted(networks.items()):
        switches, ports = database.read(
            [
                marked("Logical_Switch", NETWORK_MARK, network, ["_uuid"]),
                marked("Logical_Switch_Port", NIC_NETWORK_MARK, network, ["_uuid"]),
            ]
        )
        if not tracked.isdisjoint(row["_uuid"] for row in switches + ports):
            conflicting.append(group)
    return conflicting
