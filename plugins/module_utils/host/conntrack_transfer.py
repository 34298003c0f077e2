# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the TCP and UDP entries of conntrack zones, and create them on another host.

This speaks ctnetlink directly, because pyroute2 needs over 30 s to read and write 20,000 entries once. An entry is kept as its netlink
attributes. The constants are from linux/netlink.h and linux/netfilter/nfnetlink_conntrack.h.
"""

from __future__ import annotations

import errno
import os
import socket
import struct
from collections.abc import Container, Iterator, Mapping
from typing import Any

NETLINK_NETFILTER = 12
CT_NEW, CT_GET, CT_DELETE = 0x100, 0x101, 0x102
NLMSG_ERROR, NLMSG_DONE = 2, 3
F_REQUEST, F_ACK, F_DUMP, F_CREATE_EXCL, F_NESTED = 0x1, 0x4, 0x300, 0x600, 0x8000
ORIGINAL, REPLY, STATUS, PROTOINFO, NAT_SRC, TIMEOUT, MARK, NAT_DST, ZONE, LABELS = 1, 2, 3, 4, 6, 7, 8, 13, 18, 22
TUPLE_IP, TUPLE_PROTO = 1, 2
V4_SRC, V6_SRC, PROTO_NUM, SRC_PORT, DST_PORT = 1, 3, 1, 2, 3
NAT_V4, NAT_PROTO, NAT_V6 = 1, 3, 4
TCP, TCP_STATE, TCP_FLAGS_ORIGINAL, TCP_FLAGS_REPLY = 1, 1, 4, 5
# ESTABLISHED, FIN_WAIT and CLOSE_WAIT.
OPEN_STATES = (b"\3", b"\4", b"\5")
# The flag IP_CT_TCP_FLAG_BE_LIBERAL and its mask. The sequence numbers have advanced since the entry was read.
LIBERAL = b"\10\10"
SEEN_REPLY_AND_ASSURED, CONFIRMED = 0x6, 0x8
# An entry must outlast the move, although it sees no packet until then.
MIN_TIMEOUT = 120
HEADER, ATTRIBUTE = struct.Struct("=IHHII"), struct.Struct("=HH")


def attributes(data: bytes) -> Iterator[tuple[int, bytes]]:
    """Yield the type and the payload of each netlink attribute."""
    offset = 0
    while offset < len(data):
        length, kind = ATTRIBUTE.unpack_from(data, offset)
        yield kind & 0x3FFF, data[offset + ATTRIBUTE.size : offset + length]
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
            if (zone := int.from_bytes(entry.get(ZONE, b""), "big")) in zones:
                is_udp = _tuple(entry[ORIGINAL])[TUPLE_PROTO][PROTO_NUM][0] == socket.IPPROTO_UDP
                if is_udp or _tcp_state(entry) in OPEN_STATES:
                    yield (
                        zone,
                        pack({key: entry[key] for key in (ORIGINAL, REPLY, STATUS, PROTOINFO, TIMEOUT, MARK, LABELS) if key in entry}),
                    )

    def add(self, zone: int, data: bytes, replace: bool) -> bool:
        """Create an entry from read(), and return whether it was created. With `replace`, delete the entries that have its tuples."""
        entry = dict(attributes(data))
        original, reply = _tuple(entry[ORIGINAL]), _tuple(entry[REPLY])
        family = socket.AF_INET if V4_SRC in original[TUPLE_IP] else socket.AF_INET6
        in_zone = {ZONE: zone.to_bytes(2, "big")}
        request = {**_creation(entry, original, reply), **in_zone}
        created = self._try(CT_NEW, F_CREATE_EXCL, family, request, errno.EEXIST)
        if created or not replace:
            return created
        for each in (original, reply):
            self._try(CT_DELETE, 0, family, {ORIGINAL: each, **in_zone}, errno.ENOENT)
        return self._try(CT_NEW, F_CREATE_EXCL, family, request, errno.EEXIST)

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


def _tcp_state(entry: Mapping[int, bytes]) -> bytes | None:
    return dict(attributes(dict(attributes(entry.get(PROTOINFO, b""))).get(TCP, b""))).get(TCP_STATE)


def _creation(entry: Mapping[int, bytes], original: dict[int, dict[int, bytes]], reply: dict[int, dict[int, bytes]]) -> dict[int, Any]:
    """Return the attributes of a new entry. The kernel translates packets only if it derives the reply tuple from NAT ranges itself."""
    addresses, ports = original[TUPLE_IP], original[TUPLE_PROTO]
    source, nat_address = (V4_SRC, NAT_V4) if V4_SRC in addresses else (V6_SRC, NAT_V6)
    inverse = {
        TUPLE_IP: {source: addresses[source + 1], source + 1: addresses[source]},
        TUPLE_PROTO: {**ports, SRC_PORT: ports[DST_PORT], DST_PORT: ports[SRC_PORT]},
    }
    values: dict[int, Any] = {
        ORIGINAL: original,
        REPLY: inverse,
        STATUS: (int.from_bytes(entry[STATUS], "big") & SEEN_REPLY_AND_ASSURED | CONFIRMED).to_bytes(4, "big"),
        TIMEOUT: max(int.from_bytes(entry.get(TIMEOUT, b""), "big"), MIN_TIMEOUT).to_bytes(4, "big"),
        **{key: entry[key] for key in (MARK, LABELS) if key in entry},
    }
    if state := _tcp_state(entry):
        values[PROTOINFO] = {TCP: {TCP_STATE: state, TCP_FLAGS_ORIGINAL: LIBERAL, TCP_FLAGS_REPLY: LIBERAL}}
    # Both ends get a range of one value. Otherwise, the kernel could resolve a collision by choosing another source port.
    for key, address, port in ((NAT_SRC, source + 1, DST_PORT), (NAT_DST, source, SRC_PORT)) if reply != inverse else ():
        values[key] = {nat_address: reply[TUPLE_IP][address], NAT_PROTO: dict.fromkeys((1, 2), reply[TUPLE_PROTO][port])}
    return values
