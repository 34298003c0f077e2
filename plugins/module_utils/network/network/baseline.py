# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules every network starts with: what must pass whatever else is refused."""

from __future__ import annotations

from ...model import northbound as nb
from ...model.rows import Row, row
from ..acl.splitting import value_set
from ..base.addresses import Address, Prefix
from ..base.refs import Refs, derived_marks, network_marks
from ..state.settings import DNAT_AND_SNAT, Settings

BASELINE_PRIORITY = 200
# Above all rules that users make.
HUSHED_PRIORITY = 600
# OVN itself accepts neighbor discovery, router advertisements and MLD.
LINK_PROTOCOLS = "arp || eth.type == 0x8035 || (igmp && ip.ttl == 1 && ip4.mcast)"
ECHO = {4: ("icmp4", 8, 0), 6: ("icmp6", 128, 129)}


def baseline_rows(settings: Settings, refs: Refs) -> list[Row]:
    """Neighbour discovery, router advertisements, DHCP, DNS, ping of the router; and what OVN itself sends to refuse."""
    return [
        row(nb.ACL, ("to-lport", BASELINE_PRIORITY, match, None), {
            "action": "allow",
            "external_ids": network_marks(settings.names),
        }, parent=refs.internal_switch)
        for match in _matches(settings)
    ]


def hushed_rows(settings: Settings, refs: Refs, has_external_routes: bool) -> list[Row]:
    """Keep ARP requests for proxied addresses from the router, which would answer them inside too and so fail duplicate address detection.

    The router must see all other requests, because gratuitous ARP tells it that an address has moved. IPv6 needs no filter.
    """
    side, names = settings.sides[4], settings.names
    if settings.proxy != DNAT_AND_SNAT or not side.subnet:
        return []
    targets = [] if side.nat else [f"arp.tpa == ${names.port_group}_ip4"]
    if has_external_routes:
        targets.append(f"arp.tpa == ${names.routes(4)} && arp.tpa != {side.subnet}")
    return [
        row(nb.ACL, ("to-lport", HUSHED_PRIORITY, f'outport == "{names.internal_switch_port}" && arp.op == 1 && {target}', None), {
            "action": "drop",
            "external_ids": derived_marks(names),
        }, parent=refs.internal_switch)
        for target in targets
    ]


def dhcp_requests(servers: Address | Prefix | None) -> str:
    """Match requests to the DHCP servers on the link. Any other destination would let a closed NIC exchange datagrams with the Internet."""
    ipv4 = value_set(filter(None, ["255.255.255.255", servers]))
    return f"(ip4.dst == {ipv4} && udp.dst == 67) || (ip6.dst == {{ff02::1:2, fe80::/10}} && udp.dst == 547)"


def client_requests(subnet: Prefix | None) -> str:
    """Match what a DHCP client sends to any server of its subnet."""
    return f"udp.src == {{68, 546}} && ({dhcp_requests(subnet)})"


def _matches(settings: Settings) -> list[str]:
    if settings.provider:
        return []
    port = settings.names.internal_switch_port
    to_router, from_router = f'outport == "{port}"', f'inport == "{port}"'
    matches = [
        "(arp || nd)",
        f"{from_router} && nd_ra",
        f"{to_router} && nd_rs",
        "icmp6 && icmp6.type == 143 && ip.ttl == 1 && ip6.dst == ff02::16",
        "igmp && ip.ttl == 1 && ip4.mcast",
        f"{to_router} && ({dhcp_requests(settings.sides[4].router)})",
        # Without these three OVN would refuse its own refusals, for ever.
        "icmp6 && icmp6.type == {1,2,3,4} && ip.ttl == 255",
        "icmp4 && icmp4.type == {3,11,12} && ip.ttl == 255",
        "tcp && tcp.flags == 0x014",
    ]
    for version, side in settings.sides.items():
        if side.router:
            protocol, request, reply = ECHO[version]
            matches.append(f"{to_router} && {protocol}.type == {request} && ip{version}.dst == {side.router}")
            matches.append(f"{from_router} && {protocol}.type == {reply} && ip{version}.src == {side.router}")
    for server in _servers(settings):
        matches.append(f"{to_router} && ip{server.version}.dst == {server} && (udp.dst == 53 || tcp.dst == 53)")
    return list(dict.fromkeys(matches))


def _servers(settings: Settings) -> list[Address]:
    """The name servers behind the router. Without an uplink there is none: OVN answers before a rule is looked at."""
    return settings.resolvers() if settings.uplink else []
