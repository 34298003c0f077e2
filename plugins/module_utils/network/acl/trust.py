# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the networks whose ACL rules admit a sender because of its address, and the resources that change with them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from ipaddress import ip_address, ip_network, summarize_address_range

from ..base.uses import Address
from ..state.acl import Acl, Subject
from ..state.document import Document, Network
from .address_set import set_name
from .members import peer_networks
from .rows import acls_in_force


def trusted_sources(acl: Acl) -> frozenset[Subject]:
    """Return the sources of an ACL's ingress allow rules that a sender can imitate. An ACL name matches routed packets by address."""
    rules = [rule for rule in acl.enabled_rules if rule.direction == "ingress" and rule.allows]
    return frozenset(subject for rule in rules for subject in rule.source if _is_forgeable(subject))


def _is_forgeable(subject: Subject) -> bool:
    if subject.kind == "address":
        return ip_network(subject.words[0], strict=False).prefixlen > 0
    return subject.kind in ("range", "set", "acl")


def network_sources(name: str, document: Document) -> frozenset[Subject]:
    """Return the trusted sources of all ACLs of a network. A provider network has none, because any machine on its LAN can forge them."""
    key = "trusted sources", name
    if key not in document.cache:
        network = document.networks.get(name)
        acls = acls_in_force(network, document) if network and not network.settings.provider else []
        document.cache[key] = frozenset(subject for acl in acls for subject in trusted_sources(document.acls[acl]))
    return document.cache[key]


def trusting_networks(network: Network, document: Document) -> list[Network]:
    """Return those of a network and its peers that have trusted sources."""
    return [each for each in (network, *peer_networks(network, document)) if network_sources(each.name, document)]


def named_addresses(network: Network, version: int, document: Document) -> list[str]:
    """Return the prefixes and address sets among a network's trusted sources, in OVN's match syntax."""
    return sorted({value for subject in network_sources(network.name, document) for value in _values(subject, version, document)})


def _values(subject: Subject, version: int, document: Document) -> Iterator[str]:
    if subject.kind == "set" and (address_set := document.address_sets.get(subject.words[0])):
        yield f"${set_name(address_set.base, version)}"
    elif subject.version == version and subject.kind == "range":
        yield from map(str, summarize_address_range(ip_address(subject.words[0]), ip_address(subject.words[1])))
    elif subject.version == version:
        yield subject.words[0]


def trust_dependents(names: Iterable[str], document: Document, former: Document) -> list[Address]:
    """Return those of the networks that have or had trusted sources, and their peers."""
    trusting = [name for name in names if any(network_sources(name, side) for side in (document, former))]
    peers = [peer.name for name in trusting for _peering, peer in document.peers_of(name)]
    return [("networks", (name,)) for name in (*trusting, *peers)]


def changed_trust_dependents(names: Iterable[str], document: Document, former: Document) -> list[Address]:
    """Return those of the networks whose trusted sources change, and their peers."""
    changed = [name for name in names if network_sources(name, document) != network_sources(name, former)]
    return trust_dependents(changed, document, former)
