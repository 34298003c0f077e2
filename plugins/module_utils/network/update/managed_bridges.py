# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""In earlier releases, the host of a managed bridge forwarded every packet (see host/bridge/firewall/isolation.py)."""

from __future__ import annotations

from collections.abc import Iterator

from ..state.managed_bridge import ManagedBridge
from .update import Update


def closed_bridge_paths(update: Update) -> Iterator[str]:
    """Yield a line for each path that the hosts of a managed bridge close. The database does not show whether one is in use."""
    for name, bridge in _bridges(update):
        if not any(family.routing for family in bridge.families.values()):
            continue
        if bridge.blocked_metadata:
            yield (
                f"Instances behind the managed bridge {name} no longer reach the metadata services of cloud providers, such as TCP ports "
                "in 169.254.0.0/16, which give out the host's credentials. To keep that access, set host_metadata: true on the uplink."
            )
        if not bridge.host_routing:
            yield (
                f"A host that forwards only because of the managed bridge {name} no longer routes between its physical interfaces, bonds "
                "and VLANs without NAT or IPsec. If such a host is a router for other machines, set host_routing: true on the uplink."
            )


def closed_bridge_subnets(update: Update) -> Iterator[str]:
    """Yield a line for each managed bridge whose NAT subnets the physical network can no longer reach."""
    for name, bridge in _bridges(update):
        if subnets := " and ".join(map(str, bridge.closed_subnets.values())):
            yield (
                f"The hosts of the managed bridge {name} no longer route connections from their physical interfaces to {subnets}, except "
                "for published ports and the uplink's routes. To keep such a route, set host_routing: true on the uplink."
            )


def _bridges(update: Update) -> list[tuple[str, ManagedBridge]]:
    uplinks = (network.settings.uplink for network in update.networks)
    return sorted({uplink.name: uplink.bridge for uplink in uplinks if uplink and uplink.bridge}.items())
