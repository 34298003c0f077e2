# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Router policies that keep a host on the uplink from being mistaken for a NIC of the network."""

from __future__ import annotations

from ...model import northbound as nb
from ...model.rows import Row, row
from ..base.refs import network_marks, refs_of
from ..state.document import Network

SPOOFING_PRIORITY = 510


def spoofing_rows(network: Network) -> list[Row]:
    """Return the policies that drop packets from the uplink whose source address is in the network's own subnet.

    ACL rules identify senders by address, so such a packet would get the permissions of the NIC that has the address. The router's own
    address is exempt, because its ICMP replies keep the input port of the request.
    """
    names, rows = network.names, []
    for version, uplink_address in network.outer.items():
        side = network.settings.sides[version]
        if side.subnet and uplink_address.ip not in side.subnet:
            match = f'inport == "{names.external_router_port}" && ip{version}.src == {side.subnet} && ip{version}.src != {side.router}'
            columns = {"action": "drop", "external_ids": network_marks(names)}
            rows.append(row(nb.ROUTER_POLICY, (SPOOFING_PRIORITY, match), columns, parent=refs_of(names).router))
    return rows
