# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Drop the packets that the uplink sends to a router for an unused address or port. The default route would return them until their TTL ends.

A discard route would also apply to instances, which reach the other networks in the same prefixes through the uplink.
"""

from __future__ import annotations

from ...errors import sure
from ...model import northbound as nb
from ...model.rows import Row, row
from ..acl.splitting import value_set
from ..base.refs import derived_marks, refs_of
from ..listener.port_addresses import port_addresses
from ..state.document import Document, Network

# The lowest priorities, so that a user's own policies take precedence.
LOOP_PRIORITY, OWN_REPLY_PRIORITY = 1, 2


def loop_rows(network: Network, document: Document) -> list[Row]:
    """Return the router policies. The router's own ICMP messages are exempt, because they keep the input port of the request."""
    names, policies = network.names, []
    returning = f'inport == "{names.external_router_port}" && outport == "{names.external_router_port}"'
    for version, outer in network.outer.items():
        side = network.settings.sides[version]
        if attracted := {str(each) for each in sure(network.settings.uplink).sides[version].routes or [side.nat_address] if each}:
            own = {str(each) for each in (outer.ip, side.router, *port_addresses(network, document)) if each and each.version == version}
            policies += [
                (OWN_REPLY_PRIORITY, f"{returning} && ip{version}.src == {value_set(sorted(own))}", "allow"),
                (LOOP_PRIORITY, f"{returning} && ip{version}.dst == {value_set(sorted(attracted))}", "drop"),
            ]
    return [
        row(nb.ROUTER_POLICY, (priority, match), {"action": action, "external_ids": derived_marks(names)}, parent=refs_of(names).router)
        for priority, match, action in policies
    ]
