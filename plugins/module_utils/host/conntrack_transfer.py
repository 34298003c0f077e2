# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the TCP and UDP entries of conntrack zones, and create them on another host.

This speaks ctnetlink directly, because pyroute2 needs over 30 s to read and write 20,000 entries once. An entry is kept as its netlink
attributes. The constants are from linux/netlink.h, and from nfnetlink_conntrack.h, nf_conntrack_common.h and nf_conntrack_tcp.h in
linux/netfilter.
"""

from __future__ import annotations

import errno
import os
import socket
import struct
from collections.abc import Container, Iterator, Mapping
from functools import cached_property
from pathlib import Path
from typing import Any

NETLINK_NETFILTER = 12
HEADER = struct.Struct("=IHHII")
ATTRIBUTE = struct.Struct("=HH")

# Message types
NLMSG_ERROR = 2
NLMSG_DONE = 3
CT_NEW = 0x100
CT_GET = 0x101
CT_DELETE = 0x102

# Message flags (NLM_F_*)
F_REQUEST = 0x1
F_ACK = 0x4
F_DUMP = 0x300
F_CREATE_EXCL = 0x600

# The bits of an attribute's type (NLA_*)
F_NESTED = 0x8000
TYPE_MASK = 0x3FFF

# Attributes of an entry (CTA_*)
ORIGINAL = 1
REPLY = 2
STATUS = 3
PROTOINFO = 4
NAT_SRC = 6
TIMEOUT = 7
MARK = 8
NAT_DST = 13
ZONE = 18
LABELS = 22

# Attributes of ORIGINAL and REPLY (CTA_TUPLE_*)
TUPLE_IP = 1
TUPLE_PROTO = 2

# Attributes of TUPLE_IP (CTA_IP_*)
V4_SRC = 1
V4_DST = 2
V6_SRC = 3
V6_DST = 4

# Attributes of TUPLE_PROTO (CTA_PROTO_*)
PROTO_NUM = 1
SRC_PORT = 2
DST_PORT = 3

# Attributes of NAT_SRC and NAT_DST (CTA_NAT_*)
NAT_V4 = 1
NAT_PROTO = 3
NAT_V6 = 4

# Attributes of NAT_PROTO (CTA_PROTONAT_*)
PORT_MIN = 1
PORT_MAX = 2

# Attributes of PROTOINFO (CTA_PROTOINFO_*)
TCP = 1

# Attributes of TCP (CTA_PROTOINFO_TCP_*)
TCP_STATE = 1
TCP_WSCALE_ORIGINAL = 2
TCP_WSCALE_REPLY = 3
TCP_FLAGS_ORIGINAL = 4
TCP_FLAGS_REPLY = 5

# Values of TCP_STATE (TCP_CONNTRACK_*)
ESTABLISHED = b"\3"
FIN_WAIT = b"\4"
CLOSE_WAIT = b"\5"

# Bits of TCP_FLAGS_ORIGINAL and TCP_FLAGS_REPLY (IP_CT_TCP_FLAG_*)
WINDOW_SCALE = 0x1
BE_LIBERAL = 0x8
DATA_UNACKNOWLEDGED = 0x10

# Bits of STATUS (IPS_*)
SEEN_REPLY = 0x2
ASSURED = 0x4
CONFIRMED = 0x8

EXPORTED = (ORIGINAL, REPLY, STATUS, PROTOINFO, TIMEOUT, MARK, LABELS)
OPEN_STATES = (ESTABLISHED, FIN_WAIT, CLOSE_WAIT)
# The flags of a copy, and their mask. BE_LIBERAL accepts sequence numbers that have advanced since the entry was read. Without
# WINDOW_SCALE, the kernel ignores the scales, loses track of a large transfer, and keeps the short timeout for unacknowledged data.
COPY_FLAGS = bytes([WINDOW_SCALE | BE_LIBERAL] * 2)
# The kernel dumps an offloaded connection without a timeout or TCP details. The largest window scale covers any real window.
OFFLOADED = {TCP_STATE: ESTABLISHED, TCP_WSCALE_ORIGINAL: bytes([14]), TCP_WSCALE_REPLY: bytes([14])}
# An entry must outlast the move, although it sees no packet until then.
MIN_TIMEOUT = 120
IDLE_TIMEOUT = Path("/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_established")


def attributes(data: bytes) -> Iterator[tuple[int, bytes]]:
    """Yield the type and the payload of each netlink attribute."""
    offset = 0
    while offset < len(data):
        length, kind = ATTRIBUTE.unpack_from(data, offset)
        yield kind & TYPE_MASK, data[offset + ATTRIBUTE.size : offset + length]
        offset += max(length + 3 & ~3, ATTRIBUTE.size)


def pack(values: Mapping[int, Any]) -> bytes:
    """Encode attributes. A value that is a dictionary becomes a nested attribute."""
    parts = []
    for kind, value in values.items():
        flag, payload = (F_NESTED, pack(value)) if isinstance(value, dict) else (0, value)
        parts += [ATTRIBUTE.pack(ATTRIBUTE.size + len(payload), kind | flag), payload, bytes(-len(payload) % 4)]
    return b"".join(parts)


class Conntrack:
    """The connection tracking table of the current network namespace. Failures raise OSError."""

    def __init__(self) -> None:
        self._socket = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW, NETLINK_NETFILTER)

    def close(self) -> None:
        self._socket.close()

    def read(self, zones: Container[int]) -> Iterator[tuple[int, bytes]]:
        """Yield the zone and the attributes of each UDP entry and each open TCP connection in these zones."""
        for message in self._request(CT_GET, F_DUMP, socket.AF_UNSPEC, {}):
            entry = dict(attributes(message))
            zone = int.from_bytes(entry.get(ZONE, b""), "big")
            if zone not in zones:
                continue
            if _protocol(entry) == socket.IPPROTO_UDP or _tcp_info(entry).get(TCP_STATE) in OPEN_STATES:
                yield zone, pack({key: entry[key] for key in EXPORTED if key in entry})

    def add(self, zone: int, data: bytes, replace: bool) -> bool:
        """Create an entry from read(), and return whether it was created. With `replace`, delete the entries that have its tuples."""
        entry = dict(attributes(data))
        original, reply = _tuple(entry[ORIGINAL]), _tuple(entry[REPLY])
        family = socket.AF_INET if V4_SRC in original[TUPLE_IP] else socket.AF_INET6
        in_zone = {ZONE: zone.to_bytes(2, "big")}
        request = {**_creation(entry, original, reply), TIMEOUT: self._timeout(entry).to_bytes(4, "big"), **in_zone}
        created = self._try(CT_NEW, F_CREATE_EXCL, family, request, errno.EEXIST)
        if created or not replace:
            return created
        for each in (original, reply):
            self._try(CT_DELETE, 0, family, {ORIGINAL: each, **in_zone}, errno.ENOENT)
        return self._try(CT_NEW, F_CREATE_EXCL, family, request, errno.EEXIST)

    @cached_property
    def _idle_timeout(self) -> int:
        return int(IDLE_TIMEOUT.read_text(encoding="ascii"))

    def _timeout(self, entry: Mapping[int, bytes]) -> int:
        """Return the seconds for which a copy lasts without a packet."""
        if _is_transferring(entry):
            # The transfer can end before the move. No packet would then extend the copy's timeout.
            return max(self._idle_timeout, MIN_TIMEOUT)
        return max(int.from_bytes(entry.get(TIMEOUT, b""), "big"), MIN_TIMEOUT)

    def _try(self, kind: int, flags: int, family: int, values: Mapping[int, Any], tolerated: int) -> bool:
        try:
            list(self._request(kind, flags | F_ACK, family, values))
        except OSError as exc:
            if exc.errno != tolerated:
                raise
            return False
        return True

    def _request(self, kind: int, flags: int, family: int, values: Mapping[int, Any]) -> Iterator[bytes]:
        """Send one request, and yield the attributes of each reply."""
        body = bytes([family, 0, 0, 0]) + pack(values)
        self._socket.send(HEADER.pack(HEADER.size + len(body), kind, flags | F_REQUEST, 0, 0) + body)
        while True:
            data, offset = self._socket.recv(1 << 16), 0
            while offset < len(data):
                length, reply = HEADER.unpack_from(data, offset)[:2]
                if reply in (NLMSG_ERROR, NLMSG_DONE):
                    if code := -struct.unpack_from("=i", data, offset + HEADER.size)[0]:
                        raise OSError(code, os.strerror(code))
                    return
                yield data[offset + HEADER.size + 4 : offset + length]
                offset += length + 3 & ~3


def _tuple(data: bytes) -> dict[int, dict[int, bytes]]:
    return {kind: dict(attributes(value)) for kind, value in attributes(data) if kind in (TUPLE_IP, TUPLE_PROTO)}


def _protocol(entry: Mapping[int, bytes]) -> int:
    return _tuple(entry[ORIGINAL])[TUPLE_PROTO][PROTO_NUM][0]


def _tcp_info(entry: Mapping[int, bytes]) -> Mapping[int, bytes]:
    """Return the state, window scales and flags of a TCP entry, and nothing for another protocol."""
    if _protocol(entry) != socket.IPPROTO_TCP:
        return {}
    if PROTOINFO not in entry:
        return OFFLOADED
    by_protocol = dict(attributes(entry[PROTOINFO]))
    return dict(attributes(by_protocol[TCP]))


def _is_transferring(entry: Mapping[int, bytes]) -> bool:
    """Return whether an established TCP connection is offloaded or has unacknowledged data."""
    tcp = _tcp_info(entry)
    if tcp.get(TCP_STATE) != ESTABLISHED:
        return False
    if PROTOINFO not in entry:
        return True
    return any(tcp[direction][0] & DATA_UNACKNOWLEDGED for direction in (TCP_FLAGS_ORIGINAL, TCP_FLAGS_REPLY))


def _creation(entry: Mapping[int, bytes], original: dict[int, dict[int, bytes]], reply: dict[int, dict[int, bytes]]) -> dict[int, Any]:
    """Return the attributes of a new entry. The kernel translates packets only if it derives the reply tuple from NAT ranges itself."""
    addresses, ports = original[TUPLE_IP], original[TUPLE_PROTO]
    source, destination, nat_address = (V4_SRC, V4_DST, NAT_V4) if V4_SRC in addresses else (V6_SRC, V6_DST, NAT_V6)
    inverse = {
        TUPLE_IP: {source: addresses[destination], destination: addresses[source]},
        TUPLE_PROTO: {**ports, SRC_PORT: ports[DST_PORT], DST_PORT: ports[SRC_PORT]},
    }
    values: dict[int, Any] = {
        ORIGINAL: original,
        REPLY: inverse,
        STATUS: (int.from_bytes(entry[STATUS], "big") & (SEEN_REPLY | ASSURED) | CONFIRMED).to_bytes(4, "big"),
        **{key: entry[key] for key in (MARK, LABELS) if key in entry},
    }
    if tcp := _tcp_info(entry):
        values[PROTOINFO] = {TCP: {**tcp, TCP_FLAGS_ORIGINAL: COPY_FLAGS, TCP_FLAGS_REPLY: COPY_FLAGS}}
    # Both ends get a range of one value. Otherwise, the kernel could resolve a collision by choosing another source port.
    for key, address, port in ((NAT_SRC, destination, DST_PORT), (NAT_DST, source, SRC_PORT)) if reply != inverse else ():
        values[key] = {nat_address: reply[TUPLE_IP][address], NAT_PROTO: dict.fromkeys((PORT_MIN, PORT_MAX), reply[TUPLE_PROTO][port])}
    return values
