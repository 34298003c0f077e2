# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Apply the rules that the host of a managed bridge has for packets that leave OVN, as far as the database shows them. No I/O."""

from __future__ import annotations

from ..network.base.addresses import Address
from ..network.state.managed_bridge import DNS_PORT, blocked_metadata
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
