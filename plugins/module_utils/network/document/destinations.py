# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check that the destinations of each router do not conflict, whichever resource introduces them. No I/O.

A route that overlaps another network's prefix captures that network's traffic, and lets an instance use its source addresses.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from ..base.addresses import Prefix
from ..base.reading import Reading
from ..base.uses import Address as Resource
from ..listener.addresses import is_internal, listen_address
from ..listener.kinds import LISTENERS
from ..listener.uplink_use import listeners
from ..state.document import Document

NETWORKS, PEERS, NICS = "networks", "network_peers", "network_nics"
# If a task adds several resources that cause a conflict, the error names the one whose type comes last here.
SPECIFICITY = (NETWORKS, PEERS, *LISTENERS, NICS)


@dataclass(frozen=True)
class Destination:
    """A prefix that a router can reach, with the resource and the option that define it."""

    prefix: Prefix
    resource: Resource
    # The uplink that accounts for the prefix. listener/uplink_use.py decides which prefixes of one uplink may overlap.
    uplink: str | None
    option: str = field(compare=False)
    description: str = field(compare=False)
    anycast: bool = field(default=False, compare=False)
    # A disabled NIC reserves its routes, but has no rows for them.
    active: bool = field(default=True, compare=False)

    @property
    def network(self) -> str:
        return self.resource[1][0]

    def __str__(self) -> str:
        return f"{self.prefix} ({self.description})"

    def conflicts_with(self, other: Destination) -> bool:
        """Return whether an overlap with another destination is an error."""
        if self.uplink and self.uplink == other.uplink or self.anycast and other.anycast:
            return False
        if self.network != other.network:
            return True
        # Within one network, the longest prefix decides.
        return self.resource[0] == other.resource[0] == NICS and self.resource != other.resource and self.prefix == other.prefix


@dataclass(frozen=True)
class NewRoute:
    """A destination that a change adds to the existing router of a C(network), and the path of the option that adds it."""

    network: str
    destination: Destination
    path: str


class RouterCheck:
    """Compares the routers before and after a change to the C(touched) resources."""

    def __init__(self, document: Document, former: Document, touched: Sequence[Resource], readings: Mapping[Resource, Reading]) -> None:
        self.document, self.former, self.readings = document, former, readings
        self.touched = {resource: position for position, resource in enumerate(touched)}

    def run(self) -> list[NewRoute]:
        """Record an error for each new conflict and a warning for each stored one. Return the routes that existing routers gain."""
        added: list[NewRoute] = []
        reported: set[tuple[frozenset[Destination], bool]] = set()
        for router in sorted(self._routers()):
            now, before = _reachable(router, self.document), {each: each.active for each in _reachable(router, self.former)}
            for pair in _conflicts(now):
                is_stored = all(each in before for each in pair)
                if (frozenset(pair), is_stored) not in reported:
                    reported.add((frozenset(pair), is_stored))
                    self._report(router, pair, is_stored)
            for each in now if before else ():
                if each.resource[0] not in LISTENERS and (each not in before or each.active and not before[each]):
                    reading, option = self._cause(router, [each])
                    added.append(NewRoute(router, each, reading.where(option)))
        return added

    def _routers(self) -> set[str]:
        """Return the networks whose routers must be checked."""
        own: set[str] = set()
        with_peers: set[str] = set()
        for kind, identity in self.touched:
            if kind not in SPECIFICITY or identity[0] not in self.document.networks:
                continue
            name, is_listed = identity[0], not self.readings[kind, identity].is_remembered
            if kind == NETWORKS:
                own.add(name)
                if _defined(name, self.document) != _defined(name, self.former):
                    with_peers.add(name)
            elif kind == NICS and is_listed and self.document.entries[kind][identity].all_routes:
                with_peers.add(name)
            elif kind == PEERS and is_listed:
                own.update(identity)
            elif kind in LISTENERS and identity not in self.former.entries[kind] and self.document.peers_of(name):
                with_peers.add(name)
        return own | with_peers | {peer.name for name in with_peers for _peering, peer in self.document.peers_of(name)}

    def _report(self, router: str, pair: tuple[Destination, Destination], is_stored: bool) -> None:
        message = (
            f"{pair[0]} overlaps {pair[1]}. The router of network {router} reaches both, so one can capture the other's traffic. "
            f"Change one of them{'' if pair[0].network == pair[1].network else ', or remove the peering'}."
        )
        if is_stored:
            self.document.notices.append(f"Existing route conflict: {message}")
        else:
            reading, option = self._cause(router, pair)
            reading.fault(option, message)

    def _cause(self, router: str, destinations: Iterable[Destination]) -> tuple[Reading, str]:
        """Return the resource and the option of the task that bring these destinations to a router."""
        causes: list[tuple[bool, Resource, str]] = []
        for each in destinations:
            causes.append((each not in _defined(each.network, self.former), each.resource, each.option))
            causes += [(False, (NETWORKS, (name,)), f"ipv{each.prefix.version}_address") for name in (router, each.network)]
            if each.network != router:
                peering = tuple(sorted((router, each.network)))
                causes.append((peering not in self.former.entries[PEERS], (PEERS, peering), "target_network"))
        _is_new, resource, option = max(
            causes,
            key=lambda cause: (
                cause[1] in self.touched,
                cause[0],
                not self.readings[cause[1]].is_remembered,
                SPECIFICITY.index(cause[1][0]),
                self.touched.get(cause[1], 0),
            ),
        )
        return self.readings[resource], option


