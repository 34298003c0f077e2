# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Build and parse Ethernet frames that carry an empty TCP segment."""

from __future__ import annotations

import struct
from ipaddress import ip_address
from typing import NamedTuple

SYN, RST, ACK = 0x02, 0x04, 0x10
IPV4, IPV6, TCP = b"\x08\x00", b"\x86\xdd", 6


class Segment(NamedTuple):
    """The header fields of a frame."""

    source_mac: str
    destination_mac: str
    source: str
    destination: str
    source_port: int
    port: int
    sequence: int = 0
    acknowledged: int = 0
    flags: int = SYN

    def accepted(self) -> Segment:
        """Return the SYN-ACK that answers this SYN."""
        return Segment(self.destination_mac, self.source_mac, self.destination, self.source, self.port, self.source_port, 1, self.sequence + 1, SYN | ACK)

    def frame(self) -> bytes:
        """Return the frame with valid checksums, which connection tracking requires."""
        ethernet = bytes.fromhex((self.destination_mac + self.source_mac).replace(":", ""))
        addresses = ip_address(self.source).packed + ip_address(self.destination).packed
        tcp = struct.pack("!HHIIBBH", self.source_port, self.port, self.sequence, self.acknowledged, 0x50, self.flags, 8192)
        tcp += _checksum(addresses + struct.pack("!HH", TCP, 20) + tcp) + bytes(2)
        if ":" in self.source:
            return ethernet + IPV6 + struct.pack("!IHBB", 6 << 28, 20, TCP, 64) + addresses + tcp
        header = struct.pack("!BBHIBB", 0x45, 0, 40, 0, 64, TCP)
        return ethernet + IPV4 + header + _checksum(header + addresses) + addresses + tcp


def parse(frame: bytes) -> Segment | None:
    """Return the segment in a frame, or None if the frame is not TCP."""
    if frame[12:14] == IPV4 and frame[23] == TCP:
        source, destination, tcp = frame[26:30], frame[30:34], frame[34:]
    elif frame[12:14] == IPV6 and frame[20] == TCP:
        source, destination, tcp = frame[22:38], frame[38:54], frame[54:]
    else:
        return None
    return Segment(frame[6:12].hex(":"), frame[:6].hex(":"), str(ip_address(source)), str(ip_address(destination)), *struct.unpack_from("!HHIIxB", tcp))


def _checksum(data: bytes) -> bytes:
    return struct.pack("!H", -int.from_bytes(data, "big") % 0xFFFF)
