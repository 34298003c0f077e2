# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find and repair ports that ovn-northd left out of their switch's flood group (ovn-sb(5), Multicast_Group)."""

from __future__ import annotations

from typing import Any

from ..apply import TaskOptions, recompute_southbound
from ..connect import Connection
from ..errors import OvnError, first_few
from ..ovsdb import operations as op
from ..prerequisites.incremental import has_incremental_bugs


def repair_multicast_groups(options: TaskOptions, result: dict[str, Any]) -> dict[str, Any]:
    """Force a recomputation if a port receives no broadcasts, and return the task's `result` with that change."""
    ports: list[str] = []
    try:
        ports = _omitted_ports(options.connection) if options.connection.sb else []
        if ports and not options.check_mode:
            recompute_southbound(options)
    except OvnError as exc:
        if ports:
            warning = f"Broadcasts to {first_few(ports)} may not be restored: {exc.reason} Fix the cause and run the task again."
            return {**result, "warnings": [*result.get("warnings", ()), warning]}
    if not ports:
        return result
    action = {"prepared": f"Restore broadcasts to {first_few(ports)}.\n"}
    return {**result, "changed": True, "repaired_ports": ports, "diff": [*result.get("diff", ()), action]}


def _omitted_ports(connection: Connection) -> list[str]:
    """Return the port names. ovn-northd writes a binding and its membership in one transaction, so a new port is not mistaken for one."""
    with connection.northbound() as northbound:
        if not has_incremental_bugs(northbound):
            return []
        with connection.optional_southbound() as southbound:
            bindings, groups = southbound.read(
                [
                    op.select("Port_Binding", [["type", "==", ""]], ["_uuid", "logical_port"]),
                    op.select("Multicast_Group", [["name", "==", "_MC_flood"]], ["ports"]),
                ]
            )
        members = {port for group in groups for port in group["ports"]}
        omitted = {row["logical_port"] for row in bindings if row["_uuid"] not in members}
        if not omitted:
            return []
        (rows,) = northbound.read([op.select("Logical_Switch_Port", [], ["name", "enabled", "options"])])
    return sorted(row["name"] for row in rows if row["name"] in omitted and _receives_broadcasts(row))


def _receives_broadcasts(port: dict[str, Any]) -> bool:
    return port["enabled"] is not False and port["options"].get("receive_multicast", "").lower() != "false"
