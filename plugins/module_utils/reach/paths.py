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

from ..network.base.addresses import Address, Prefix
from .packet import Service
from .places import ANYWHERE, Spot
from .wiring import Door, Listener, Wiring

ADDRESS_LIKE = re.compile(r"[\da-fA-F]*[.:][\da-fA-F.:]+")


@dataclass(frozen=True)
class Path:
    """The address and service that a sender uses to reach a target. C(door) is the gateway through which it enters from an uplink."""

    label: str
    address: Address
    service: Service
    is_translated: bool = False
    door: Door | None = None


def indirect_paths(target: Spot, service: Service, wiring: Wiring) -> list[Path]:
    """Return the paths that may deliver a connection to C(service) on the target, other than the direct one."""
    prefixes = _routed_prefixes(target, wiring)
    paths = [Path(f"routed prefix {prefix}", address, service) for prefix in prefixes for address in _samples(prefix, target, wiring)]
    if target.port:
        paths += _translated_paths([ipaddress.ip_network(target.address), *prefixes], service, wiring)
    other_gateways = [
        replace(path, label=f"{path.label} on router {door.router.name}", door=door)
        for path in (Path(str(target.address), target.address, service), *paths) for door in wiring.doors_to(path.address)[1:]
    ]
    return [*paths, *other_gateways]


def published_services(target: Spot, wiring: Wiring) -> list[Service]:
    """Return the target's ports that are backends of a forward or load balancer."""
    return list(dict.fromkeys(Service(each.protocol, port or each.port) for each in wiring.listeners if each.port
                              for address, port in each.backends if address == target.address))


def _routed_prefixes(target: Spot, wiring: Wiring) -> list[Prefix]:
    own = ipaddress.ip_network(target.address)
    return [prefix for prefix in wiring.routed.get(target.address, ()) if target.port and prefix != own and prefix.version == own.version]


def _samples(prefix: Prefix, target: Spot, wiring: Wiring) -> list[Address]:
    """Return the addresses that represent a prefix: its first and last host, and those that the target's ACLs mention."""
    if not prefix.prefixlen:
        return [ANYWHERE[prefix.version]]
    found: list[Address] = [prefix[1], prefix[-2]] if prefix.num_addresses > 2 else [prefix[0], prefix[-1]]
    for acl in sorted(target.port.acls if target.port else ()):
        for text in ADDRESS_LIKE.findall(wiring.intents[f"ACL {acl}"]):
            with suppress(ValueError):
                found.append(ipaddress.ip_address(text))
    return [address for address in dict.fromkeys(found) if address in prefix]


def _translated_paths(prefixes: list[Prefix], service: Service, wiring: Wiring) -> Iterator[Path]:
    """Follow DNAT backwards from the prefixes, including chains such as a floating IP in front of a load balancer."""
    pending, seen = [(prefix, service) for prefix in prefixes], set()
    while pending:
        prefix, inner = pending.pop()
        for listener in wiring.listeners:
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
        (port or outer.port) == service.port and address in prefix for address, port in listener.backends)
    return outer if matches else None
