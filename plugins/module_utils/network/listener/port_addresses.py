# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The listen addresses that a router on a shared switch also has as /32 or /128 addresses of its external port.

ovn-northd directs the ARP requests and neighbor solicitations for a load balancer's VIP to its router only if the VIP is in a subnet of the
router's port (ovn-northd(8), Destination Lookup). It floods other requests, which reaches a limited number of routers.
"""

from __future__ import annotations

from ipaddress import ip_network

from ...model import northbound as nb
from ...model.edits import Members
from ...model.rows import Ref, Row
from ..base.addresses import Address
from ..state.document import Document, Network
from ..state.listener import Listener
from .addresses import listen_address
from .rows import responder
from .uplink_use import listeners


def port_addresses(network: Network, document: Document) -> set[Address]:
    """Return the listen addresses that the router's external port has."""
    addresses = (listen_address(each, document) for each in _candidates(network, document))
    return {each for each in addresses if each and responder(each, network)}


def port_address_rows(network: Network, document: Document) -> list[Row]:
    """Return the addition to the router's external port, if any."""
    added = frozenset(str(ip_network(each)) for each in port_addresses(network, document))
    return [Row(Ref(nb.LOGICAL_ROUTER_PORT, (network.names.external_router_port,)), {"networks": Members(add=added)})] if added else []


def port_address_inputs(network: Network, document: Document) -> set[tuple[object, ...]]:
    """Return a value that changes whenever these addresses may. Unlike them, it is known before automatic addresses are allocated."""
    return {(each.kind, each.identity, each.picked) for each in _candidates(network, document)}


def needs_responder_option(listener: Listener, address: Address, network: Network) -> bool:
    """Return whether the uplink resolves a listen address only if OVN supports the option neighbor_responder."""
    if listener.host or _is_nat_rule(listener, network) or not responder(address, network):
        return False
    return address.version == 6 or bool(network.settings.shared_switch)


def _candidates(network: Network, document: Document) -> list[Listener]:
    if not (network.settings.shared_switch and network.outer):
        return []
    return [
        each
        for each in listeners(network.name, document)
        if not each.host and not _is_nat_rule(each, network) and (each.is_automatic or responder(each.address, network))
    ]


def _is_nat_rule(listener: Listener, network: Network) -> bool:
    """Return whether the router has only a DNAT rule for the address. That needs no port address, and would not work with one."""
    settings = network.settings
    return settings.is_incus and settings.sides[listener.address.version].nat and listener.listen_ports().keys() == {None}
