# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Send single UDP datagrams with arbitrary headers through a Fabric, and compare their delivery with what a test expects."""

from __future__ import annotations

from ipaddress import IPv6Address
from typing import Any, NamedTuple

from .fabric import Fabric
from .frames import SYN, Segment
from .tenants import syn

BROADCAST = {"destination": "255.255.255.255", "destination_mac": "ff:ff:ff:ff:ff:ff"}


class Probe(NamedTuple):
    """A datagram between two instances, and whether it must arrive."""

    sender: str
    receiver: str
    segment: Segment
    is_delivered: bool


def link_local(nic: dict[str, Any]) -> str:
    """Return the EUI-64 link-local address of a NIC."""
    mac = bytes.fromhex(nic["hwaddr"].replace(":", ""))
    return str(IPv6Address(b"\xfe\x80" + bytes(6) + bytes([mac[0] ^ 2]) + mac[1:3] + b"\xff\xfe" + mac[3:]))


def probe(sender: dict[str, Any], receiver: dict[str, Any], is_delivered: bool, **fields: Any) -> Probe:
    """Return a probe between the IPv4 addresses of two NICs, with some header fields replaced."""
    return Probe(sender["instance"], receiver["instance"], syn(sender, receiver, 4, 9)._replace(protocol="udp", **fields), is_delivered)


def misdelivered(fabric: Fabric, probes: list[Probe]) -> list[Probe]:
    """Send the probes and return those with the wrong outcome."""
    sent = {fabric.connect(each.sender, each.segment): each for each in probes}

    def wrong() -> list[Probe]:
        return [each for number, each in sent.items() if (each.receiver in dict(fabric.seen(number, SYN))) != each.is_delivered]

    fabric.wait(lambda: not wrong())
    fabric.wait(wrong, 0.2)  # a packet that should have been dropped may still be under way
    return wrong()


def as_reply(fabric: Fabric, forged: Probe, next_hop: str) -> Probe:
    """Let the sender open a connection of which the forged datagram is the reply, and return that datagram."""
    request = forged.segment.accepted()._replace(source_mac=forged.segment.source_mac, destination_mac=next_hop)
    # misdelivered() gives the datagram the next source port.
    fabric.send(forged.sender, request._replace(port=fabric.connect(forged.sender, forged.segment) + 1))
    return forged