def _conflicts(destinations: Iterable[Destination]) -> Iterator[tuple[Destination, Destination]]:
    """Yield the conflicting pairs, each with the longer prefix first."""
    enclosing: list[Destination] = []
    for each in sorted(destinations, key=_order):
        while enclosing and each.prefix.network_address not in enclosing[-1].prefix:
            enclosing.pop()
        yield from ((each, other) for other in enclosing if each.conflicts_with(other))
        enclosing.append(each)


def _order(destination: Destination) -> tuple[int, int, int, Resource]:
    """Return a sort key that puts a prefix before those within it. Integers compare much faster than prefixes."""
    prefix = destination.prefix
    return prefix.version, int(prefix.network_address), prefix.prefixlen, destination.resource


def _reachable(name: str, document: Document) -> list[Destination]:
    """Return the destinations of a network's router."""
    if name not in document.networks:
        return []
    settings, found = document.networks[name].settings, list(_defined(name, document))
    for _peering, peer in document.peers_of(name):
        for each in _defined(peer.name, document):
            is_routed = each.resource[0] == NICS or each.uplink is None
            if is_routed or each.resource[0] in LISTENERS and settings.uplink and each.uplink == settings.uplink.name:
                found.append(each)
    return [each for each in found if settings.sides[each.prefix.version].subnet]


def _defined(name: str, document: Document) -> Mapping[Destination, None]:
    """Return the destinations that a network and the resources in it define, as an ordered set."""
    key = "destinations", name
    if key not in document.cache:
        document.cache[key] = dict.fromkeys(_destinations(name, document) if name in document.networks else ())
    return document.cache[key]


def _destinations(name: str, document: Document) -> Iterator[Destination]:
    network = document.networks[name]
    uplink = network.settings.uplink
    for subnet in network.settings.subnets():
        yield Destination(subnet, (NETWORKS, (name,)), None, f"ipv{subnet.version}_address", f"the subnet of network {name}")
        if uplink and (gateway := uplink.sides[subnet.version].gateway):
            yield Destination(gateway.network, (NETWORKS, (name,)), uplink.name, "network", f"the subnet of uplink {uplink.name}")
    for nic in (each for each in document.nics_of(name) if each.all_routes):
        description = f"routed to NIC {nic.instance} {nic.device} of network {name}"
        for option, routes, via in (("routes", nic.routes, None), ("routes_external", nic.external, uplink)):
            yield from (
                Destination(
                    prefix,
                    (NICS, nic.identity),
                    via.name if via else None,
                    f"ipv{version}_{option}[{index}]",
                    description,
                    anycast=bool(via and via.anycast(version)),
                    active=nic.enabled,
                )
                for version in routes
                for index, prefix in enumerate(routes[version])
            )
    for listener in listeners(name, document):
        address = listener.is_automatic and listener.picked or listen_address(listener, document)
        if uplink and address and not is_internal(address, network):
            yield Destination(
                ipaddress.ip_network(address),
                (listener.kind, listener.identity),
                uplink.name,
                "listen_address",
                listener.title,
                anycast=uplink.anycast(address.version),
            )
