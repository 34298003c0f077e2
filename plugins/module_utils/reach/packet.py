# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Build ovn-trace(8) microflows for the first packet of a connection and for its reply. No I/O."""

from __future__ import annotations

import ipaddress
from dataclasses import dataclass

from ..network.base.addresses import Address
from .places import Spot
from .trace import Question
from .wiring import Door, Port, Wiring

ICMP = "icmp"
PROTOCOLS = ("tcp", "udp", "sctp", ICMP)
# The source port of traced connections: an ephemeral port that no service uses.
CLIENT_PORT = 49152
# A locally administered MAC address that represents an external host.
STRANGER = "02:00:00:00:00:01"
# The ICMP types of echo request and echo reply, by IP version.
ECHO = {4: (8, 0), 6: (128, 129)}


class NoWay(Exception):
    """The packet cannot be sent at all. The message gives the reason."""


@dataclass(frozen=True)
class Service:
    """A protocol and, unless it is ICMP, a destination port."""

    protocol: str
    port: int | None = None

    def __str__(self) -> str:
        return f"{self.protocol} port {self.port}" if self.port else self.protocol

    def words(self, version: int, *, is_answer: bool) -> str:
        """Return the layer 4 part of a microflow."""
        if self.protocol == ICMP:
            return f"icmp{version}.type == {ECHO[version][is_answer]} && icmp{version}.code == 0"
        source, target = (self.port, CLIENT_PORT) if is_answer else (CLIENT_PORT, self.port)
        return f"{self.protocol} && {self.protocol}.src == {source} && {self.protocol}.dst == {target}"


def packet(sender: Spot, receiver: Spot, service: Service, wiring: Wiring, *, is_answer: bool = False, door: Door | None = None) -> str:
    """Return the microflow of a first packet or reply. C(door) selects the gateway for an outside sender. Raises NoWay."""
    if not (sender.port or door) and (transit := wiring.transit_between(sender.address, receiver.address)):
        return _words(transit.port.name, transit.port.mac, transit.beside.mac, sender, receiver, service, is_answer)
    inport, mac, hop = _from_port(sender.port, sender, receiver, wiring) if sender.port else _from_outside(receiver, wiring, door)
    return _words(inport, mac, hop, sender, receiver, service, is_answer)


def handed_on(question: Question, sender: Spot, receiver: Address, service: Service, wiring: Wiring, *, is_answer: bool) -> str | None:
    """Return the microflow that leaves the router after ARP or ND resolution, or None if no NIC would reply."""
    entrance, router = wiring.entrances.get(question.port, (None, None))
    hop = ipaddress.ip_address(question.so_far.next_hop or receiver)
    nic = entrance and next((each for each in wiring.holders.get(receiver if hop.is_unspecified else hop, ()) if each.switch == entrance.switch), None)
    return _words(entrance.name, router.mac, nic.mac, sender, Spot(receiver), service, is_answer) if entrance and router and nic else None


def _words(inport: str, mac: str | None, hop: str | None, sender: Spot, receiver: Spot, service: Service, is_answer: bool) -> str:
    version = receiver.address.version
    return (
        f'inport == "{inport}" && eth.src == {mac} && eth.dst == {hop} && ip{version}.src == {sender.address} && '
        f"ip{version}.dst == {receiver.address} && ip.ttl == 64 && {service.words(version, is_answer=is_answer)}"
    )


def _from_port(port: Port, sender: Spot, receiver: Spot, wiring: Wiring) -> tuple[str, str | None, str]:
    hop = wiring.next_hop(port, sender.address, receiver.address)
    if hop is None and not wiring.localnet(port):
        raise NoWay(f"{receiver} is not in network {port.network}, which has no router")
    return port.name, port.mac, hop or STRANGER


def _from_outside(target: Spot, wiring: Wiring, door: Door | None) -> tuple[str, str, str | None]:
    if target.port and target.address in target.port.addresses and (localnet := wiring.localnet(target.port)):
        return localnet.name, STRANGER, target.port.mac
    door = door or next(iter(wiring.doors_to(target.address)), None)
    if door is None:
        raise NoWay(f"no router exposes {target.address} on an uplink")
    return door.port.name, STRANGER, door.beside.mac
