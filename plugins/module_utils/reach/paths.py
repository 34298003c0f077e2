# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the indirect paths to a NIC: forwards, load balancers, DNAT rules, routed prefixes and additional gateways.

The results are candidates. Only a trace shows whether a given sender can use one.
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import lru_cache

from ..network.base.addresses import Address, Prefix
from .endpoints import ANYWHERE, Spot
from .packet import Service
from .topology import Door, Listener, Port, Topology

ADDRESS_LIKE = re.compile(r"[\da-fA-F]*[.:][\da-fA-F.:]+")


@dataclass(frozen=True)
class Path:
    """The address and service that a sender uses to reach a target.

    C(hop) is the gateway through which the packet enters from an uplink, or the MAC address to which a NIC sends it. C(source) is set only
    for a bypass (see bypasses.py), and is the source address of the packet.
    """

    label: str
    address: Address
    service: Service
    is_translated: bool = False
    hop: Door | str | None = None
    source: Address | None = None
    # The packet is sent to or from a router outside OVN (see detours.py).
    is_detour: bool = False
    # Only a vulnerability of OVN should open the path.
    is_advisory: bool = False


def indirect_paths(target: Spot, service: Service, topology: Topology) -> list[Path]:
    """Return the paths that may deliver a connection to C(service) on the target, other than the direct one."""
    paths = [Path(label, address, service) for address, label in other_addresses(target, [target.port], topology).items()]
    if target.port:
        own = [ipaddress.ip_network(each) for each in (target.address, *target.port.shared) if each.version == target.address.version]
        paths += _translated_paths([*own, *_routed_prefixes(target, topology)], service, topology)
    other_gateways = [
        replace(path, label=f"{path.label} on router {door.router.name}", hop=door)
        for path in (Path(str(target.address), target.address, service), *paths)
        for door in topology.doors_to(path.address)[1:]
    ]
    return [*paths, *other_gateways]


def published_services(target: Spot, topology: Topology) -> list[Service]:
    """Return the target's ports that are backends of a forward or load balancer."""
    return list(
        dict.fromkeys(
            Service(each.protocol, port or each.port)
            for each in topology.listeners
            if each.port
            for address, port in each.backends
            if address == target.address
        )
    )


def other_addresses(end: Spot, ports: list[Port | None], topology: Topology) -> dict[Address, str]:
    """Return a label for each shared or SLAAC address of a NIC and for samples of its routed prefixes, chosen with the ACLs of C(ports)."""
    if not end.port:
        return {}
    labels = {
        address: f"routed prefix {prefix}"
        for prefix in _routed_prefixes(end, topology)
        for address in prefix_samples(prefix, ports, topology)
    }
    labels.update({address: f"shared address {address}" for address in end.port.shared})
    labels.update({address: f"SLAAC address {address}" for address in topology.slaac(end.port)})
    return {address: label for address, label in labels.items() if address.version == end.address.version and address != end.address}


def mentioned_addresses(ports: list[Port | None], topology: Topology) -> list[Address]:
    """Return the addresses in the ACLs of the ports, and the first address of each subnet in them."""
    return [address for port in ports if port for acl in sorted(port.acls) for address in _addresses_in(topology.intents[f"ACL {acl}"])]


@lru_cache
def _addresses_in(text: str) -> list[Address]:
    found = []
    for word in ADDRESS_LIKE.findall(text):
        with suppress(ValueError):
            found.append(ipaddress.ip_address(word))
    return found


def _routed_prefixes(target: Spot, topology: Topology) -> list[Prefix]:
    own = ipaddress.ip_network(target.address)
    return [prefix for prefix in topology.routed.get(target.address, ()) if target.port and prefix != own and prefix.version == own.version]


def prefix_samples(prefix: Prefix, ports: list[Port | None], topology: Topology) -> list[Address]:
    """Return the addresses that represent a prefix: its first and last host, and those that the ports' ACLs mention."""
    if not prefix.prefixlen:
        return [ANYWHERE[prefix.version]]
    found: list[Address] = [prefix[1], prefix[-2]] if prefix.num_addresses > 2 else [prefix[0], prefix[-1]]
    return [address for address in dict.fromkeys([*found, *mentioned_addresses(ports, topology)]) if address in prefix]


def _translated_paths(prefixes: list[Prefix], service: Service, topology: Topology) -> Iterator[Path]:
    """Follow DNAT backwards from the prefixes, including chains such as a floating IP in front of a load balancer."""
    pending, seen = [(prefix, service) for prefix in prefixes], set()
    while pending:
        prefix, inner = pending.pop()
        for listener in (*topology.listeners, *topology.published.values()):
            outer = _listen_service(listener, prefix, inner)
            if outer and (listener.address, outer) not in seen:
                seen.add((listener.address, outer))
                pending.append((ipaddress.ip_network(listener.address), outer))
                label = f"{listener.kind} {listener.address}"
                yield Path(f"{label} {outer}" if listener.port else label, listener.address, outer, is_translated=True)


def _listen_service(listener: Listener, prefix: Prefix, service: Service) -> Service | None:
    """Return the service that the listener maps to C(service) on an address in C(prefix), if there is one."""
    outer = Service(listener.protocol, listener.port) if listener.port else service
    matches = outer.protocol == service.protocol and any(
        (port or outer.port) == service.port and address in prefix for address, port in listener.backends
    )
    return outer if matches else None
