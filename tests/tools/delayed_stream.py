# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An SSH ProxyCommand that adds latency without limiting the bandwidth: delayed_stream.py HOST PORT ROUND_TRIP_SECONDS."""

from __future__ import annotations

import os
import socket
import sys
import time
from contextlib import suppress
from queue import SimpleQueue
from threading import Thread


def relay(source: int, target: int, delay: float) -> None:
    """Copy between two file descriptors until the source ends. Each chunk is written `delay` seconds after it was read."""
    chunks: SimpleQueue[tuple[float, bytes] | None] = SimpleQueue()

    def read() -> None:
        with suppress(ConnectionError):
            while data := os.read(source, 65536):
                chunks.put((time.monotonic() + delay, data))
        chunks.put(None)

    Thread(target=read, daemon=True).start()
    while chunk := chunks.get():
        due, data = chunk
        time.sleep(max(0, due - time.monotonic()))
        while data:
            data = data[os.write(target, data) :]


def main(host: str, port: str, round_trip: str) -> None:
    with socket.create_connection((host, int(port))) as server:
        server.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        delay = float(round_trip) / 2
        Thread(target=relay, args=(sys.stdin.fileno(), server.fileno(), delay), daemon=True).start()
        relay(server.fileno(), sys.stdout.fileno(), delay)


if __name__ == "__main__":
    main(*sys.argv[1:])
