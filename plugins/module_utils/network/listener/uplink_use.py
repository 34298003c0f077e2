# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Who has which addresses on an uplink, and which of them a listener gets that leaves the choice to us."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from ..base.addresses import Address, Prefix, is_host, last_usable
from ..base.memory import Remembered
from ..base.prefix_index import PrefixIndex
from ..base.uses import PUBLISHED, PUBLISHED_INSIDE, use_mark
from ..state.derived import derived
from ..state.document import FEW_PORTS, Document, Network
from ..state.listener import Listener
from ..state.uplink import Uplink, UplinkSide


@dataclass(frozen=True)
class Use:
    """A prefix that somebody has: who in words and as an entry, and in which network.

    What C(is_source), the address that a network translates to, it may share with its own NICs.
    """

    prefix: Prefix
    who: str
    network: str
    entry: tuple[str, tuple]
    is_source: bool = False


def uses(uplink: Uplink, prefix: Prefix, document: Document, *, publishes: bool = False) -> list[Use]:
    """What is in use on an uplink and overlaps an address, or a prefix that the outside has, with C(publishes).

    Of two that want one address, the guards of listeners and of routers let one through. Who publishes a prefix is proven to
    be the same, and who publishes proves who listens.
    """
    _look_at_publishers(uplink.name, document)
    if not uplink.sides[prefix.version].routed(prefix):
        for network in provider_networks(uplink.name, document):
            document.looks.at_users("network_nics", ("networks", (network.name,)))
    if publishes:
        for kind in ("network_forwards", "network_load_balancers"):
            document.looks.at_all(kind)
        _look_at_all(uplink.name, document)
    else:
        gateway = uplink.sides[prefix.version].gateway
        length = gateway.network.prefixlen if gateway else prefix.prefixlen
        document.looks.at_holder(uplink.name, f"{prefix.network_address}/{length}")
    found = _book(uplink.name, document)[0]
    return [found[position] for position in _index(uplink.name, document).overlapping(prefix)]


@derived
def _index(uplink: str, document: Document) -> PrefixIndex:
    return PrefixIndex(use.prefix for use in _book(uplink, document)[0])


def provider_networks(uplink: str, document: Document) -> list[Network]:
    """Return the provider networks of an uplink. They count as publishers, so its other networks need not be read."""
    document.looks.at_users("networks", (PUBLISHED, (uplink,)))
    key = "provider networks", uplink
    if key not in document.cache:
        known = [dict.__getitem__(document.networks, name) for name, in document.known_users("networks", ("uplinks", (uplink,)))]
        document.cache[key] = [network for network in known if network.settings.provider]
    return document.cache[key]


def chosen(listener: Listener, document: Document) -> Address | None:
    """The address of a listener that leaves the choice to us; None when none is left."""
    network = document.networks.get(listener.network)  # missing if its stored configuration is damaged
    uplink = network.settings.uplink if network else None
    if uplink is None:
        return None
    _look_at_all(uplink.name, document)
    return _book(uplink.name, document)[1].get(_entry(listener))


def publishing(homes: Mapping[tuple[str, tuple], list[Remembered]]) -> dict[str, list[str]]:
    """The networks whose switches say that NICs of theirs publish prefixes, by uplink."""
    start = use_mark((PUBLISHED_INSIDE, ()))
    found: dict[str, list[str]] = {}
    for (kind, identity), some in homes.items():
        for mark in {key for home in some for key in home.marks if key.startswith(start)} if kind == "networks" else ():
            found.setdefault(mark.removeprefix(start), []).append(identity[0])
    return found


@derived
def _look_at_publishers(uplink: str, document: Document) -> None:
    """At the networks and NICs of which the outside has prefixes."""
    document.looks.at_users("networks", (PUBLISHED, (uplink,)))
    networks = document.publishing.get(uplink, [])
    switches = [document.observed.switches.get(name) for name in networks]
    are_few = all(switches) and sum(len(each.ports) for each in switches if each) <= FEW_PORTS
    for of in [("networks", (name,)) for name in networks] if are_few else [(PUBLISHED, (uplink,))]:
        document.looks.at_users("network_nics", of)


def _look_at_all(uplink: str, document: Document) -> None:
    """At everybody who can have an address there."""
    with document.looks.aside():
        _look_at_publishers(uplink, document)
        for kind in ("network_forwards", "network_load_balancers"):
            document.looks.at_all(kind)
        document.looks.at_users("networks", ("uplinks", (uplink,)))


def alone(address: Address) -> Prefix:
    """An address as the prefix that holds nothing else."""
    return ipaddress.ip_network(address)


def _book(uplink: str, document: Document) -> tuple[list[Use], dict]:
    """The uses of an uplink as far as they were looked at, and what was chosen: made once, for every entry is checked against all
    others."""
    key = "uplink_use", uplink
    if key not in document.cache:
        with document.looks.aside():
            networks = [document.networks[name] for name, in document.known_users("networks", ("uplinks", (uplink,)))]
            found = [*_of_uplink(networks), *(use for network in networks for use in _of_network(network, document))]
            document.cache[key] = found, _choose(networks, found, document)
    return document.cache[key]


