# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the resources whose ACL rows must be rewritten when a network, a NIC or a peering changes."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from ..base.uses import Address
from ..state.acl import Acl
from ..state.document import Document, Network
from ..state.kind import is_same
from ..state.nic import Nic
from ..state.nic_addresses import extra_prefixes
from .members import peer_networks
from .rows import acls_in_force
from .rule import DIRECTIONS


def migration_followers(acls: Iterable[str], network: str, document: Document) -> list[Address]:
    """Return the outdated ACLs among `acls` and the network that uses them, so that the same transaction updates their rows."""
    outdated: list[Address] = [("network_acls", (name,)) for name in sorted(acls) if name in document.acls and name in document.outdated_acls]
    return [*outdated, ("networks", (network,))] if outdated else []


def usage_followers(acls: Collection[str], network: str, document: Document) -> list[Address]:
    """Return the peers whose rules depend on the members that these ACLs have in a network."""
    if not acls or network not in document.networks:
        return []
    return [("networks", (peer.name,)) for peer in peer_networks(document.networks[network], document)
            if not _matched_acls(peer, document).isdisjoint(acls)]


def network_followers(network: str, document: Document, former: Document) -> list[Address]:
    """Return the outdated ACLs that a network uses or used, and the peers whose rules change with its security_acls."""
    now, before = (set(acls_in_force(side.networks[network], side)) if network in side.networks else set() for side in (document, former))
    same_members = is_same("networks", (network,), document, former, lambda settings: (settings.addressing, settings.acls, settings.defaults))
    return [*migration_followers(now | before, network, document), *usage_followers(now ^ before if same_members else now | before, network, document)]


def member_followers(now: Nic | None, before: Nic | None, document: Document) -> list[Address]:
    """Return the networks whose rules list the port or the addresses of a NIC that is created, changed or deleted."""
    nics = [nic for nic in (now, before) if nic]
    network = document.networks.get(nics[0].network) if nics else None
    if network is None or now and before and _listed(now, network) == _listed(before, network):
        return []
    acls = {*network.settings.acls, *(name for nic in nics for name in nic.acls)}
    peers = usage_followers(acls, network.name, document) if any(extra_prefixes(nic, network.settings) for nic in nics) else []
    places = {"internal", "external"} if any(nic.all_routes for nic in nics) else {"internal"}
    is_listed = any(acl.matched_acls & acls or acl.subject_kinds & places for acl in _active_acls(network, document))
    return [("networks", (network.name,)), *peers] if is_listed else peers


def _listed(nic: Nic, network: Network) -> tuple[object, ...]:
    """Return everything about a NIC that the match of a rule can depend on."""
    defaults = [nic.options.get(f"security_acls_default_{direction}_action") for direction in DIRECTIONS]
    return nic.port, nic.mac, nic.acls, defaults, extra_prefixes(nic, network.settings)


def peering_followers(identity: tuple[str, ...], document: Document) -> list[Address]:
    """Return the networks of a created or deleted peering whose rules can match the NICs of a peer."""
    return [("networks", (name,)) for name in identity if name in document.networks and _matched_acls(document.networks[name], document)]


def _matched_acls(network: Network, document: Document) -> set[str]:
    """Return the ACLs whose members the rules of a network list."""
    return {matched for acl in _active_acls(network, document) for matched in acl.matched_acls}


def _active_acls(network: Network, document: Document) -> list[Acl]:
    """Return the ACLs that a network uses. The result is cached, because each of its NICs asks."""
    key = "active ACLs", network.name
    if key not in document.cache:
        document.cache[key] = [document.acls[name] for name in acls_in_force(network, document)]
    return document.cache[key]
