# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Build ovn-trace(8) microflows for the first packet of a connection and for its reply. No I/O."""

from __future__ import annotations

import ipaddress
import json
from dataclasses import dataclass

from ..network.base.addresses import Address
from .endpoints import Spot
from .topology import Door, Port, Topology
from .trace import Solicitation

ICMP = "icmp"
PROTOCOLS = ("tcp", "udp", "sctp", ICMP)
# The source port of traced connections: an ephemeral port that no service uses.
CLIENT_PORT = 49152
HIGHEST_PORT = 65535
# A locally administered MAC address that represents an external host.
EXTERNAL_MAC = "02:00:00:00:00:01"
# The ICMP types of echo request and echo reply, by IP version.
ECHO = {4: (8, 0), 6: (128, 129)}
# With this register, OVN passes a reply through the ACLs after load balancing (ovn-northd(8), "from-lport ACLs after LB").
SKIPS_SENDER_RULES = "reg0[17] == 1"


class Unsendable(Exception):
    """The packet cannot be sent at all. The message gives the reason."""


@dataclass(frozen=True)
class Service:
    """A protocol and, unless it is ICMP, a destination port."""

    protocol: str
    port: int | None = None
    client_port: int = CLIENT_PORT

    def __str__(self) -> str:
        return f"{self.protocol} port {self.port}" if self.port else self.protocol

    def words(self, version: int, *, is_answer: bool) -> str:
        """Return the layer 4 part of a microflow."""
        if self.protocol == ICMP:
            return f"icmp{version}.type == {ECHO[version][is_answer]} && icmp{version}.code == 0"
        source, target = (self.port, self.client_port) if is_answer else (self.client_port, self.port)
        return f"{self.protocol} && {self.protocol}.src == {source} && {self.protocol}.dst == {target}"


@dataclass(frozen=True)
class Packet:
    """A packet as it enters a logical switch. Its string form is the microflow."""

    inport: str
    source_mac: str | None
    target_mac: str | None
    source: Address
    target: Address
    service: Service
    is_answer: bool = False
    # A load balancer sends the packet back to its sender, with the listen address as the source.
    is_hairpin: bool = False
    # The sender's port knows the packet as a reply. That decides only the sender's rules.
    is_known_to_sender: bool = False

    @property
    def is_flooded(self) -> bool:
        return _is_group(self.target_mac)

    def __str__(self) -> str:
        version = self.target.version
        return (
            f"inport == {json.dumps(self.inport, ensure_ascii=False)} && "
            f"eth.src == {self.source_mac} && eth.dst == {self.target_mac} && ip{version}.src == {self.source} && "
            f"ip{version}.dst == {self.target} && ip.ttl == 64 && {self.service.words(version, is_answer=self.is_answer)}"
            f"{' && flags.loopback == 1' if self.is_hairpin else ''}"
            f"{f' && {SKIPS_SENDER_RULES}' if self.is_hairpin or self.is_known_to_sender else ''}"
        )


def packet(
    sender: Spot, receiver: Spot, service: Service, topology: Topology, *, is_answer: bool = False, hop: Door | str | None = None
) -> Packet:
    """Return a first packet or reply. C(hop) selects the gateway for an outside sender, or the destination MAC address for a NIC. Raises Unsendable."""
    door, mac = (hop, None) if isinstance(hop, Door) else (None, hop)
    if not (sender.port or door) and (transit := topology.transit_between(sender.address, receiver.address)):
        return Packet(transit.port.name, transit.port.mac, transit.beside.mac, sender.address, receiver.address, service, is_answer)
    inport, source_mac, target_mac = (
        _from_port(sender.port, sender, receiver, topology, mac) if sender.port else _from_outside(receiver, topology, door, mac)
    )
    return Packet(inport, source_mac, target_mac, sender.address, receiver.address, service, is_answer)


def resolved_packets(
    solicitation: Solicitation, sender: Spot, receiver: Spot, service: Service, topology: Topology, *, is_answer: bool
) -> list[Packet]:
    """Return the packet that leaves the router after ARP or ND resolution, for each NIC that may reply."""
    if solicitation.port not in topology.entrances:
        return []
    entrance, router = topology.entrances[solicitation.port]
    hop = ipaddress.ip_address(solicitation.so_far.next_hop or receiver.address)
    hop = receiver.address if hop.is_unspecified else hop
    owner = receiver.port
    nics = [owner] if owner and hop in topology.unlisted(owner) else [*topology.holders.get(hop, ()), *topology.sharers.get(hop, ())]
    return [
        Packet(entrance.name, router.mac, nic.mac, sender.address, receiver.address, service, is_answer)
        for nic in nics
        if nic.switch == entrance.switch
    ]


def _is_group(mac: str | None) -> bool:
    return bool(mac and int(mac[:2], 16) & 1)


def _from_port(port: Port, sender: Spot, receiver: Spot, topology: Topology, mac: str | None) -> tuple[str, str | None, str]:
    hop = mac or topology.next_hop(port, sender.address, receiver.address, receiver.port)
    if hop is None and not topology.localnet(port):
        raise Unsendable(f"{receiver} is not in network {port.network}, which has no router")
    return port.name, port.mac, hop or EXTERNAL_MAC


def _from_outside(target: Spot, topology: Topology, door: Door | None, mac: str | None) -> tuple[str, str, str | None]:
    if target.port and target.port.provider and (localnet := topology.localnet(target.port)):
        return localnet.name, EXTERNAL_MAC, mac if _is_group(mac) else target.port.mac
    if target.port and target.address in target.port.addresses and (localnet := topology.localnet(target.port)):
        return localnet.name, EXTERNAL_MAC, target.port.mac
    door = door or next(iter(topology.doors_to(target.address)), None)
    if door is None:
        raise Unsendable(f"no router exposes {target.address} on an uplink")
    return door.port.name, EXTERNAL_MAC, door.beside.mac
