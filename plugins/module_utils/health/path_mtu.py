# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Measure which packet sizes reach other hosts, with ICMP echo requests that may not be fragmented."""

from __future__ import annotations

import ipaddress
import os
import select
import socket
import struct
import time
from collections.abc import Collection
from contextlib import ExitStack, suppress
from typing import NamedTuple

ATTEMPTS, WAIT_SECONDS = 3, 0.7
# A packet of this size passes any link, so a missing reply means that the peer is down or filters ICMP.
SMALL = 100
# IP_PMTUDISC_PROBE of ip(7) forbids fragmentation and ignores the cached path MTU, which may be out of date.
PMTUDISC_PROBE = 3


class Family(NamedTuple):
    """The socket constants, header length and ICMP types of an IP version."""

    domain: int
    protocol: int
    mtu_discover: tuple[int, int]
    header: int
    request: int
    reply: int


IPV4 = Family(socket.AF_INET, socket.IPPROTO_ICMP, (socket.IPPROTO_IP, 10), 20, 8, 0)
IPV6 = Family(socket.AF_INET6, socket.IPPROTO_ICMPV6, (socket.IPPROTO_IPV6, 23), 40, 128, 129)


class Probe(NamedTuple):
    """An IP packet of C(size) bytes. An empty C(source) lets the kernel choose the address."""

    source: str
    target: str
    size: int

    @property
    def family(self) -> Family:
        return IPV6 if ipaddress.ip_address(self.target).version == 6 else IPV4


def answered(probes: Collection[Probe]) -> set[Probe]:
    """Send all probes and return those that got a reply. Raise OSError if raw sockets are not permitted."""
    pending = {os.urandom(8): probe for probe in probes}
    with ExitStack() as stack:
        sockets = {}
        for family, source in {(probe.family, probe.source) for probe in probes}:
            sockets[family, source] = raw = stack.enter_context(socket.socket(family.domain, socket.SOCK_RAW, family.protocol))
            raw.setsockopt(*family.mtu_discover, PMTUDISC_PROBE)
            raw.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 1 << 22)
            raw.setblocking(False)
            raw.bind((source, 0))
        for _attempt in range(ATTEMPTS):
            for token, probe in list(pending.items()):
                with suppress(OSError):  # no route, or larger than the MTU of the local interface
                    sockets[probe.family, probe.source].sendto(_echo_request(probe, token), (probe.target, 0))
                _receive(list(sockets.values()), pending, 0.002)
            _receive(list(sockets.values()), pending, WAIT_SECONDS)
    return set(probes) - set(pending.values())


def _echo_request(probe: Probe, token: bytes) -> bytes:
    """Return the ICMP message. For ICMPv6, the kernel replaces the checksum."""
    identifier = os.getpid() & 0xFFFF
    checksum = -((probe.family.request << 8) + identifier + sum(struct.unpack("!4H", token))) % 0xFFFF
    return struct.pack("!BxHHxx8s", probe.family.request, checksum, identifier, token).ljust(probe.size - probe.family.header, b"\0")


def _receive(sockets: list[socket.socket], pending: dict[bytes, Probe], seconds: float) -> None:
    """Remove the probes that are answered within the given time from C(pending)."""
    deadline = time.monotonic() + seconds
    while pending and (left := deadline - time.monotonic()) > 0:
        for raw in select.select(sockets, [], [], left)[0]:
            with suppress(OSError):
                packet = raw.recv(128)
                family, message = (IPV4, packet[(packet[0] & 0xF) * 4 :]) if raw.family == socket.AF_INET else (IPV6, packet)
                if message[:1] == bytes([family.reply]):
                    pending.pop(message[8:16], None)
