# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Select the prefixes that BGP announces for OVN networks, by the same rules as LXD."""

from __future__ import annotations

from collections.abc import Iterator
from ipaddress import ip_network

from ..base.addresses import Prefix
from ..listener.addresses import is_internal, listen_address
from ..listener.uplink_use import listeners
from ..state.document import Document, Network


def announcements(document: Document) -> dict[str, dict[str, str]]:
    """Return the next hop of each prefix, by uplink. The next hop is the uplink address of the network's router.

    A BGP session carries one path per prefix, so an anycast prefix goes to the first of its networks in name order.
    """
    routes: dict[str, dict[str, str]] = {}
    for _name, network in sorted(document.networks.items()):
        if network.settings.uplink is not None:
            next_hops = routes.setdefault(network.settings.uplink.name, {})
            for prefix in _prefixes(network, document):
                if prefix.version in network.outer:
                    next_hops.setdefault(str(prefix), str(network.outer[prefix.version].ip))
    return routes


def _prefixes(network: Network, document: Document) -> Iterator[Prefix]:
    families = network.settings.sides
    for family in families.values():
        if family.nat and family.nat_address:
            yield ip_network(family.nat_address)
        elif not family.nat and family.subnet:
            yield family.subnet
    for listener in listeners(network.name, document):
        address = listen_address(listener, document)
        if address and not listener.host and not (families[address.version].nat and is_internal(address, network)):
            yield ip_network(address)
    for nic in document.nics_of(network.name):
        if nic.enabled:
            yield from nic.published
