# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect packets that OVN would deliver, but that an instance does not send to it or that nobody routes back. No I/O."""

from __future__ import annotations

import ipaddress
import json
from collections.abc import Hashable
from contextlib import suppress
from functools import lru_cache
from typing import Any

from ..network.base.addresses import Address, Prefix
from ..network.nic.guest_routes import ANYWHERE
from .endpoints import Spot
from .reasons import ONE_WAY, UNDECIDED, Obstacle
from .topology import Door, Port, Topology

# An instance can change its routes, so they prove no isolation.
OWN_ROUTES = "only the routes of an instance block the path"


def missing_route(port: Port | None, address: Address, topology: Topology) -> Obstacle | None:
    """Return an obstacle if an instance may not send packets for an address through this NIC."""
    routers = topology.gateways.get(port.switch, ()) if port and port.instance else ()
    if not (port and routers) or address.is_link_local or any(router.is_on_link(address) for router in routers):
        return None
    version = address.version
    routes = offered_routes(port, version, topology)
    if routes is None:
        return None
    matching = [prefix for prefix in routes if address in prefix]
    if not matching:
        return Obstacle(
            f"{port} gets no route to the address",
            f"Check ipv{version}_gateway and other_nics of the NIC, and ipv4_dhcp_gateway and ipv4_dhcp_routes of network {port.network}.",
            caveat=OWN_ROUTES,
        )
    rival = None if any(prefix.prefixlen for prefix in matching) else _rival(port, version, topology)
    if not rival:
        return None
    remedy = "Run the site playbook, or set other_nics on the instance's NICs."
    if version == 6 and not _is_configured(port):
        remedy = "Set ipv6_address: none on the network that has no IPv6 uplink, or test from the instance."
    return Obstacle(f"{port.instance} may use the default route of {rival.device} in network {rival.network}", remedy, caveat=UNDECIDED)


def offered_routes(port: Port, version: int, topology: Topology) -> tuple[Prefix, ...] | None:
    """Return the destinations of the routes that a NIC gets, or None if they are unknown."""
    nic, network = _options(port.intent), _options(topology.intents.get(f"network {port.network}", ""))
    if version == 4 and port.lease in topology.leases:
        lease = topology.leases[port.lease]
        routes = _destinations(lease.get("classless_static_route", ""))
        # DHCP clients ignore the router option if they get static routes (RFC 3442).
        return (*routes, ANYWHERE[4]) if "router" in lease and (_is_configured(port) or not routes) else routes
    if not _is_configured(port):
        return (ANYWHERE[6],) if version == 6 and network.get("ipv6_ra", True) else None
    if nic.get("other_nics") in ("isolated", "external") or (version == 4 and network.get("ipv4_dhcp_routes")):
        return None
    gateway = nic.get(f"ipv{version}_gateway") or network.get(f"ipv{version}_dhcp_gateway")
    return () if gateway == "none" else (ANYWHERE[version],)


def routing_profile(port: Port, topology: Topology) -> Hashable:
    """Return what missing_route() depends on, besides the port's network."""
    return tuple((offered_routes(port, version, topology), _rival(port, version, topology) is None) for version in (4, 6))


def unrouted_subnet(end: Spot, door: Door, topology: Topology) -> Obstacle | None:
    """Return an obstacle if an address crosses an uplink untranslated, although nothing says that the outside has a route to it."""
    ip = f"ipv{end.address.version}"
    if not (end.port and end.address in end.port.addresses) or end.port.provider:
        return None
    network, uplink = _options(topology.intents.get(f"network {end.port.network}", "")), topology.uplinks.get(door.port.network)
    if not (network and uplink) or network.get(f"{ip}_nat") is not None or uplink.get(f"{ip}_routes"):
        return None
    return Obstacle(
        f"network {end.port.network} has no NAT, and uplink {door.port.network} has no {ip}_routes that include {end.address}",
        f"Set {ip}_nat of the network to true, or to false if the upstream router has a route to its subnet.",
        caveat=ONE_WAY,
    )


def _rival(port: Port, version: int, topology: Topology) -> Port | None:
    """Return another NIC of the instance whose default route can take this NIC's packets to a router that drops them."""
    others = [each for each in topology.instances.get(port.instance, ()) if each.device != port.device and each.switch != port.switch]
    for other in others:
        is_addressed = any(address.version == version for address in other.addresses)
        if not is_addressed or ANYWHERE[version] not in (offered_routes(other, version, topology) or ()):
            continue
        # The roles set other_nics where the container drivers rank the NICs, or where the NICs are in different namespaces.
        if _is_configured(other) and _options(other.intent).get("other_nics"):
            continue
        # A low preference in router advertisements is not enough: dhcpcd and systemd-networkd 252 ignore it.
        if not (_has_exit(port, version, topology) and _has_exit(other, version, topology)):
            return other
    return None


def _has_exit(port: Port, version: int, topology: Topology) -> bool:
    return version in topology.uplink_families(port)


def _is_configured(port: Port) -> bool:
    return bool(_options(port.intent).get("configure_netns"))


@lru_cache
def _options(intent: str) -> dict[str, Any]:
    return json.loads(intent or "{}")


@lru_cache
def _destinations(option: str) -> tuple[Prefix, ...]:
    found = []
    for word in option.strip("{}").split(",")[::2]:
        with suppress(ValueError):
            found.append(ipaddress.ip_network(word.strip(), strict=False))
    return tuple(found)
