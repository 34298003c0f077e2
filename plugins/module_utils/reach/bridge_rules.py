# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Apply the rules that the host of a managed bridge has for packets that enter or leave OVN, as far as the database shows them. No I/O."""

from __future__ import annotations

from typing import Any

from ..network.base.addresses import Address
from ..network.base.reading import Reading
from ..network.state.managed_bridge import DNS_PORT, blocked_metadata
from ..network.state.uplink import read_uplink
from .endpoints import ANYWHERE, Spot
from .packet import Service
from .reasons import Obstacle
from .topology import Door, Topology


def metadata_obstacle(door: Door, address: Address, service: Service, topology: Topology) -> Obstacle | None:
    """Return an obstacle if the host behind a gateway rejects a connection because its destination is a metadata service."""
    if service.protocol != "tcp" or service.port == DNS_PORT:
        return None
    # The host does not forward these connections out of the bridge.
    if door.beside.is_on_link(address) or (address, service.protocol, service.port) in topology.published:
        return None
    uplink = door.port.network
    if not any(address in prefix for prefix in blocked_metadata(topology.uplinks.get(uplink, {}))):
        return None
    return Obstacle(
        f"the host of the managed bridge {uplink} rejects connections to {address}, which can be a cloud provider's metadata service",
        f"To let instances use the host's cloud credentials, set host_metadata: true on uplink {uplink}.",
        is_policy=True,
    )


def inbound_obstacle(source: Spot, address: Address, topology: Topology) -> Obstacle | None:
    """Return an obstacle if the host of a managed bridge does not route a connection from outside into the bridge's subnet.

    Any other source address can belong to a container or a VPN client of the host, which it does not restrict.
    """
    if source.port or source.address not in ANYWHERE.values():
        return None
    names = {door.port.network for door in topology.doors_to(address)}
    if not names or not all(_is_closed(topology.uplinks.get(name, {}), address) for name in names):
        return None
    return Obstacle(
        f"the host of the managed bridge {min(names)} does not route connections from outside to {address}, which is in its NAT subnet",
        f"Publish the port on the host, use an address in ipv{address.version}_routes, or set host_routing: true on uplink {min(names)}.",
        is_policy=True,
    )


def _is_closed(options: dict[str, Any], address: Address) -> bool:
    if not options.get("managed"):
        return False
    uplink = read_uplink(Reading(options, is_remembered=True))
    subnet = uplink.bridge.closed_subnets.get(address.version) if uplink.bridge else None
    is_routed = any(address in route for route in uplink.sides[address.version].routes)
    return subnet is not None and address in subnet and not is_routed
