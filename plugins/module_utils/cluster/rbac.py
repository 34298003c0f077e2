# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find configured features that southbound role-based access control (RBAC) prevents from working."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ..errors import first_few
from ..ovsdb import operations as op
from .places import Places

REMEDY = "set ovn_rbac: false and run the overlay.ovn.site playbook, which keeps TLS enabled"


def rbac_findings(northbound: Places, southbound: Places) -> Iterator[str]:
    """Yield a finding for each feature that ovn-controller lacks the permission for, on a site that uses RBAC."""
    permissions = {row["table"]: row["authorization"] for row in _rows(southbound, "RBAC_Permission", [], ["table", "authorization"])}
    if permissions.get("BFD") == "chassis_name" and (sessions := _blocked_bfd_sessions(southbound)):
        yield f"RBAC prevents ovn-controller from reporting the BFD status of {first_few(sessions)}, so route failover does not work: {REMEDY}"
    if permissions and "Learned_Route" not in permissions:
        routers = _rows(northbound, "Logical_Router", [["options", "includes", ["map", [["dynamic-routing", "true"]]]]], ["name"])
        if routers and "Learned_Route" in (southbound.call("get_schema") or {}).get("tables", ()):
            yield (
                f"RBAC prevents ovn-controller from learning routes for {first_few(sorted(row['name'] for row in routers))}, which needs "
                f"OVN 25.03.2, 25.09.1 or later: {REMEDY}"
            )


def _blocked_bfd_sessions(southbound: Places) -> list[str]:
    """Return the BFD sessions in use whose chassis_name, the only chassis allowed to update them, is not the chassis of their port."""
    blocked = []
    for row in _rows(southbound, "BFD", [["status", "!=", "admin_down"]], ["logical_port", "dst_ip", "chassis_name"]):
        allowed = _rows(southbound, "Chassis", [["name", "==", row["chassis_name"]]], ["_uuid"])
        bound = allowed and _rows(southbound, "Port_Binding", [["chassis", "==", allowed[0]["_uuid"]]], ["logical_port"])
        if not {row["logical_port"], f"cr-{row['logical_port']}"} & {port["logical_port"] for port in bound}:
            blocked.append(f"{row['dst_ip']} on {row['logical_port']}")
    return sorted(blocked)


def _rows(place: Places, table: str, where: list[Any], columns: list[str]) -> list[dict[str, Any]]:
    replies = place.call("transact", op.select(table, where, columns))
    return replies[0].get("rows", []) if replies else []
