# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""In earlier releases, LXD and Incus, a NIC had no port security unless it asked for it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from ...errors import first_few
from ...model.marks import SOURCE_GUARD_MARK
from ..base.addresses import Address
from ..nic.port_security import can_use
from ..nic.references import service_references
from ..nic.security_conflicts import gateway_conflicts, is_undeclared
from ..state.document import Document, Network
from ..state.nic import Nic
from ..state.nic_addresses import has_port_security, is_strict
from ..state.nic_addressing import addressing
from .nic_names import MOST_NAMED, nic_names
from .update import Update


def newly_secured_nics(network: Network, document: Document) -> list[Nic]:
    """Return the NICs of a network that have port security only by default."""
    settings = network.settings
    return [nic for nic in document.nics_of(network.name) if has_port_security(nic, settings) and not is_strict(nic, settings)]


def secured_nics(update: Update) -> Iterator[str]:
    """Yield one line for all networks. The database does not show what a guest does with its NIC."""
    places = []
    for network in update.networks:
        if nics := newly_secured_nics(network, update.document):
            places.append(f"{network.name} ({first_few(sorted({nic.instance for nic in nics}), MOST_NAMED)})")
    if places:
        yield (
            f"Port security now limits the instances in these networks to their own addresses: {', '.join(places)}. If an instance routes, "
            "bridges, serves DHCP, sends router advertisements or uses a protocol other than IP, set port_security: false on its NIC. If it "
            "has further addresses, for example with keepalived, add them to shared_addresses, ipv4_routes or ipv6_routes. If instances get "
            "addresses that OVN does not assign, from such a DHCP server or router, set port_security: false on the network."
        )


def cut_references(update: Update) -> Iterator[str]:
    """Yield a line for each gateway guest, and for each network whose targets, gateways or DNS servers no NIC declares."""
    document = update.document
    for network in (each for each in update.networks if newly_secured_nics(each, document)):
        yield from (conflict.message for conflict in gateway_conflicts(network.settings, document))
        references = dict.fromkeys(service_references(network.name, document))
        if cut := [f"{each.address} ({each.user})" for each in references if is_undeclared(each.address, network.settings, document)]:
            yield (
                f"No NIC of network {network.name} declares these addresses, so port security drops their traffic: "
                f"{first_few(cut, MOST_NAMED)}. Add each to the shared_addresses of the NICs that use it."
            )


def lost_source_guards(update: Update) -> Iterator[str]:
    """Yield a line for each network in which release 2.0 kept NICs from using trusted addresses, if some get no port security instead."""
    document = update.document
    for network in (each for each in update.networks if SOURCE_GUARD_MARK in update.marks.get(each.name, {})):
        open_nics = [nic for nic in document.nics_of(network.name) if not has_port_security(nic, network.settings)]
        if nics := [nic for nic in open_nics if (former := document.former_nic(nic.identity)) and former.port_security is not False]:
            yield (
                f"In network {network.name}, these NICs have no port security, and can now send with addresses that ACL rules trust: "
                f"{nic_names(nics)}. To prevent that, set port_security: false only on the NICs that need it, and trust those."
            )


def cut_learned_addresses(network: Network, learned: Iterable[tuple[str, Address]], document: Document) -> Iterator[str]:
    """Yield a line for the pairs of MAC and IP address that the network's router has learned, and that port security now drops."""
    nics = {nic.mac: nic for nic in newly_secured_nics(network, document)}
    cut = [
        f"{address} ({nics[mac].instance} {nics[mac].device})"
        for mac, address in learned
        if mac in nics and not can_use(addressing(nics[mac], document), address, document)
    ]
    if cut:
        yield (
            f"The router of network {network.name} has seen these addresses at NICs that do not declare them, so port security drops their "
            f"traffic: {first_few(sorted(cut), MOST_NAMED)}. Add each to the NIC's shared_addresses, or set port_security: false on it."
        )
