# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Runs as a script in a Guest: serves TCP and UDP ports, and connects to others. Reads one JSON command per line and prints its result.

A server answers each message with the message, its own name, its port and the client's address.
"""

from __future__ import annotations

import json
import select
import socket
import struct
import sys
import time
from contextlib import suppress
from itertools import count
from threading import Thread

KINDS = {"tcp": socket.SOCK_STREAM, "udp": socket.SOCK_DGRAM}
RESEND = 2


def _udp_server(port: int) -> socket.socket:
    server = socket.socket(socket.AF_INET6, socket.SOCK_DGRAM)
    server.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_RECVPKTINFO, 1)
    server.bind(("::", port))
    return server


class Agent:
    def __init__(self, name: str, first_port: int):
        self.name, self.serial = name, count()
        self.servers: dict[int, list[socket.socket]] = {}
        self.streams: dict[str, socket.socket] = {}
        self.groups: dict[str, socket.socket] = {}
        # No port is used twice, because connection tracking would take the new socket for the old one.
        self.ports = count(first_port)

    def serve(self, ports: list[int]) -> None:
        """Listen on exactly these ports."""
        for port in self.servers.keys() - set(ports):
            for server in self.servers.pop(port):
                with server, suppress(OSError):
                    server.shutdown(socket.SHUT_RDWR)
        for port in set(ports) - self.servers.keys():
            tcp, udp = socket.create_server(("::", port), family=socket.AF_INET6, dualstack_ipv6=True), _udp_server(port)
            self.servers[port] = [tcp, udp]
            Thread(target=self._accept, args=(tcp,), daemon=True).start()
            Thread(target=self._answer_datagrams, args=(udp,), daemon=True).start()

    def serve_dns(self) -> None:
        """Answer every query with NXDOMAIN, as a public resolver does for the names of instances."""

        def deny() -> None:
            while True:
                query, local, _flags, peer = server.recvmsg(512, 99)
                server.sendmsg([query[:2] + b"\x81\x83" + query[4:]], local, 0, peer)

        server = _udp_server(53)
        Thread(target=deny, daemon=True).start()

    def join(self, group: str, port: int) -> None:
        """Join a multicast group, and count its datagrams for received()."""
        family, index = socket.AF_INET6 if ":" in group else socket.AF_INET, struct.pack("i", socket.if_nametoindex("eth0"))
        member = self.groups[group] = socket.socket(family, socket.SOCK_DGRAM)
        member.bind((group, port))
        if ":" in group:
            member.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_JOIN_GROUP, socket.inet_pton(family, group) + index)
        else:
            member.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, socket.inet_pton(family, group) + bytes(4) + index)

    def received(self) -> list[str]:
        """Return the groups that received a datagram since the last call."""
        found = set()
        for group, member in self.groups.items():
            while select.select([member], [], [], 0)[0]:
                member.recv(99)
                found.add(group)
        return sorted(found)

    def discover(self, mac: str) -> str:
        """Return the answer to a DHCPDISCOVER in hexadecimal."""
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as client:
            client.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
            client.bind(("", 68))
            client.settimeout(30)
            header = struct.pack("!4BIHH16x208s", 1, 1, 6, 0, 1, 0, 0x8000, bytes.fromhex(mac.replace(":", "")))
            client.sendto(header + bytes.fromhex("63825363 350101 ff"), ("255.255.255.255", 67))
            return client.recv(1500).hex()

    def _answer(self, message: bytes, own: socket.socket, peer: tuple) -> bytes:
        return f"{message.decode().strip()} {self.name} {own.getsockname()[1]} {peer[0].removeprefix('::ffff:')}\n".encode()

    def _accept(self, server: socket.socket) -> None:
        with suppress(OSError):
            while True:
                Thread(target=self._answer_lines, args=server.accept(), daemon=True).start()

    def _answer_lines(self, client: socket.socket, peer: tuple) -> None:
        with client, suppress(OSError):
            for line in client.makefile("rb"):
                client.sendall(self._answer(line, client, peer))

    def _answer_datagrams(self, server: socket.socket) -> None:
        while server.fileno() >= 0:
            with suppress(OSError):
                message, local, _flags, peer = server.recvmsg(99, 99)
                if message.strip():  # health checks and background traffic get no answer
                    server.sendmsg([self._answer(message, server, peer)], local, 0, peer)

    def ask(self, requests: list[list]) -> list[str | None]:
        """Return the answer to each (protocol, address, port, stream, seconds). Requests with the same stream name share a socket."""
        answers: list[str | None] = [None] * len(requests)

        def one(index: int) -> None:
            with suppress(OSError):
                answers[index] = self._ask(*requests[index])

        threads = [Thread(target=one, args=(index,)) for index in range(len(requests))]
        for action in (Thread.start, Thread.join):
            list(map(action, threads))
        return answers

    def _ask(self, protocol: str, address: str, port: int, stream: str, seconds: float) -> str | None:
        deadline, serial, client = time.monotonic() + seconds, str(next(self.serial)), self.streams.get(stream)
        if client is None:
            client = socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, KINDS[protocol])
            client.settimeout(seconds)
            client.bind(("", next(self.ports)))
            client.connect((address, port))
            if stream:
                self.streams[stream] = client
        while (left := deadline - time.monotonic()) > 0:
            client.send(f"{serial}\n".encode())
            while select.select([client], [], [], min(left, RESEND))[0]:
                if not (data := client.recv(1 << 20)):
                    return None
                for number, _space, answer in (line.partition(" ") for line in data.decode().splitlines()):
                    if number == serial:
                        return answer
        return None

    def flow(self, interval: float) -> None:
        """Send background traffic on every open stream until close()."""

        def send(streams: dict[str, socket.socket]) -> None:
            while streams:
                for client in list(streams.values()):
                    with suppress(OSError):
                        client.send(b"\n")
                time.sleep(interval)

        Thread(target=send, args=(self.streams,), daemon=True).start()

    def close(self) -> None:
        """Close all streams."""
        self.streams.clear()
        self.streams = {}


if __name__ == "__main__":
    agent = Agent(sys.argv[1], int(sys.argv[2]))
    for command, *arguments in map(json.loads, sys.stdin):
        print(json.dumps(getattr(agent, command)(*arguments)), flush=True)
