# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the resources that refer to instances by IP address, so that a NIC does not unexpectedly gain or lose such an address."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator
from dataclasses import dataclass

from ..base.addresses import Address
from ..listener.uplink_use import listeners
from ..state.acl import Subject
from ..state.document import Document


@dataclass(frozen=True)
class Reference:
    """A single address in the options of a resource, which C(user) describes."""

    address: Address
    user: str
    # Whether the holder of the address receives traffic or permissions. A rule that blocks the address grants nothing.
    grants: bool = True


def service_references(network: str, document: Document) -> Iterator[Reference]:
    """Yield the addresses to which a network sends traffic: targets, backends, gateways and DNS servers."""
    if network not in document.networks:
        return
    for listener in listeners(network, document):
        yield from (Reference(address, listener.title) for address in listener.target_addresses)
    settings = document.networks[network].settings
    announced = [*settings.nameservers, settings.lease.gateway, *(nexthop for _prefix, nexthop in settings.lease.routes)]
    yield from (Reference(address, f"the DHCP options of network {network}") for address in announced if address)
    for nic in document.nics_of(network):
        yield from (Reference(address, f"the gateway of NIC {nic.instance} {nic.device}") for address in nic.gateways.values() if address)


def all_references(network: str, document: Document) -> Iterator[Reference]:
    """Also yield the single addresses in the ACLs of the network and its peers. In other ACLs, the same address means another host."""
    if network not in document.networks:
        return
    yield from service_references(network, document)
    names: set[str] = set()
    for each in (document.networks[network], *(peer for _peering, peer in document.peers_of(network))):
        names.update(each.settings.acls, *(nic.acls for nic in document.nics_of(each.name)))
    for acl in filter(None, map(document.acls.get, sorted(names))):
        for rule in acl.enabled_rules:
            yield from (
                Reference(address, f"ACL {acl.name}", grants=rule.action.startswith("allow"))
                for subject in (*rule.source, *rule.destination)
                for address in _single_addresses(subject, document)
            )


def _single_addresses(subject: Subject, document: Document) -> list[Address]:
    prefixes = [ipaddress.ip_network(subject.words[0], strict=False)] if subject.kind == "address" else []
    if subject.kind == "set" and (address_set := document.address_sets.get(subject.words[0])):
        prefixes += address_set.networks
    return [prefix.network_address for prefix in prefixes if prefix.prefixlen == prefix.max_prefixlen]
