# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Add the addresses that routers have learned (ovn-sb(5), MAC_Binding) to the list of a format update."""

from __future__ import annotations

from dataclasses import replace
from ipaddress import ip_address

from ...connect import Connection
from ...errors import OvnError
from ...network.document.compiler import Compiled
from ...network.state.derived import grouped
from ...network.update.port_security import cut_learned_addresses, newly_secured_nics
from ...ovsdb import operations as op


def with_learned_addresses(connection: Connection, compiled: Compiled) -> Compiled:
    """Return the change with further lines for the addresses that port security cuts off. Another line already names those NICs."""
    document = compiled.document
    networks = [each for each in compiled.updated_networks if newly_secured_nics(each, document)]
    if not (networks and connection.sb):
        return compiled
    try:
        with connection.southbound() as session:
            (rows,) = session.read([op.select("MAC_Binding", [], ["logical_port", "ip", "mac"])])
    except OvnError as exc:
        document.notices.append(f"The list of the format update lacks the addresses that routers have learned: {exc.reason}")
        return compiled
    by_port = grouped((row["logical_port"], row) for row in rows)
    lines = list(compiled.format_changes)
    for network in networks:
        learned = [(row["mac"], ip_address(row["ip"])) for row in by_port.get(network.names.internal_router_port, ())]
        lines += cut_learned_addresses(network, learned, document)
    return replace(compiled, format_changes=tuple(lines))
