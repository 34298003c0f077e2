# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A DNS server for isolated labs, in which no outside name exists. Usage: resolver.py ADDRESS..."""

from __future__ import annotations

import select
import socket
import sys
from contextlib import suppress

IP_FREEBIND = 15


def serve(addresses: list[str]) -> None:
    """Answer every query with NXDOMAIN. The addresses need not exist yet."""
    servers = [socket.socket(socket.AF_INET6 if ":" in each else socket.AF_INET, socket.SOCK_DGRAM) for each in addresses]
    for server, address in zip(servers, addresses):
        server.setsockopt(socket.IPPROTO_IP, IP_FREEBIND, 1)
        server.bind((address, 53))
    print("ready", flush=True)
    while True:
        for server in select.select(servers, [], [])[0]:
            with suppress(OSError, ValueError):
                query, client = server.recvfrom(4096)
                question = query[12 : query.index(0, 12) + 5]
                server.sendto(query[:2] + bytes([0x80 | query[2] & 1, 0x83, 0, 1]) + bytes(6) + question, client)


if __name__ == "__main__":
    serve(sys.argv[1:])
