# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Build and parse the frames of the router and service probes. No I/O."""

from __future__ import annotations

import struct
from contextlib import suppress
from ipaddress import ip_address
from typing import NamedTuple

IPV4, IPV6, ARP = 0x0800, 0x86DD, 0x0806
ICMP4, TCP, UDP, FRAGMENT, ICMP6 = 1, 6, 17, 44, 58
# The types of echo request and echo reply.
ECHO = {ICMP4: (8, 0), ICMP6: (128, 129)}
SOLICITATION, ADVERTISEMENT = 135, 136
SYN, ACK = 0x02, 0x10
DISCARD_PORT, DNS_PORT = 9, 53
# The ports of client and server.
DHCP4, DHCP6 = (68, 67), (546, 547)
# OVN's DHCP reply keeps the TTL of the request. An unusual one tells the replies to a probe from those that the instance waits for.
DHCP_TTL = 199
PAYLOAD, DONT_FRAGMENT = b"overlay.ovn status", 0x4000
# The EtherType and the ARP header, up to the operation.
ARP_REQUEST, ARP_REPLY = (struct.pack("!3H2BH", ARP, 1, IPV4, 6, 4, operation) for operation in (1, 2))
# The senders of inbound test connections. No client has the IPv4 dummy address (RFC 7600) or a discard-only address (RFC 6666).
CLIENTS = {4: "192.0.0.8", 6: "100::8"}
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
            parts = bytes([ECHO[self.protocol][0], 0]), struct.pack("!I", self.number) + PAYLOAD
        return _mac(target_mac) + _mac(source_mac) + _ip_packet(self.source, self.target, self.protocol, *parts)

    def match(self, reply: bool, translated: bool = False) -> Match:
        """Return the OpenFlow fields of the request or its reply. `translated` omits those that NAT can change."""
        near, far = ("dst", "src") if reply else ("src", "dst")
        ether_type, ip, icmp = (IPV6, "ipv6", "icmpv6") if ":" in self.target else (IPV4, "ip", "icmp")
        service = {f"tcp_{far}": DISCARD_PORT} if self.port else {f"{icmp}_type": ECHO[self.protocol][reply]}
        sender = {f"{ip}_{near}": int(ip_address(self.source)), **({f"tcp_{near}": self.port} if self.port else {})}
        return {
            "eth_type": ether_type,
            "ip_proto": self.protocol,
            f"{ip}_{far}": int(ip_address(self.target)),
            **service,
            **({} if translated else sender),
        }


class Endpoints(NamedTuple):
    """The addresses of a request. Each method returns a frame, whose reply repeats `number`."""

    source_mac: int
    target_mac: int
    source: str
    target: str

    def echo(self, number: int, size: int) -> bytes:
        """Return an echo request whose IP packet has `size` bytes and may not be fragmented."""
        protocol, header = (ICMP6, 44) if ":" in self.target else (ICMP4, 24)
        body = (struct.pack("!HH", number, number) + b"size test of overlay.ovn").ljust(size - header, b"\0")
        return self._ethernet() + _ip_packet(self.source, self.target, protocol, bytes([ECHO[protocol][0], 0]), body, flags=DONT_FRAGMENT)

    def query(self, number: int, name: str, recursive: bool = True, port: int = DNS_PORT) -> bytes:
        """Return a DNS query from port `number` for an address of the sender's family. It has no EDNS record, which OVN 23.03 would not answer."""
        labels = b"".join(bytes([len(label)]) + label for label in f"{name}.".encode().split(b"."))
        return self._udp(
            (number, port),
            struct.pack("!HBxH6x", number, recursive, 1) + labels + struct.pack("!HH", 28 if ":" in self.source else 1, 1),
        )

    def connect(self, number: int, protocol: str, port: int) -> bytes:
        """Return the first packet of a connection from port `number`. A datagram is a DNS query, because OVN parses those for port 53."""
        if protocol == "udp":
            return self.query(number, "overlay-ovn.invalid", False, port)
        header = struct.pack("!HHIIBBH", number, port, number, 0, 0x50, SYN, 1024)
        return self._ethernet() + _ip_packet(self.source, self.target, TCP, header, bytes(2))

    def dhcp(self, number: int) -> bytes:
        """Return a DHCPDISCOVER or an Information-request, which change no lease. The first is no broadcast frame, so no other server gets it."""
        client = _mac(self.source_mac)
        if ":" in self.source:
            link_local = ip_address("fe80::") + (int.from_bytes(client[:3] + b"\xff\xfe" + client[3:], "big") ^ 1 << 57)
            message = struct.pack("!BxH4H6s", 11, number, 1, 10, 3, 1, client)
            return Endpoints(self.source_mac, 0x333300010002, str(link_local), "ff02::1:2")._udp(DHCP6, message, DHCP_TTL)
        message = struct.pack("!3BxI20x6s202x", 1, 1, 6, number, client) + bytes([99, 130, 83, 99, 53, 1, 1, 255])
        return self._replace(source="0.0.0.0", target="255.255.255.255")._udp(DHCP4, message.ljust(300, b"\0"), DHCP_TTL)

    def _udp(self, ports: tuple[int, int], data: bytes, ttl: int = 64) -> bytes:
        return self._ethernet() + _ip_packet(self.source, self.target, UDP, struct.pack("!3H", *ports, 8 + len(data)), data, ttl=ttl)

    def _ethernet(self) -> bytes:
        return _mac(self.target_mac) + _mac(self.source_mac)


