# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Earlier releases, LXD and Incus let machines on an uplink use a router as their next hop to all addresses behind it."""

from __future__ import annotations

from collections.abc import Iterator

from ..acl.rows import acls_in_force
from ..network.direct_routing import private_prefixes
from ..state.document import Network
from .update import Update


def closed_direct_routes(update: Update) -> Iterator[str]:
    """Yield a line for the networks whose own routers close, and one for those that their peers' routers no longer lead to."""
    if names := [network.name for network in update.networks if _closes_own_router(network, update)]:
        yield (
            f"Machines on the uplink can no longer route to the private addresses of these networks, such as a NAT subnet: "
            f"{', '.join(names)}. Forwards and load balancers keep working. If a router or host has such a route, set "
            "allow_direct_routing: true on the network."
        )
    if names := [network.name for network in update.networks if _closes_router_of_peer(network, update)]:
        yield (
            f"Packets from a peer's uplink no longer reach these networks: {', '.join(names)}. If you route or translate such packets, "
            "set allow_direct_routing: true on the network, which must not use ACLs."
        )


def _closes_own_router(network: Network, update: Update) -> bool:
    if network.settings.allows_direct_routing or not network.outer:
        return False
    return any(private_prefixes(network, version, update.document) for version in network.settings.sides)


def _closes_router_of_peer(network: Network, update: Update) -> bool:
    if not any(peer.outer for _peering, peer in update.document.peers_of(network.name)):
        return False
    if acls_in_force(network, update.document):
        return update.is_taken_over(network)  # earlier releases had closed this path already
    return not network.settings.allows_direct_routing
