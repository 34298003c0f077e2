# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""List the packets with which a sender could bypass a rule, by choosing other addresses, another source port or another next hop. No I/O."""

from __future__ import annotations

import ipaddress
import json
import re
from collections.abc import Iterator
from dataclasses import replace
from functools import lru_cache
from itertools import product

from ..network.base.addresses import Address
from .endpoints import ANYWHERE, Spot
from .packet import CLIENT_PORT, HIGHEST_PORT, ICMP, Service
from .paths import Path, mentioned_addresses, other_addresses
from .topology import Port, Topology

BROADCAST_MAC = "ff:ff:ff:ff:ff:ff"
# The limited broadcast address, the all-hosts groups, and a group with a wider scope for each family.
GROUPS = [ipaddress.ip_address(each) for each in ("255.255.255.255", "224.0.0.1", "239.255.255.250", "ff02::1", "ff05::c")]
MAX_SPOOFED = 16
# With CVE-2025-0650, UDP from this port skips the to-lport ACLs of a switch that has DNS records.
DNS_PORT = 53
PORT_RANGE = re.compile(r"(\d+)(?:-(\d+))?")


def bypasses(source: Spot, target: Spot, service: Service, indirect: list[Path], topology: Topology) -> Iterator[Path]:
    """Yield the bypasses of a connection and its C(indirect) paths. A NIC uses only addresses that port security would permit."""
    usual = [Path("", target.address, service), *indirect]
    unusual = list(_by_address(source, target, usual, topology))
    yield from unusual
    acls = {acl for end in (source, target) if end.port for acl in end.port.acls}
    ports = {port for acl in acls for port in _source_ports(topology.intents[f"ACL {acl}"], service.protocol)}
    sampled = ports | {DNS_PORT} if service.protocol == "udp" else ports
    for port, path in product(sorted(sampled), (*usual, *unusual)):
        yield replace(
            path,
            label=" and ".join(filter(None, [path.label, f"source port {port}"])),
            service=replace(path.service, client_port=port),
            source=path.source or source.address,
            is_advisory=port not in ports,
        )


@lru_cache
def _source_ports(intent: str, protocol: str) -> set[int]:
    """Return the ends of the source port ranges that an ACL allows, and the ports next to a range that blocks the usual source port."""
    acl, found = json.loads(intent), set()
    for rule in (*acl.get("ingress", ()), *acl.get("egress", ())):
        for first, last in PORT_RANGE.findall(str(rule.get("source_port"))) if rule.get("protocol") == protocol else ():
            low, high = int(first), int(last or first)
            if rule["action"].startswith("allow"):
                found |= {low, high}
            elif low <= CLIENT_PORT <= high:
                found |= {low - 1, high + 1}
    return {port for port in found if 0 < port <= HIGHEST_PORT}


def _by_address(source: Spot, target: Spot, usual: list[Path], topology: Topology) -> Iterator[Path]:
    sender, receiver = source.port, target.port
    if not sender:
        yield from _from_uplink(source.address, usual, topology)
        if receiver and receiver.provider and source.address not in ANYWHERE.values():
            paths = _on_link(source, receiver, usual, topology)
            yield from (replace(path, source=source.address) for path in paths if path.address.version == source.address.version)
        return
    if sender.provider:
        yield from _from_uplink(source.address, usual, topology)
    sources = [source.address, *other_addresses(source, [sender, receiver], topology)]
    # The IPv6 connection covers the link-local addresses, if the two NICs have one.
    is_dual_stack = receiver and all(any(each.version == 6 for each in port.addresses) for port in (sender, receiver))
    if sender.link_local and (source.address.version == 6 or not is_dual_stack):
        sources.append(sender.link_local)
    is_neighbor = receiver and (receiver.switch == sender.switch or sender.shares_uplink(receiver))
    unusual = list(_on_link(source, receiver, usual, topology)) if receiver and is_neighbor else []
    if not receiver:
        unusual += [
            replace(usual[0], label=f"MAC address {port.mac}", hop=port.mac)
            for port in topology.routed_ports(target.address)
            if port.switch == sender.switch
        ]
    for address, path in (*product(sources, unusual), *product(sources[1:], usual)):
        if address.version == path.address.version:
            label = path.label if address == source.address else " with ".join(filter(None, [path.label, f"source address {address}"]))
            yield replace(path, label=label, source=address)


