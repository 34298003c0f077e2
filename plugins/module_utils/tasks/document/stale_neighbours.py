# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What routers have learnt of NICs, and what is not true any more.

Behind l3only a router has to learn where each address is (ovn-sb(5), MAC_Binding), and asks nobody again what it knows: after an
address has moved to another NIC it would send to the old one (lxc/incus#3877). Elsewhere ovn-northd tells it.
"""

from __future__ import annotations

import ipaddress

from ...connect import Connection
from ...errors import OvnError
from ...network.document.compiler import Compiled
from ...network.state.document import Document, Network
from ...network.state.nic import KIND as NICS
from ...network.state.nic_addressing import addressing
from ...ovsdb import operations as op


def forget_stale(connection: Connection, compiled: Compiled) -> list[str]:
    """Take from the southbound database what routers must learn anew; what went wrong, in words."""
    known = {network.names.internal_router_port: (network, _neighbours(network, compiled.document))
             for network in _of_task(compiled) if _subnets(network)}
    if not known or not connection.sb:
        return []
    try:
        with connection.southbound() as session:
            queries = [op.select("MAC_Binding", [["logical_port", "==", port]], ["_uuid", "ip", "mac"]) for port in known]
            learnt = zip(known.values(), session.read(queries))
            stale = [row["_uuid"] for (network, true), rows in learnt for row in rows if _is_stale(row, network, true)]
            if stale:
                session.commit_repeatable([op.delete("MAC_Binding", [op.by_uuid(uuid)]) for uuid in stale])
    except OvnError as exc:
        return [f"The change was applied, but stale MAC bindings could not be deleted: {exc.reason} "
                "Routers may still send traffic for a moved IP address to its old MAC address. Fix the cause and run the task again."]
    return []


def _of_task(compiled: Compiled) -> list[Network]:
    """The networks whose NICs the task has looked at."""
    document = compiled.document
    return [network for name, network in dict.items(document.networks) if document.looks.known.has_users(NICS, ("networks", (name,)))]


def _subnets(network: Network) -> list:
    return [side.subnet for side in network.settings.sides.values() if side.l3only and side.subnet]


def _neighbours(network: Network, document: Document) -> dict[str, str]:
    """The Ethernet address of each address that a NIC has."""
    return {str(address): nic.mac for nic in document.nics_of(network.name) for address in addressing(nic, document).known}


def _is_stale(row: dict, network: Network, true: dict[str, str]) -> bool:
    """Whether somebody else has the address, or nobody. What routers have learnt outside the subnets is not ours to judge."""
    try:
        inside = any(ipaddress.ip_address(row["ip"]) in subnet for subnet in _subnets(network))
    except ValueError:
        return False
    return inside and true.get(row["ip"]) != row["mac"]
