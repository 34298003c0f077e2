# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Router policies that make the addresses of routed packets trustworthy, because ACL rules identify their ends by address."""

from __future__ import annotations

from collections.abc import Collection

from ...model import northbound as nb
from ...model.rows import Row, row
from ..base.addresses import Prefix
from ..base.refs import derived_marks, refs_of
from ..state.document import Network
from .splitting import value_set

SPOOFING_PRIORITY = 510
# Two policies need two flows, whereas one with != needs a flow for each host bit.
ROUTER_PRIORITY, SUBNET_PRIORITY = 509, 508
# Above the policy that accepts the network's own source addresses.
LINK_LOCAL_PRIORITY = 610
ACL_POLICY_PRIORITIES = (SUBNET_PRIORITY, ROUTER_PRIORITY, SPOOFING_PRIORITY, LINK_LOCAL_PRIORITY)


def spoofing_rows(network: Network) -> list[Row]:
    """Return the policies that drop packets from the uplink with a source address of the network, and routed packets to link-local addresses.

    The router's own address is exempt toward the uplink, because its ICMP replies keep the input port of the request.
    """
    names, policies = network.names, []
    outside = f'inport == "{names.external_router_port}"'
    for version, side in network.settings.sides.items() if network.outer else ():
        ip, own, uplink_address = f"ip{version}", names.routes(version), network.outer.get(version)
        if side.subnet and not (uplink_address and uplink_address.ip in side.subnet):
            policies += [
                (SPOOFING_PRIORITY, f"{outside} && {ip}.src == ${own} && {ip}.dst == ${own}", "drop"),
                (ROUTER_PRIORITY, f"{outside} && {ip}.src == {side.router}", "allow"),
                (SUBNET_PRIORITY, f"{outside} && {ip}.src == {side.subnet}", "drop"),
            ]
    if network.settings.sides[6].subnet:
        policies.append((LINK_LOCAL_PRIORITY, f'inport == "{names.internal_router_port}" && ip6.dst == fe80::/10', "drop"))
    return [
        row(nb.ROUTER_POLICY, (priority, match), {"action": action, "external_ids": derived_marks(names)}, parent=refs_of(names).router)
        for priority, match, action in policies
    ]


def transit_matches(network: Network, own: Collection[Prefix], of_peer: Collection[Prefix]) -> list[str]:
    """Match packets from the uplink to a peer, which would bypass the peer's own policies. Anycast prefixes of both networks are exempt."""
    matches = []
    for version in (4, 6) if network.outer else ():
        if prefixes := sorted({str(prefix) for prefix in of_peer if prefix.version == version and not any(map(prefix.overlaps, own))}):
            matches.append(f'inport == "{network.names.external_router_port}" && ip{version}.dst == {value_set(prefixes)}')
    return matches