def spoofed(source: Spot, target: Spot, service: Service, topology: Topology) -> list[Path]:
    """Return paths from addresses that the sender does not own: a foreign one, an unused one, its neighbors' and those in the ACLs."""
    sender = source.port
    if not sender or not (sender.acls or (target.port and target.port.acls)):
        return []
    neighbors = {port.acls: port for port in topology.members[sender.switch] if port.instance and port not in (sender, target.port)}
    candidates = [
        *(
            each.network[-2]
            for router in topology.gateways.get(sender.switch, ())
            for each in router.interfaces
            if each.network.num_addresses > 2
        ),
        ANYWHERE[source.address.version] + 1,
        *(address for port in neighbors.values() for address in port.addresses),
        *mentioned_addresses([sender, target.port], topology),
    ]
    addresses = [
        each
        for each in dict.fromkeys(candidates)
        if each.version == source.address.version and each not in (source.address, target.address) and _can_forge(sender, each)
    ]
    routers = topology.gateways.get(sender.switch, []) if target.port and target.port.switch == sender.switch else []
    paths = [Path(f"source address {address}", target.address, service, source=address) for address in addresses[:MAX_SPOOFED]]
    return [*paths, *(replace(path, label=f"the router with {path.label}", hop=router.mac) for path in paths for router in routers)]


def _can_forge(sender: Port, address: Address) -> bool:
    """Return whether port security permits an address that the sender does not declare. By default, that is a random IPv6 address."""
    return not sender.is_strict(address.version) and sender.permits(address)


def _from_uplink(source: Address, usual: list[Path], topology: Topology) -> Iterator[Path]:
    """A host on the uplink can use a router as its next hop for internal addresses, even if they are behind SNAT or in a peer network."""
    for door, path in product([door for door in topology.doors if door.beside.is_on_link(source)], usual):
        if door.leads_to(path.address) and door not in topology.doors_to(path.address):
            yield replace(path, label=f"a route to {path.address} via router {door.router.name}", hop=door, source=source)


def _on_link(source: Spot, receiver: Port, usual: list[Path], topology: Topology) -> Iterator[Path]:
    """Yield the additional paths to a NIC in the sender's network."""
    service, routers = usual[0].service, topology.gateways.get(receiver.switch, [])
    unicast = [path for path in usual if not (path.is_translated or path.hop)]
    if receiver.link_local:
        unicast.append(Path(f"link-local address {receiver.link_local}", receiver.link_local, service))
        yield unicast[-1]
    hops = {receiver.mac or "": f"MAC address {receiver.mac}", **{router.mac: "the router" for router in routers}}
    for path, hop in product(unicast, hops):
        if hop != topology.next_hop(receiver, source.address, path.address, receiver):
            yield replace(path, label=" via ".join(filter(None, [path.label, hops[hop]])), hop=hop)
    if service.protocol in ("udp", ICMP):
        subnets = [each.network for router in routers for each in router.interfaces if each.version == 4 and each.network.num_addresses > 2]
        mentioned = [each for each in mentioned_addresses([source.port, receiver], topology) if each.is_multicast]
        for address in dict.fromkeys([*GROUPS, *(each.broadcast_address for each in subnets), *mentioned]):
            label = f"{'multicast' if address.is_multicast else 'broadcast'} address {address}"
            yield Path(label, address, service, hop=_group_mac(address))


def _group_mac(address: Address) -> str:
    """Return the MAC address of a broadcast or multicast address (RFC 1112, RFC 2464)."""
    if not address.is_multicast:
        return BROADCAST_MAC
    number = 0x01005E000000 | int(address) & 0x7FFFFF if address.version == 4 else 0x333300000000 | int(address) & 0xFFFFFFFF
    return number.to_bytes(6, "big").hex(":")
