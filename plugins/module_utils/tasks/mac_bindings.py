# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find and delete learned MAC bindings (ovn-sb(5), MAC_Binding) that contradict the northbound database."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ..connect import Connection
from ..errors import OvnError
from ..network.document.compiler import Compiled
from ..network.state.document import Document
from ..network.state.nic_addressing import addressing
from ..ovsdb import operations as op


def wrong_mac_bindings(connection: Connection, document: Document) -> list[dict]:
    """Return the wrong bindings, each with the C(expected) MAC address. The list is empty without a southbound connection."""
    if not connection.sb:
        return []
    with connection.southbound() as session:
        (rows,) = session.read([op.select("MAC_Binding", [], ["_uuid", "logical_port", "ip", "mac"])])
    neighbours = dict(_neighbours(document))
    return [
        {"uuid": row["_uuid"], "logical_port": row["logical_port"], "ip": row["ip"], "mac": row["mac"], "expected": true}
        for row in sorted(rows, key=lambda row: (row["logical_port"], row["ip"]))
        if (true := neighbours.get(row["logical_port"], {}).get(row["ip"])) and true != row["mac"]
    ]


def delete_wrong_bindings(connection: Connection, compiled: Compiled, check_mode: bool, result: dict[str, Any]) -> dict[str, Any]:
    """Delete the wrong bindings of the routers of the task's networks, and return its C(result) with that change."""
    listed = [compiled.document.networks[identity[0]].names for kind, identity in compiled.given if kind == "networks"]
    ports = {port for names in listed for port in (names.internal_router_port, names.external_router_port)}
    try:
        wrong = [row for row in wrong_mac_bindings(connection, compiled.document) if row["logical_port"] in ports] if ports else []
        if wrong and not check_mode:
            with connection.southbound() as session:
                # A router may have corrected the row since it was read.
                session.commit_repeatable([op.delete("MAC_Binding", [op.by_uuid(row["uuid"]), ["mac", "==", row["mac"]]]) for row in wrong])
    except OvnError as exc:
        warning = f"Wrong MAC bindings could not be checked or deleted: {exc.reason} Fix the cause and run the task again."
        return {**result, "warnings": [*result.get("warnings", ()), warning]}
    text = "".join(f"Delete the MAC binding of {row['ip']} to {row['mac']} on router port {row['logical_port']}.\n" for row in wrong)
    return (
        {**result, "changed": True, "deleted_mac_bindings": wrong, "diff": [*result.get("diff", ()), {"prepared": text}]}
        if wrong
        else result
    )


def _neighbours(document: Document) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield each router port with the MAC addresses of its neighbours, by IP address. Ports on one uplink share a map."""
    uplinks: dict[str, dict[str, str]] = {}
    for name, network in document.networks.items():
        nics = document.nics_of(name)
        yield network.names.internal_router_port, {str(address): nic.mac for nic in nics for address in addressing(nic, document).known}
        if network.settings.uplink:
            routers = uplinks.setdefault(network.settings.uplink.name, {})
            routers.update({str(each.ip): network.settings.mac for each in network.outer.values()})
            yield network.names.external_router_port, routers
