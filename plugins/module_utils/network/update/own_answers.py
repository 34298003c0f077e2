# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""With earlier releases, LXD and Incus, OVN answered DHCPv6 in every IPv6 network, and showed private addresses to the uplink."""

from __future__ import annotations

from collections.abc import Iterator
from typing import cast

from ...errors import first_few
from ..listener.forward import Forward, all_forward_targets
from ..listener.load_balancer import LoadBalancer, all_load_balancer_targets
from ..listener.uplink_use import listeners
from ..network.dns_replies import can_mark, hides_names
from ..nic.resolvers import DNS_PORT
from ..state.document import Document, Network
from ..state.settings import autoconfigured
from .update import Update


def removed_dhcpv6(update: Update) -> Iterator[str]:
    """Yield one line for all stateless networks that do not ask for DHCPv6."""
    if names := [each.name for each in update.networks if 6 in autoconfigured(each.settings) and not each.settings.dhcpv6()]:
        yield (
            f"OVN no longer answers DHCPv6 in these networks: {', '.join(names)}. NICs keep their IPv6 addresses, and router "
            "advertisements announce the prefix, the search list and the first IPv6 DNS server. If a guest needs DHCPv6, for its address "
            "or for further DNS servers, set ipv6_dhcp: true on the network."
        )


def hidden_names(update: Update) -> Iterator[str]:
    """Yield one line for all networks whose switch can get DNS queries from the uplink, or from another site."""
    document = update.document
    is_exact = can_mark(document.observed)
    if names := [each.name for each in update.networks if hides_names(each) and (_receives_queries(each, document) or not is_exact)]:
        senders = "the uplink" if is_exact else "the uplink and from other sites"
        yield (
            f"DNS queries from {senders} for the names and addresses of instances now time out in these networks: {', '.join(names)}. "
            "OVN used to answer them, even in place of a DNS server in the network. If such a server has these names, set dns_mode: none "
            "on the network, so that it gets every query, also those of instances. OVN then resolves none of the network's names. Otherwise, "
            "publish the names with dns_zone_forward."
        )


def closed_multicast_frames(update: Update) -> Iterator[str]:
    """Yield one line for all networks that accept connections from the uplink."""
    document = update.document
    if names := [each.name for each in update.networks if each.outer and (_is_routed(each, document) or listeners(each.name, document))]:
        yield (
            "These networks no longer get unicast packets that arrive from the uplink in broadcast or multicast frames: "
            f"{first_few(names)}. If a machine has a static neighbor entry with such a MAC address, set it to the router's."
        )


def _is_routed(network: Network, document: Document) -> bool:
    """Return whether the uplink may reach instances without a forward or load balancer."""
    settings = network.settings
    is_public = any(settings.sides[version].subnet and not settings.sides[version].nat for version in network.outer)
    return is_public or settings.allows_direct_routing or any(nic.all_routes for nic in document.nics_of(network.name))


def _receives_queries(network: Network, document: Document) -> bool:
    forwards = cast(list[Forward], document.forwards_of(network.name))
    balancers = cast(list[LoadBalancer], document.load_balancers_of(network.name))
    targets = [target for each in forwards for target in all_forward_targets(each, document)]
    targets += [target for each in balancers for target in all_load_balancer_targets(each, document)]
    return _is_routed(network, document) or any(
        (protocol, port) in ((None, None), ("udp", DNS_PORT)) for protocol, _address, port in targets
    )
