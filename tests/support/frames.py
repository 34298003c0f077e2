# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Build and parse Ethernet frames that carry an empty TCP segment, a UDP datagram or an ICMP echo message."""

from __future__ import annotations

import struct
from ipaddress import ip_address
from typing import NamedTuple

SYN, RST, ACK = 0x02, 0x04, 0x10
IPV4, IPV6 = b"\x08\x00", b"\x86\xdd"
TCP, UDP, ICMP4, ICMP6 = 6, 17, 1, 58
# The types of echo request and echo reply.
ECHO = {ICMP4: (8, 0), ICMP6: (128, 129)}
# Marks the UDP and ICMP payloads of this module.
MAGIC = b"test"


class Segment(NamedTuple):
    """The header fields of a frame. UDP and ICMP carry the TCP fields as their payload, so that tests identify all packets in the same way."""

    source_mac: str
    destination_mac: str
    source: str
    destination: str
    source_port: int
    port: int
    sequence: int = 0
    acknowledged: int = 0
    flags: int = SYN
    protocol: str = "tcp"

    def accepted(self) -> Segment:
        """Return the SYN-ACK, datagram or echo reply that answers this request."""
        return Segment(
            self.destination_mac,
            self.source_mac,
            self.destination,
            self.source,
            self.port,
            self.source_port,
            1,
            self.sequence + 1,
            SYN | ACK,
            self.protocol,
        )

    def frame(self) -> bytes:
        """Return the frame with valid checksums, which connection tracking requires."""
        ethernet = bytes.fromhex((self.destination_mac + self.source_mac).replace(":", ""))
        addresses = ip_address(self.source).packed + ip_address(self.destination).packed
        number = {"tcp": TCP, "udp": UDP, "icmp": ICMP6 if ":" in self.source else ICMP4}[self.protocol]
        before, after = self._around_checksum(number)
        length = len(before) + 2 + len(after)
        pseudo_header = b"" if number == ICMP4 else addresses + struct.pack("!HH", number, length)
        checksum = _checksum(pseudo_header + before + after)
        payload = before + (b"\xff\xff" if number == UDP and not any(checksum) else checksum) + after
        if ":" in self.source:
            return ethernet + IPV6 + struct.pack("!IHBB", 6 << 28, length, number, 64) + addresses + payload
        header = struct.pack("!BBHIBB", 0x45, 0, 20 + length, 0, 64, number)
        return ethernet + IPV4 + header + _checksum(header + addresses) + addresses + payload

    def _around_checksum(self, number: int) -> tuple[bytes, bytes]:
        tcp = struct.pack("!HHIIBBH", self.source_port, self.port, self.sequence, self.acknowledged, 0x50, self.flags, 8192)
        if number == TCP:
            return tcp, bytes(2)
        if number == UDP:
            return struct.pack("!HHH", self.source_port, self.port, 8 + len(MAGIC + tcp)), MAGIC + tcp
        is_reply = bool(self.flags & ACK)
        return bytes([ECHO[number][is_reply], 0]), struct.pack("!HH", self.port if is_reply else self.source_port, 1) + MAGIC + tcp


def parse(frame: bytes) -> Segment | None:
    """Return the segment in a frame, or None if the frame is neither TCP nor built by this module."""
    if frame[12:14] == IPV4:
        number, source, destination, payload = frame[23], frame[26:30], frame[30:34], frame[34:]
    elif frame[12:14] == IPV6:
        number, source, destination, payload = frame[20], frame[22:38], frame[38:54], frame[54:]
    else:
        return None
    if number != TCP and payload[8:12] != MAGIC:
        return None
    protocol, fields = {TCP: ("tcp", payload), UDP: ("udp", payload[:4] + payload[16:])}.get(number, ("icmp", payload[12:]))
    segment = Segment(
        frame[6:12].hex(":"),
        frame[:6].hex(":"),
        str(ip_address(source)),
        str(ip_address(destination)),
        *struct.unpack_from("!HHIIxB", fields),
    )
    return segment._replace(protocol=protocol)


def _checksum(data: bytes) -> bytes:
    return struct.pack("!H", -int.from_bytes(data, "big") % 0xFFFF)
