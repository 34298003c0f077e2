# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Copy conntrack entries between two network namespaces. nftables stands in for the zones and the NAT rules of Open vSwitch."""

from __future__ import annotations

import socket
import subprocess
from contextlib import ExitStack, closing, contextmanager

import pytest
from pyroute2 import netns

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Refused
from ansible_collections.overlay.ovn.plugins.module_utils.host.conntrack_transfer import Conntrack
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host import nat_state

pytestmark = pytest.mark.once
# The prefix of the clients and of the server, and the length of both.
FAMILIES = {"ip": ("10.0.0.", "198.18.0.", 24), "ip6": ("fd42:10::", "fd42:18::", 64)}


@contextmanager
def inside(name):
    netns.pushns(name)
    try:
        yield
    finally:
        netns.popns()


def shell(name, script):
    subprocess.run(["ip", "netns", "exec", name, "sh", "-ec", script], check=True)


class Path:
    """A client and a server, with two gateways between them that have the same addresses and different zones."""

    def __init__(self, namespaces, family, stack):
        self.client, self.server, *self.gateways = (namespaces.add() for _each in range(4))
        self.inner, self.outer, length = FAMILIES[family]
        self.zones, self.stack = dict(zip(self.gateways, (7, 300))), stack
        for end, addresses in ((self.client, [f"{self.inner}2", f"{self.inner}3"]), (self.server, [f"{self.outer}2"])):
            shell(end, "sysctl -q net.ipv6.conf.default.accept_dad=0; ip link add br0 type bridge mcast_snooping 0; ip link set br0 up")
            shell(end, "; ".join(f"ip address add {each}/{length} dev br0" for each in addresses))
        shell(self.client, f"ip route add {self.outer}0/{length} via {self.inner}1")
        for gateway, zone in self.zones.items():
            shell(gateway, "sysctl -q net.ipv6.conf.default.accept_dad=0 net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1")
            for link, end, prefix in (("in0", self.client, self.inner), ("out0", self.server, self.outer)):
                shell(gateway, f"ip link add {link} address 02:00:00:00:00:01 type veth peer name gw{zone} netns {end}")
                shell(gateway, f"ip address add {prefix}1/{length} dev {link}; ip link set {link} up")
            rules = f"""table {family} t {{
                chain raw {{ type filter hook prerouting priority raw; ct zone set {zone}; }}
                chain snat_ {{ type nat hook postrouting priority srcnat; oifname out0 meta l4proto {{ tcp, udp }} snat to {self.outer}1; }}
            }}"""
            shell(gateway, f"nft '{rules}'")
        self.activate(self.gateways[0])

    def activate(self, active):
        for gateway, zone in self.zones.items():
            for end in (self.client, self.server):
                shell(end, f"ip link set gw{zone} {'master br0' if gateway == active else 'nomaster'} up")

    def connect(self, kind):
        """Return the client's and the server's socket of two connections that have the same source port."""
        family, address = socket.AF_INET6 if ":" in self.outer else socket.AF_INET, (f"{self.outer}2", 7000)
        with inside(self.server):
            listener = self.stack.enter_context(socket.socket(family, kind))
        listener.settimeout(10)
        listener.bind(address)
        if kind == socket.SOCK_STREAM:
            listener.listen()
        pairs = []
        for host in "23":
            with inside(self.client):
                client = self.stack.enter_context(socket.socket(family, kind))
            client.settimeout(10)
            client.bind((self.inner + host, 20000))
            client.connect(address)
            client.send(b"?")
            if kind == socket.SOCK_STREAM:
                pairs.append((client, self.stack.enter_context(listener.accept()[0]).send))
            else:
                pairs.append((client, lambda data, peer=listener.recvfrom(1)[1]: listener.sendto(data, peer)))  # noqa: B008
        return pairs

    def export(self, gateway, zone=None):
        with inside(gateway), closing(Conntrack()) as table:
            return nat_state.export_entries(table, {"r/snat": zone or self.zones[gateway]})

    def load(self, gateway, entries, replace=True):
        with inside(gateway), closing(Conntrack()) as table:
            return nat_state.import_entries(table, {"r/snat": self.zones[gateway]}, entries, replace)


@pytest.fixture(params=FAMILIES)
def path(request, namespaces):
    with ExitStack() as stack:
        yield Path(namespaces, request.param, stack)


def test_the_server_can_speak_first_after_a_move(path):
    old, new = path.gateways
    pairs = [*path.connect(socket.SOCK_STREAM), *path.connect(socket.SOCK_DGRAM)]
    # The new gateway has a stale entry that gives the second UDP client the port of the first.
    path.activate(new)
    pairs[3][0].send(b"?")
    path.activate(old)
    entries = path.export(old)
    assert not path.export(old, zone=8)
    assert path.load(new, entries) == 4 and path.load(new, entries, replace=False) == 0
    for gateway, previous in ((new, old), (old, new)):
        path.load(gateway, path.export(previous))
        path.activate(gateway)
        for number, (client, reply) in enumerate(pairs):
            reply(bytes([number]) * 1000)
            assert client.recv(1000) == bytes([number]) * 1000


@pytest.mark.parametrize("limit", ["MAX_ENTRIES", "MAX_LOAD", "SECONDS"])
@pytest.mark.parametrize("path", ["ip"], indirect=True)
def test_limits(path, monkeypatch, limit):
    old, new = path.gateways
    path.connect(socket.SOCK_STREAM)
    with monkeypatch.context() as patch, pytest.raises(Refused):
        patch.setattr(nat_state, limit, -1)
        path.load(new, path.export(old))
    assert not path.export(new)
