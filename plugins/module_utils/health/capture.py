# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Inject packets into the flow tables of a bridge, and capture them with temporary flows.

The flows send packets to a controller ID of their own, so ovn-controller does not receive them. See ovs-fields(7) and ovs-actions(7).
"""

from __future__ import annotations

import fcntl
import os
import struct
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from .openflow import (
    ALL_TABLES,
    ANY_GROUP,
    ANY_PORT,
    CONTROLLER_PORT,
    FLOW_DESCRIPTIONS,
    MATCH_OXM,
    NO_BUFFER,
    PACKET_OUT,
    Bridge,
    open_bridge,
)
from .packets import Match

EXPERIMENTER, SET_CONFIG, FLOW_MOD, BARRIER_REQUEST = 4, 9, 14, 20
ADD, DELETE, APPLY_ACTIONS, SET_FIELD = 0, 3, 4, 25
NICIRA, SET_CONTROLLER_ID, RESUBMIT, CONTROLLER = 0x2320, 20, 14, 20
EXTENSION, WHOLE_PACKET, SAME_PORT, TOP_PRIORITY = 0xFFFF, 0xFFFF, 0xFFF8, 0xFFFF
# OVN's cookies have 32 bits. The last byte of ours is the label of the flow.
COOKIE, CONTROLLER_ID = int.from_bytes(b"overlay\0", "big"), 0x6F76
# The OXM header of each field, which ends with its size. A field follows its prerequisites.
FIELDS = {
    "in_port": 0x80000004,
    "metadata": 0x80000408,
    "tun_id": 0x80004C08,
    "reg14": 0x00011C04,
    "reg15": 0x00011E04,
    "eth_dst": 0x80000606,
    "eth_src": 0x80000806,
    "eth_type": 0x80000A02,
    "ip_proto": 0x80001401,
    "ip_src": 0x80001604,
    "ip_dst": 0x80001804,
    "ipv6_src": 0x80003410,
    "ipv6_dst": 0x80003610,
    "tcp_src": 0x80001A02,
    "tcp_dst": 0x80001C02,
    "icmp_type": 0x80002601,
    "icmpv6_type": 0x80003A01,
    "arp_spa": 0x80002C04,
    "arp_tpa": 0x80002E04,
    "udp_src": 0x80001E02,
    "udp_dst": 0x80002002,
    "nw_ttl": 0x00013A01,
}
HAS_MASK = 0x100


class Capture:
    """The temporary flows of one bridge, which expire after `lifetime` seconds. All methods raise OSError."""

    def __init__(self, bridge: Bridge, lifetime: int) -> None:
        self.bridge, self._lifetime = bridge, lifetime
        bridge.send(EXPERIMENTER, struct.pack("!II6xH", NICIRA, SET_CONTROLLER_ID, CONTROLLER_ID))
        bridge.send(SET_CONFIG, struct.pack("!2xH", WHOLE_PACKET))

    def tables(self, cookie: int, match: Match, out_port: int = ANY_PORT) -> set[int]:
        """Return the tables that have a flow with this cookie, at least these fields, and an output to `out_port`."""
        request = struct.pack("!B3xII4xQq", ALL_TABLES, out_port, ANY_GROUP, cookie, -1) + _match(match)
        return {entry[4] for entry in self.bridge.dump(FLOW_DESCRIPTIONS, request)}

    def copy(self, label: int, table: int, match: Match, marker: str) -> None:
        """Capture packets, and pass them on to the other flows of the table. Bit `label` of the unused field `marker` prevents a loop."""
        mark = _padded(SET_FIELD, _bit(marker, label, 1), counts_padding=True)
        self._add(label, table, TOP_PRIORITY, _match(match, _bit(marker, label, 0)), mark + _resubmit(table))

    def consume(self, label: int, table: int, match: Match, unless: tuple[str, int] | None = None) -> None:
        """Capture and drop packets, except those that copy() has given the marker and label in `unless`."""
        self._add(label, table, TOP_PRIORITY - 1, _match(match, _bit(*unless, 0) if unless else b""), b"")

    def drop(self, table: int, match: Match) -> None:
        """Drop the packets that consume() does not take."""
        self._modify(ADD, 0, table, TOP_PRIORITY - 2, _match(match))

    def skip(self, table: int, match: Match) -> None:
        """Pass packets on to the next table, without capturing them."""
        self._modify(ADD, 0, table, TOP_PRIORITY, _match(match) + _padded(APPLY_ACTIONS, bytes(4) + _resubmit(table + 1)))

    def inject(self, table: int, fields: Match, frame: bytes, in_port: int = CONTROLLER_PORT, lookup_port: int = SAME_PORT) -> None:
        """Send a frame to a table. `lookup_port` replaces the input port for the first lookup only."""
        actions = b"".join(_padded(SET_FIELD, _field(*each), counts_padding=True) for each in fields.items()) + _resubmit(
            table, lookup_port
        )
        self.bridge.send(PACKET_OUT, struct.pack("!IH2x", NO_BUFFER, len(actions)) + _match({"in_port": in_port}) + actions + frame)

    def collect(self) -> Iterator[tuple[int, bytes]]:
        """Wait until the bridge has processed all requests, and yield the label and frame of each packet that it has captured."""
        self.wait()
        while self.bridge.packet_ins:
            message = self.bridge.packet_ins.popleft()
            label, length = struct.unpack_from("!15xB2xH", message)
            yield label, message[18 + length + -length % 8 :]

    def clear(self) -> None:
        self._modify(DELETE, 0, ALL_TABLES, 0, _match({}))
        self.wait()

    def wait(self) -> None:
        self.bridge.send(BARRIER_REQUEST, b"")
        self.bridge.reply()

    def _add(self, label: int, table: int, priority: int, match: bytes, actions: bytes) -> None:
        actions = struct.pack("!HHIHHHBx", EXTENSION, 16, NICIRA, CONTROLLER, WHOLE_PACKET, CONTROLLER_ID, 1) + actions
        self._modify(ADD, label, table, priority, match + _padded(APPLY_ACTIONS, bytes(4) + actions))

    def _modify(self, command: int, label: int, table: int, priority: int, rest: bytes) -> None:
        mask = ~0xFF if command == DELETE else 0
        self.bridge.send(
            FLOW_MOD,
            struct.pack("!QqBB2xHHIII4x", COOKIE | label, mask, table, command, self._lifetime, priority, NO_BUFFER, ANY_PORT, ANY_GROUP)
            + rest,
        )


@contextmanager
def open_capture(path: Path, timeout: float, lifetime: int) -> Iterator[Capture]:
    """Connect to the socket BRIDGE.mgmt, and delete the temporary flows at the end."""
    with open_bridge(path, timeout) as bridge:
        capture = Capture(bridge, lifetime)
        try:
            yield capture
        finally:
            with suppress(OSError):
                capture.clear()


@contextmanager
def exclusive(folder: Path, timeout: float) -> Iterator[None]:
    """Wait for other probes on this host, which would replace and delete the same flows."""
    descriptor, deadline = os.open(folder, os.O_RDONLY), time.monotonic() + timeout
    try:
        while True:
            with suppress(BlockingIOError):
                fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
                break
            if time.monotonic() > deadline:
                raise TimeoutError(f"another process keeps {folder} locked")
            time.sleep(0.1)
        yield
    finally:
        os.close(descriptor)


def _field(name: str, value: int) -> bytes:
    return struct.pack("!I", FIELDS[name]) + value.to_bytes(FIELDS[name] & 0xFF, "big")


def _bit(name: str, position: int, value: int) -> bytes:
    """Return a masked field. `position` counts from the top, where a tunnel key has no bits."""
    size = FIELDS[name] & 0xFF
    return struct.pack("!I", FIELDS[name] + HAS_MASK + size) + b"".join(
        (each << 8 * size - 1 - position).to_bytes(size, "big") for each in (value, 1)
    )


def _match(fields: Match, extra: bytes = b"") -> bytes:
    return _padded(MATCH_OXM, b"".join(_field(name, fields[name]) for name in FIELDS if name in fields) + extra)


def _resubmit(table: int, port: int = SAME_PORT) -> bytes:
    return struct.pack("!HHIHHB3x", EXTENSION, 16, NICIRA, RESUBMIT, port, table)


def _padded(kind: int, body: bytes, counts_padding: bool = False) -> bytes:
    """Return a type, length and value that fill a multiple of eight bytes."""
    padding = -(4 + len(body)) % 8
    return struct.pack("!HH", kind, 4 + len(body) + (padding if counts_padding else 0)) + body + bytes(padding)
