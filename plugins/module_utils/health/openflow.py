# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Send frames, and read flows and port counters, through the OpenFlow socket of a bridge.

The counters in the Open vSwitch database are several seconds old. The protocol version is 1.5, which ovn-controller also requires.
"""

from __future__ import annotations

import socket
import struct
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

VERSION = 6
HELLO, ERROR, PACKET_IN, PACKET_OUT, MULTIPART_REQUEST, MULTIPART_REPLY, BARRIER_REPLY = 0, 1, 10, 13, 18, 19, 21
FLOW_DESCRIPTIONS, PORT_STATS, MORE_PARTS = 1, 4, 1
ALL_TABLES, ANY_GROUP = 0xFF, 0xFFFFFFFF
CONTROLLER_PORT, ANY_PORT, NO_BUFFER = 0xFFFFFFFD, 0xFFFFFFFF, 0xFFFFFFFF
MATCH_OXM, OXM_IN_PORT, ACTION_OUTPUT = 1, 0x80000004, 0
HEADER = struct.Struct("!BBH4x")


class Flow(NamedTuple):
    """The position of a flow, and the port that it matches, if any."""

    table: int
    priority: int
    in_port: int | None


class Bridge:
    """An OpenFlow connection. All methods raise OSError."""

    def __init__(self, connection: socket.socket) -> None:
        self._socket = connection
        self.packet_ins: deque[bytes] = deque()
        self.send(HELLO, b"")

    def transmit(self, port: int, frame: bytes) -> None:
        """Send a frame out of a port, bypassing the flow tables."""
        match = struct.pack("!HHII4x", MATCH_OXM, 12, OXM_IN_PORT, CONTROLLER_PORT)
        action = struct.pack("!HHI8x", ACTION_OUTPUT, 16, port)
        self.send(PACKET_OUT, struct.pack("!IH2x", NO_BUFFER, len(action)) + match + action + frame)

    def received_packets(self) -> dict[int, int]:
        """Return the receive counter of each port."""
        return dict(struct.unpack_from("!4xI8xQ", entry) for entry in self.dump(PORT_STATS, struct.pack("!I4x", ANY_PORT)))

    def flows(self, table: int = ALL_TABLES, without_cookie: bool = False) -> list[Flow]:
        """Return the flows of one table or of all."""
        request = struct.pack("!B3xII12xqHH4x", table, ANY_PORT, ANY_GROUP, -without_cookie, MATCH_OXM, 4)
        # Open vSwitch puts the input port first in a match.
        entries = (struct.unpack_from("!4xBxH20xII", entry) for entry in self.dump(FLOW_DESCRIPTIONS, request))
        return [Flow(number, priority, value if field == OXM_IN_PORT else None) for number, priority, field, value in entries]

    def default_flows(self) -> int:
        """Return the number of ovn-controller's table-miss flows. It installs them only when it connects, so they stay lost after a flush."""
        return sum(flow.table > 0 and flow.priority == 0 for flow in self.flows(without_cookie=True))

    def dump(self, kind: int, request: bytes) -> Iterator[bytes]:
        """Yield the entries of a multipart reply."""
        self.send(MULTIPART_REQUEST, struct.pack("!H6x", kind) + request)
        while True:
            reply, offset = self.reply(), 8
            while offset < len(reply):
                length = struct.unpack_from("!H", reply, offset)[0]
                yield reply[offset : offset + length]
                offset += length
            if not struct.unpack_from("!2xH", reply)[0] & MORE_PARTS:
                return

    def send(self, kind: int, body: bytes) -> None:
        self._socket.sendall(HEADER.pack(VERSION, kind, HEADER.size + len(body)) + body)

    def reply(self) -> bytes:
        """Return the body of the next reply, and keep the packets that arrive before it."""
        while True:
            _version, kind, length = HEADER.unpack(self._read(HEADER.size))
            body = self._read(length - HEADER.size)
            if kind == ERROR:
                raise OSError(f"OpenFlow error 0x{body[:4].hex()}")
            if kind == PACKET_IN:
                self.packet_ins.append(body)
            elif kind in (MULTIPART_REPLY, BARRIER_REPLY):
                return body

    def _read(self, size: int) -> bytes:
        data = b""
        while len(data) < size:
            if not (chunk := self._socket.recv(size - len(data))):
                raise ConnectionResetError("ovs-vswitchd closed the connection")
            data += chunk
        return data


@contextmanager
def open_bridge(path: Path, timeout: float) -> Iterator[Bridge]:
    """Connect to the socket BRIDGE.mgmt of ovs-vswitchd."""
    with socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(timeout)
        connection.connect(str(path))
        yield Bridge(connection)