def _of_uplink(networks: list[Network]) -> Iterator[Use]:
    """Its gateways, which each network on it has alike."""
    for uplink in [network.settings.uplink for network in networks if network.settings.uplink][:1]:
        for side in uplink.sides.values():
            if side.gateway:
                yield Use(alone(side.gateway.ip), "the gateway", "", ("uplinks", uplink.identity))


def _of_network(network: Network, document: Document) -> Iterator[Use]:
    name = network.name
    entry = "networks", (name,)
    for version, side in network.settings.sides.items():
        if version in network.outer:
            yield Use(alone(network.outer[version].ip), f"the router of network {name}", name, entry)
        if side.nat and side.nat_address:
            yield Use(alone(side.nat_address), f"ipv{version}_nat_address of network {name}", name, entry, is_source=True)
        if side.subnet and not side.nat:
            yield Use(side.subnet, f"the subnet of network {name}", name, entry)
    for nic in _parts("network_nics", name, document):
        for prefix in map(alone, (*nic.fixed.values(), *nic.shared)) if network.settings.provider else nic.published:
            yield Use(prefix, f"NIC {nic.instance} {nic.device} of network {name}", name, ("network_nics", nic.identity))
    for listener in _known_listeners(name, document):
        if not (listener.is_automatic or listener.host):
            yield Use(alone(listener.address), listener.title, name, _entry(listener))


def listeners(network: str, document: Document) -> list[Listener]:
    """The forwards and load balancers of a network."""
    return [*document.forwards_of(network), *document.load_balancers_of(network)]


def _known_listeners(network: str, document: Document) -> list[Listener]:
    return [*_parts("network_forwards", network, document), *_parts("network_load_balancers", network, document)]


def _parts(kind: str, network: str, document: Document) -> list:
    """What is in a network, as far as it was read."""
    entries = document.entries.get(kind, {})
    return [dict.__getitem__(entries, identity) for identity in document.known_users(kind, ("networks", (network,)))]


def _entry(listener: Listener) -> tuple[str, tuple]:
    return listener.kind, listener.identity


def _choose(networks: list[Network], found: list[Use], document: Document) -> dict[tuple, Address]:
    """What was chosen before is kept while it is routed to the uplink; the others choose after that, in the order of their names.

    What they get is added to the uses found.
    """
    automatic = [(each, network.settings.uplink) for network in networks for each in _known_listeners(network.name, document)
                 if each.is_automatic and network.settings.uplink]
    result: dict[tuple, Address] = {}
    nat_subnets = [side.subnet for network in networks for side in network.settings.sides.values() if side.nat and side.subnet]
    free = {version: _free(side, found, nat_subnets, document) for _each, uplink in automatic[:1] for version, side in uplink.sides.items()}
    for is_new in (False, True):
        for listener, uplink in sorted(automatic, key=lambda each: _entry(each[0])):
            if _entry(listener) in result:
                continue
            address = next(free[listener.address.version], None) if is_new else _kept(listener, uplink, document)
            if address:
                result[_entry(listener)] = address
                found.append(Use(alone(address), listener.title, listener.network, _entry(listener)))
    return result


def _kept(listener: Listener, uplink: Uplink, document: Document) -> Address | None:
    former = document.former_listener(listener)
    picked = listener.picked or (former.picked if former else None)
    return picked if picked and uplink.sides[picked.version].routed(alone(picked)) else None


def _free(side: UplinkSide, found: list[Use], nat_subnets: list[Prefix], document: Document) -> Iterator[Address]:
    """Yield the free addresses of an uplink's routes. The caller adds each to C(found), because a later route may contain it too."""
    hosts = [alone(each) for route in side.routes for each in document.hosts.within(route)]
    for route in side.routes:
        yield from _free_in(route, [*(use.prefix for use in found), *hosts, *nat_subnets, *_given_out(side)])


def _given_out(side: UplinkSide) -> Iterator[Prefix]:
    """What is given out on the uplink itself."""
    if side.gateway:
        subnet = side.gateway.network
        yield from (alone(each) for each in (subnet.network_address, subnet.broadcast_address) if not is_host(each, subnet))
    for each in (*side.ranges, *side.leased):
        yield from ipaddress.summarize_address_range(each.first, each.last)


def _free_in(route: Prefix, taken: Iterable[Prefix]) -> Iterator[Address]:
    """Yield the host addresses of a prefix that lie in nothing that is taken, in ascending order."""
    last = last_usable(route) or route.broadcast_address
    candidate, stop = int(route.network_address) + (0 if last == route.broadcast_address else 1), int(last) + 1
    spans = sorted((int(each.network_address), int(each.broadcast_address)) for each in taken if each.version == route.version)
    for start, end in (*spans, (stop, stop)):
        yield from map(type(last), range(candidate, min(start, stop)))
        candidate = max(candidate, end + 1)
