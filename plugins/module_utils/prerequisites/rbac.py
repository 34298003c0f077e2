# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect BFD sessions and route learning that role-based access control (RBAC) in the southbound database would block.

Since OVN 24.03, only the chassis in BFD.chassis_name may report a session's status, and ovn-northd leaves that column empty for
distributed gateway ports. Before OVN 25.03.2 and 25.09.1, chassis have no permission for the Learned_Route table.
"""

from __future__ import annotations

import re
from dataclasses import dataclass, replace

from ..connect import Connection
from ..errors import Fault, InvalidInput, OvnError
from ..model.marks import CENTRAL_OWNER, OWNER_MARK
from ..model.settings import is_on
from ..ovsdb import operations as op
from ..ovsdb.database import Database
from ..reconcile.state.change import Plan, RowChange
from ..reconcile.state.have import members

MANAGED = ["external_ids", "includes", ["map", [[OWNER_MARK, CENTRAL_OWNER]]]]
RESTRICTED = ["role", "==", "ovn-controller"]
SESSION_COLUMNS = {"Logical_Router_Static_Route": "bfd", "Logical_Router_Policy": "bfd_sessions"}
REMEDY = "To use TLS without RBAC, set ovn_rbac: false and run the overlay.ovn.site playbook."
BFD_BLOCKED = (
    "RBAC in the southbound database prevents chassis from reporting the status of a BFD session on a distributed gateway port, "
    f"so a route or policy that uses the session never becomes active. {REMEDY}"
)
LEARNING_BLOCKED = (
    "key 'dynamic-routing': RBAC in the southbound database prevents chassis from storing learned routes, and their other "
    f"updates fail in the same transaction. OVN 25.03.2, 25.09.1 and later releases grant the permission. {REMEDY}"
)


@dataclass(frozen=True)
class Restrictions:
    """What RBAC denies to chassis."""

    bfd: bool
    learning: bool
    # The central role created the restricted listener, so the chassis are known to connect through it.
    managed: bool
    # Router ports whose BFD sessions are assigned to a chassis, which may therefore update them.
    assigned_ports: frozenset[str]


def blocked_by_rbac(plan: Plan, northbound: Database, connection: Connection) -> list[Fault]:
    """Return warnings for planned rows that RBAC may block. Raise InvalidInput for a route or policy that cannot become active."""
    sessions = [change for change in plan.changes if change.table == "BFD" and change.action == "create"]
    routes = [change for change in plan.changes if _added_sessions(change)]
    routers = [change for change in plan.changes if _enables_learning(change)]
    endpoints = _southbound_endpoints(northbound, connection) if sessions or routes or routers else ()
    if not endpoints:
        return []
    try:
        with replace(connection, sb=endpoints, reader=lambda _session: None).southbound() as southbound:
            denied = _restrictions(southbound)
    except OvnError as exc:
        return [Fault("sb_connection", f"cannot check whether RBAC allows BFD and route learning: {exc.reason}")]
    warnings = [change.wanted.fault("options", LEARNING_BLOCKED) for change in routers if denied.learning]
    if not denied.bfd:
        return warnings

    def is_blocked(session: str) -> bool:
        port = _session_port(session, sessions, northbound)
        return port not in denied.assigned_ports and _is_distributed_gateway(port, plan, northbound)

    inactive = [
        each.wanted.fault(SESSION_COLUMNS[each.table], BFD_BLOCKED) for each in routes if any(map(is_blocked, _added_sessions(each)))
    ]
    if inactive and denied.managed:
        raise InvalidInput(inactive)
    return warnings + inactive + [change.wanted.fault("logical_port", BFD_BLOCKED) for change in sessions if is_blocked(change.uuid)]


def _added_sessions(change: RowChange) -> frozenset[str]:
    """Return the UUIDs of the BFD sessions that a route or policy starts to use."""
    column = change.columns.get(SESSION_COLUMNS.get(change.table, ""))
    return members(column.new) - members(column.old) if column and change.action != "delete" else frozenset()


def _enables_learning(change: RowChange) -> bool:
    if change.table != "Logical_Router" or change.action == "delete" or "options" not in change.columns:
        return False
    options = {"old": change.columns["options"].old, "new": change.columns["options"].new}
    return is_on(options, "new", "dynamic-routing") and not is_on(options, "old", "dynamic-routing")


def _southbound_endpoints(northbound: Database, connection: Connection) -> tuple[str, ...]:
    """Return sb_connection or, on a TLS site that the central role manages, the southbound endpoints of the same hosts."""
    if connection.sb or not northbound.read([op.select("Connection", [MANAGED], ["_uuid"])])[0]:
        return connection.sb
    return tuple(re.sub(r":6641\b(?![]:])", ":6642", each).replace("ovnnb_db.sock", "ovnsb_db.sock") for each in connection.nb)


def _restrictions(southbound: Database) -> Restrictions:
    restricted, managed, rows = southbound.read(
        [
            op.select("Connection", [RESTRICTED], ["_uuid"]),
            op.select("Connection", [RESTRICTED, MANAGED], ["_uuid"]),
            op.select("RBAC_Permission", [], ["table", "authorization"]),
        ]
    )
    permissions = {row["table"]: row["authorization"] for row in rows if restricted}
    bfd = "chassis_name" in permissions.get("BFD", ())
    assigned = southbound.read([op.select("BFD", [["chassis_name", "!=", ""]], ["logical_port"])])[0] if bfd else []
    return Restrictions(
        bfd=bfd,
        learning=bool(permissions) and "Learned_Route" in southbound.schema.tables and "Learned_Route" not in permissions,
        managed=bool(managed),
        assigned_ports=frozenset(row["logical_port"] for row in assigned),
    )


def _session_port(uuid: str, created: list[RowChange], northbound: Database) -> str:
    """Return the router port of a BFD session, or an empty string if check mode only assumes that the session exists."""
    for change in created:
        if change.uuid == uuid:
            return change.columns["logical_port"].new
    rows = northbound.read([op.select("BFD", [op.by_uuid(uuid)], ["logical_port"])])[0]
    return rows[0]["logical_port"] if rows else ""


def _is_distributed_gateway(port: str, plan: Plan, northbound: Database) -> bool:
    """Return whether a router port has gateway chassis once the plan is committed."""
    columns = ["_uuid", "ha_chassis_group", "gateway_chassis"]
    rows = northbound.read([op.select("Logical_Router_Port", [["name", "==", port]], columns)])[0]
    row = dict(rows[0]) if rows else {}
    for change in plan.changes:
        if change.table == "Logical_Router_Port" and change.row and change.row.ref.key == (port,):
            row.update({name: column.new for name, column in change.columns.items()}, _uuid=change.uuid)
    added, removed = plan.moves().get(("Logical_Router_Port", row.get("_uuid", ""), "gateway_chassis"), ([], []))
    return bool(row.get("ha_chassis_group") or added or members(row.get("gateway_chassis")).difference(removed))