class Reply(NamedTuple):
    """The reply to a request of Endpoints. `mtu` is set for "packet too big", and `rcode` and `records` for DNS."""

    number: int
    mtu: int | None = None
    rcode: int = 0
    records: int = 0
    # The address and port to which a captured test connection was going.
    destination: tuple[str, int] | None = None


def parse_reply(frame: bytes) -> Reply | None:
    """Return None for other traffic, which may be malformed."""
    with suppress(struct.error, IndexError, ValueError):
        protocol, data = _transport(frame[14:])
        if protocol in (TCP, UDP) and (source := source_address(frame)) in CLIENTS.values():
            number, port = struct.unpack_from("!HH", data)
            return Reply(number, destination=(str(ip_address(frame[38:54] if ":" in source else frame[30:34])), port))
        if protocol == UDP:
            (port,) = struct.unpack_from("!H", data)
            if port == DNS_PORT:
                number, flags, records = struct.unpack_from("!8xHH2xH", data)
                return Reply(number, rcode=flags & 0xF, records=records)
            return Reply(struct.unpack_from("!14xH" if port == DHCP4[1] else "!10xH", data)[0])
        too_big = (protocol, *data[:2]) in ((ICMP4, 3, 4), (ICMP6, 2, 0))
        if too_big or protocol in ECHO and data[0] == ECHO[protocol][1]:
            identifier, number = struct.unpack_from("!4xHH", _transport(data[8:])[1] if too_big else data)
            if identifier == number:
                return Reply(number, int.from_bytes(data[6:8], "big") if too_big else None)
    return None


def _transport(packet: bytes) -> tuple[int, bytes]:
    """Return the protocol and payload of an IP packet or its first fragment."""
    if packet[0] >> 4 == 4:
        return packet[9], packet[4 * (packet[0] & 0xF) :]
    return (packet[40], packet[48:]) if packet[6] == FRAGMENT else (packet[6], packet[40:])


def mac_number(text: str) -> int:
    return int(text.replace(":", ""), 16)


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
    return (
        b"\x33\x33"
        + group.packed[-4:]
        + sender
        + _ip_packet(
            source or str(ip_address("fe80::") + mac), str(group), ICMP6, bytes([SOLICITATION, 0]), bytes(4) + wanted + b"\x01\x01" + sender
        )
    )


def advertised(frame: bytes) -> tuple[str, str] | None:
    """Return the IP and MAC address in an ARP reply or a neighbor advertisement."""
    if frame[12:22] == ARP_REPLY and len(frame) >= 42:
        return str(ip_address(frame[28:32])), frame[22:28].hex(":")
    if len(frame) >= 78 and (frame[20], frame[54]) == (ICMP6, ADVERTISEMENT):
        return str(ip_address(frame[62:78])), (frame[80:86] if frame[78:80] == b"\x02\x01" else frame[6:12]).hex(":")
    return None


def _mac(number: int) -> bytes:
    return number.to_bytes(6, "big")


def _ip_packet(source: str, target: str, protocol: int, before: bytes, after: bytes, *, ttl: int = 0, flags: int = 0) -> bytes:
    """Return the EtherType and an IP packet whose payload has its checksum between `before` and `after`."""
    addresses, length = ip_address(source).packed + ip_address(target).packed, len(before) + 2 + len(after)
    pseudo_header = b"" if protocol == ICMP4 else addresses + struct.pack("!HH", protocol, length)
    checksum = _checksum(pseudo_header + before + after + bytes(length % 2))
    payload = before + (b"\xff\xff" if protocol == UDP and not any(checksum) else checksum) + after
    if ":" in target:
        return struct.pack("!HIHBB", IPV6, 6 << 28, length, protocol, ttl or 255) + addresses + payload
    header = struct.pack("!BBHIBB", 0x45, 0, 20 + length, flags, ttl or 64, protocol)
    return struct.pack("!H", IPV4) + header + _checksum(header + addresses) + addresses + payload


def _checksum(data: bytes) -> bytes:
    return struct.pack("!H", -int.from_bytes(data, "big") % 0xFFFF)
