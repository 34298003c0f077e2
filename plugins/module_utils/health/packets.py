# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Build and parse the frames of the router probe. No I/O."""

from __future__ import annotations

import struct
from ipaddress import ip_address
from typing import NamedTuple

IPV4, IPV6, ARP = 0x0800, 0x86DD, 0x0806
ICMP4, TCP, ICMP6 = 1, 6, 58
# The types of echo request and echo reply.
ECHO = {ICMP4: (8, 0), ICMP6: (128, 129)}
SOLICITATION, ADVERTISEMENT = 135, 136
SYN, ACK = 0x02, 0x10
DISCARD_PORT = 9
# The EtherType and the ARP header, up to the operation.
ARP_REQUEST, ARP_REPLY = (struct.pack("!3H2BH", ARP, 1, IPV4, 6, 4, operation) for operation in (1, 2))
Match = dict[str, int]


class Request(NamedTuple):
    """An echo request or, with a source port, a TCP SYN. The reply repeats the 32-bit `number`, and NAT preserves its lower half."""

    source: str
    target: str
    number: int
    port: int = 0

    @property
    def protocol(self) -> int:
        return TCP if self.port else ICMP6 if ":" in self.target else ICMP4

    def frame(self, source_mac: int, target_mac: int) -> bytes:
        if self.port:
            parts = struct.pack("!HHIIBBH", self.port, DISCARD_PORT, self.number, 0, 0x50, SYN, 1024), bytes(2)
        else:
            parts = bytes([ECHO[self.protocol][0], 0]), struct.pack("!I", self.number) + b"overlay.ovn status"
        return _mac(target_mac) + _mac(source_mac) + _ip_packet(self.source, self.target, self.protocol, *parts)

    def match(self, reply: bool, translated: bool = False) -> Match:
        """Return the OpenFlow fields of the request or its reply. `translated` omits those that NAT can change."""
        near, far = ("dst", "src") if reply else ("src", "dst")
        ether_type, ip, icmp = (IPV6, "ipv6", "icmpv6") if ":" in self.target else (IPV4, "ip", "icmp")
        service = {f"tcp_{far}": DISCARD_PORT} if self.port else {f"{icmp}_type": ECHO[self.protocol][reply]}
        sender = {f"{ip}_{near}": int(ip_address(self.source)), **({f"tcp_{near}": self.port} if self.port else {})}
        return {"eth_type": ether_type, "ip_proto": self.protocol, f"{ip}_{far}": int(ip_address(self.target)), **service, **({} if translated else sender)}


def request_index(frame: bytes) -> int | None:
    """Return the lower half of the number in a Request or its reply, or None for other traffic."""
    protocol, payload = (frame[20], frame[54:]) if frame[12:14] == IPV6.to_bytes(2, "big") else (frame[23], frame[34:])
    if protocol == TCP and len(payload) >= 20:
        sequence, acknowledged, flags = struct.unpack_from("!4xIIxB", payload)
        return int(acknowledged - 1 if flags & ACK else sequence) & 0xFFFF
    return int.from_bytes(payload[6:8], "big") if payload[8:].startswith(b"overlay.ovn") else None


def source_address(frame: bytes) -> str:
    return str(ip_address(frame[22:38] if frame[12:14] == IPV6.to_bytes(2, "big") else frame[26:30]))


def solicitation(mac: int, target: str, source: str = "") -> bytes:
    """Return an ARP request or a neighbor solicitation. Without a source address, it changes no existing neighbor entry."""
    sender, wanted = _mac(mac), ip_address(target).packed
    if ":" not in target:
        return (b"\xff" * 6 + sender + ARP_REQUEST + sender + ip_address(source or 0).packed + bytes(6) + wanted).ljust(60, b"\0")
    group = ip_address("ff02::1:ff00:0") + int.from_bytes(wanted[-3:], "big")
    return b"\x33\x33" + group.packed[-4:] + sender + _ip_packet(
        source or str(ip_address("fe80::") + mac), str(group), ICMP6, bytes([SOLICITATION, 0]), bytes(4) + wanted + b"\x01\x01" + sender)


def advertised(frame: bytes) -> tuple[str, str] | None:
    """Return the IP and MAC address in an ARP reply or a neighbor advertisement."""
    if frame[12:22] == ARP_REPLY and len(frame) >= 42:
        return str(ip_address(frame[28:32])), frame[22:28].hex(":")
    if len(frame) >= 78 and (frame[20], frame[54]) == (ICMP6, ADVERTISEMENT):
        return str(ip_address(frame[62:78])), (frame[80:86] if frame[78:80] == b"\x02\x01" else frame[6:12]).hex(":")
    return None


def _mac(number: int) -> bytes:
    return number.to_bytes(6, "big")


def _ip_packet(source: str, target: str, protocol: int, before: bytes, after: bytes) -> bytes:
    """Return the EtherType and an IP packet whose payload has its checksum between `before` and `after`."""
    addresses, length = ip_address(source).packed + ip_address(target).packed, len(before) + 2 + len(after)
    pseudo_header = b"" if protocol == ICMP4 else addresses + struct.pack("!HH", protocol, length)
    payload = before + _checksum(pseudo_header + before + after) + after
    if ":" in target:
        return struct.pack("!HIHBB", IPV6, 6 << 28, length, protocol, 255) + addresses + payload
    header = struct.pack("!BBHIBB", 0x45, 0, 20 + length, 0, 64, protocol)
    return struct.pack("!H", IPV4) + header + _checksum(header + addresses) + addresses + payload


def _checksum(data: bytes) -> bytes:
    return struct.pack("!H", -int.from_bytes(data, "big") % 0xFFFF)
