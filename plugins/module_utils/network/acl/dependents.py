# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the resources whose ACL rows must be rewritten when a network, a NIC or a peering changes."""

from __future__ import annotations

from collections.abc import Collection

from ...model import northbound as nb
from ...model.rows import Row, Scope
from ..base.uses import Address
from ..state.acl import Acl
from ..state.derived import derived
from ..state.document import Document, Network
from ..state.kind import is_same
from ..state.nic import KIND, Nic
from ..state.nic_addresses import extra_prefixes
from .members import peer_networks
from .rows import acl_network_rows, acl_network_scopes, acls_in_force
from .rule import DIRECTIONS


def usage_dependents(acls: Collection[str], network: str, document: Document) -> list[Address]:
    """Return the peers whose rules depend on the members that these ACLs have in a network."""
    if not acls or network not in document.networks:
        return []
    return [
        ("networks", (peer.name,))
        for peer in peer_networks(document.networks[network], document)
        if not _matched_acls(peer.name, document).isdisjoint(acls)
    ]


def network_dependents(network: str, document: Document, former: Document) -> list[Address]:
    """Return the peers whose rules change with the security_acls of a network."""
    now, before = (set(acls_in_force(side.networks[network], side)) if network in side.networks else set() for side in (document, former))
    same_members = is_same(
        "networks", (network,), document, former, lambda settings: (settings.addressing, settings.acls, settings.defaults)
    )
    return usage_dependents(now ^ before if same_members else now | before, network, document)


def member_dependents(identity: tuple[str, ...], document: Document) -> list[Address]:
    """Return the peers whose rules list addresses of a changed NIC."""
    nics = _changed_member(identity, document)
    if not nics:
        return []
    network = document.networks[identity[0]]
    if not any(extra_prefixes(nic, network.settings) for nic in nics):
        return []
    return usage_dependents(_acl_names(nics, network), network.name, document)


def relisted_rows(nic: Nic, document: Document) -> list[Row]:
    """Return the rules of a NIC's network if the NIC changes their lists of ports or addresses. The network's other rows stay untouched."""
    network = _relisted_network(nic, document)
    if network is None:
        return []
    return [row for acl in _active_acls(network, document) for row in acl_network_rows(acl, network, document) if row.ref.table is nb.ACL]


def relisted_scopes(nic: Nic, document: Document) -> list[Scope]:
    """Return the scope that deletes the rules which relisted_rows() replaces."""
    network = _relisted_network(nic, document)
    return [scope for scope in acl_network_scopes(network, document) if scope.table is nb.ACL] if network else []


def _relisted_network(nic: Nic, document: Document) -> Network | None:
    """Return a NIC's network, if this is the first NIC of the task that changes its rules."""
    key = "NIC that rewrites the rules", nic.network
    if (
        key not in document.cache
        and (nics := _changed_member(nic.identity, document))
        and _is_listed(nics, document.networks[nic.network], document)
    ):
        document.cache[key] = nic.identity
    return document.networks[nic.network] if document.cache.get(key) == nic.identity else None


def _changed_member(identity: tuple[str, ...], document: Document) -> list[Nic]:
    """Return the new and the stored form of a NIC, as far as they exist, if rules can tell them apart."""
    if identity[:1] not in document.entries["networks"]:
        return []
    now, before, network = document.entries[KIND].get(identity), document.former_nic(identity), document.networks[identity[0]]
    if now is before or now and before and _listed(now, network) == _listed(before, network):
        return []
    return [nic for nic in (now, before) if nic]


def _acl_names(nics: list[Nic], network: Network) -> set[str]:
    return {*network.settings.acls, *(name for nic in nics for name in nic.acls)}


def _is_listed(nics: list[Nic], network: Network, document: Document) -> bool:
    """Return whether a rule of the network lists the port or the addresses of one of these NICs."""
    names, places = _acl_names(nics, network), {"internal", "external"} if any(nic.all_routes for nic in nics) else {"internal"}
    return bool(_matched_acls(network.name, document) & names or _subject_kinds(network.name, document) & places)


@derived
def _subject_kinds(network: str, document: Document) -> set[str]:
    """Return the kinds of sources and destinations that the rules of a network use."""
    return {kind for acl in _active_acls(document.networks[network], document) for kind in acl.subject_kinds}


def _listed(nic: Nic, network: Network) -> tuple[object, ...]:
    """Return everything about a NIC that the match of a rule can depend on."""
    defaults = [nic.options.get(f"security_acls_default_{direction}_action") for direction in DIRECTIONS]
    return nic.port, nic.mac, nic.promiscuous, nic.acls, defaults, extra_prefixes(nic, network.settings)


def peering_dependents(identity: tuple[str, ...], document: Document) -> list[Address]:
    """Return the networks of a created or deleted peering whose rules can match the NICs of a peer."""
    return [("networks", (name,)) for name in identity if name in document.networks and _matched_acls(name, document)]


@derived
def _matched_acls(network: str, document: Document) -> set[str]:
    """Return the ACLs whose members the rules of a network list."""
    return {matched for acl in _active_acls(document.networks[network], document) for matched in acl.matched_acls}


def _active_acls(network: Network, document: Document) -> list[Acl]:
    """Return the ACLs that a network uses. The result is cached, because each of its NICs asks."""
    key = "active ACLs", network.name
    if key not in document.cache:
        document.cache[key] = [document.acls[name] for name in acls_in_force(network, document)]
    return document.cache[key]
