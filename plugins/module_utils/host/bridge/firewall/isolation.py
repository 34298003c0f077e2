# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules that keep other machines from using the identity and the routing of a managed bridge's host.

They apply only to forwarded packets, so that they cannot lock an operator out.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping

from ....network.state.managed_bridge import DNS_PORT
from ..spec import Bridge

BGP_PORT = 179
# A physical interface has no kind, so it matches no rule that tests the kind. These kinds count as physical too.
PHYSICAL_KINDS = ("bond", "dsa", "ipoib", "team", "vlan")
# The conntrack label of a new connection between physical interfaces.
NEEDS_NAT = 117
# nft has no escape sequences.
QUOTABLE = re.compile(r"[A-Za-z0-9_.-]+")


def isolation_rules(bridge: Bridge, routed_before: Mapping[int, Iterable[str]]) -> Iterator[tuple[str, str]]:
    """Yield the chain and the text of each rule.

    `routed_before` has the IP versions for which a managed bridge enabled forwarding, each with the interfaces that already forwarded.
    """
    for version in bridge.routed_versions:
        yield from _identity_rules(bridge, version)
    if routed_before and not bridge.settings.host_routing:
        yield from _routing_rules(routed_before)


def _identity_rules(bridge: Bridge, version: int) -> Iterator[tuple[str, str]]:
    family, ip = bridge.settings.families[version], "ip" if version == 4 else "ip6"
    # With br_netfilter, the forward hook also sees the frames of other bridges, in which a subnet without NAT can be a valid source.
    destination = "" if family.nat else f' oifname "{bridge.name}"'
    yield "forward", f'iifname != "{bridge.name}"{destination} {ip} saddr {family.address.network} drop'

    outbound = f'iifname "{bridge.name}" oifname != "{bridge.name}" ct direction original'
    if services := [each for each in bridge.settings.blocked_metadata if each.version == version]:
        yield "forward", f"{outbound} {ip} daddr {_set(services)} tcp dport != {DNS_PORT} reject with tcp reset"
    if peers := sorted({each for each in bridge.bgp_peers if each.version == version}):
        # With that source port, a connection would receive the session that a peer opens to the host.
        for side in ("dport", "sport"):
            yield "translated", f"{outbound} ct status snat {ip} daddr {_set(peers)} tcp {side} {BGP_PORT} drop"


def inbound_rules(bridge: Bridge) -> Iterator[tuple[str, str]]:
    """Yield the rules that drop connections from physical interfaces to the bridge's NAT subnets, except for ipv4_routes and ipv6_routes.

    Published ports are translated, and the host's containers and VPN clients arrive on other interfaces or with IPsec.
    """
    exemptions = ["ct state established,related", "ct status dnat", f"meta iifkind != {_physical_kinds()}", "meta ipsec exists"]
    for version, subnet in bridge.settings.closed_subnets.items():
        ip = "ip" if version == 4 else "ip6"
        yield "forward", f'iifname != "{bridge.name}" oifname "{bridge.name}" {ip} daddr {subnet} jump inbound'
        exemptions += [f"{ip} daddr {route}" for route in bridge.uplink.sides[version].routes if route.overlaps(subnet)]
    if bridge.settings.closed_subnets:
        yield from (("inbound", f"{match} return") for match in exemptions)
        yield "inbound", "counter drop"


def _routing_rules(routed_before: Mapping[int, Iterable[str]]) -> Iterator[tuple[str, str]]:
    """Drop what the host routes between physical interfaces without NAT or IPsec."""
    kinds = _physical_kinds()
    exemptions = [
        f"meta iifkind != {kinds}",
        f"meta oifkind != {kinds}",
        "meta ipsec exists",
        "rt ipsec exists",
        "ct status & (snat | dnat) != 0",
    ]
    for version, interfaces in routed_before.items():
        exemptions += [f'meta nfproto ipv{version} iifname "{name}"' for name in interfaces if QUOTABLE.fullmatch(name)]
        yield "forward", f"meta nfproto ipv{version} jump physical"
    yield from (("physical", f"{match} return") for match in exemptions)

    # Source NAT of a connection's first packet follows the forward hook. Postrouting alone cannot decide either: it does not see IPsec
    # input, and some of the host's own packets, such as IGMP and ESP, have an input interface there.
    yield "physical", f"ct status & confirmed == 0 ct label set {NEEDS_NAT} return"
    yield "physical", "counter drop"
    yield "translated", f"ct label {NEEDS_NAT} ct status & (snat | dnat) == 0 counter drop"


def _physical_kinds() -> str:
    return _set(f'"{kind}"' for kind in PHYSICAL_KINDS)


def _set(elements: Iterable[object]) -> str:
    return f"{{ {', '.join(map(str, elements))} }}"
