# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the resources whose ACL rows must be rewritten when a network, a NIC or a peering changes."""

from __future__ import annotations

from collections.abc import Collection, Iterable

from ..base.uses import Address
from ..state.document import Document, Network
from .members import peer_networks
from .rows import acls_in_force


def migration_followers(acls: Iterable[str], network: str, document: Document) -> list[Address]:
    """Return the outdated ACLs among `acls` and the network that uses them, so that the same transaction updates their rows."""
    outdated: list[Address] = [("network_acls", (name,)) for name in sorted(acls) if name in document.acls and name in document.outdated_acls]
    return [*outdated, ("networks", (network,))] if outdated else []


def usage_followers(acls: Collection[str], network: str, document: Document) -> list[Address]:
    """Return the peers whose rules change because a network starts or stops using these ACLs."""
    if not acls or network not in document.networks:
        return []
    return [("networks", (peer.name,)) for peer in peer_networks(document.networks[network], document)
            if not _matched_acls(peer, document).isdisjoint(acls)]


def network_followers(network: str, document: Document, former: Document) -> list[Address]:
    """Return the outdated ACLs that a network uses or used, and the peers whose rules change with its security_acls."""
    now, before = (set(acls_in_force(side.networks[network], side)) if network in side.networks else set() for side in (document, former))
    return [*migration_followers(now | before, network, document), *usage_followers(now ^ before, network, document)]


def peering_followers(identity: tuple[str, ...], document: Document) -> list[Address]:
    """Return the networks of a created or deleted peering whose rules can match the NICs of a peer."""
    return [("networks", (name,)) for name in identity if name in document.networks and _matched_acls(document.networks[name], document)]


def _matched_acls(network: Network, document: Document) -> set[str]:
    """Return the ACLs whose members the rules of a network match by address."""
    return {matched for name in acls_in_force(network, document) for matched in document.acls[name].matched_acls}
