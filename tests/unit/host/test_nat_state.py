# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Copy conntrack entries between two network namespaces. nftables stands in for the zones and the NAT rules of Open vSwitch."""

from __future__ import annotations

import socket
import subprocess
import threading
import time
from contextlib import ExitStack, closing, contextmanager

import pytest
from pyroute2 import netns

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Refused
from ansible_collections.overlay.ovn.plugins.module_utils.host import conntrack_transfer as netlink
from ansible_collections.overlay.ovn.plugins.module_utils.host.conntrack_transfer import Conntrack
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.host import nat_state

from ...support.servers import Server

pytestmark = pytest.mark.once
# The prefix of the clients and of the server, and the length of both.
FAMILIES = {"ip": ("10.0.0.", "198.18.0.", 24), "ip6": ("fd42:10::", "fd42:18::", 64)}
# Linux keeps an idle connection for five days, but only for five minutes while it sees unacknowledged data.
FOUR_DAYS = 4 * 86400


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
                chain tag {{ type filter hook forward priority filter; ct state new ct mark set {zone} ct label set {zone % 128}; }}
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

    def move(self, old, new):
        self.load(new, self.export(old))
        self.activate(new)

    def values(self, gateway, attribute):
        """Return one attribute of each entry of a gateway, as a number."""
        with inside(gateway), closing(Conntrack()) as table:
            entries = [dict(netlink.attributes(data)) for _zone, data in table.read([self.zones[gateway]])]
        return [int.from_bytes(entry.get(attribute, b""), "big") for entry in entries]

    def timeouts_after_transfer(self, gateway, pairs):
        """Let the server send 1 MB on each connection, and return the timeouts that the idle connections are left with."""
        for client, reply in pairs:
            pending = 1 << 20
            threading.Thread(target=reply, args=[bytes(pending)], daemon=True).start()
            while pending:
                received = client.recv(pending)
                assert received
                pending -= len(received)
        # The last acknowledgment can be delayed.
        deadline = time.monotonic() + 5
        while min(self.values(gateway, netlink.TIMEOUT)) < FOUR_DAYS and time.monotonic() < deadline:
            time.sleep(0.1)
        return self.values(gateway, netlink.TIMEOUT)

    def window_scales(self, gateway):
        """Return the window scales of both directions of each TCP entry."""
        with inside(gateway), closing(Conntrack()) as table:
            details = [netlink._tcp_info(dict(netlink.attributes(data))) for _zone, data in table.read([self.zones[gateway]])]
        return [(each[netlink.TCP_WSCALE_ORIGINAL][0], each[netlink.TCP_WSCALE_REPLY][0]) for each in details]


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
        path.move(previous, gateway)
        for number, (client, reply) in enumerate(pairs):
            reply(bytes([number]) * 1000)
            assert client.recv(1000) == bytes([number]) * 1000


def test_a_copy_has_the_mark_and_the_labels(path):
    """OVN stores the flags of a load balancer's connection in them."""
    old, new = path.gateways
    path.connect(socket.SOCK_STREAM)
    path.connect(socket.SOCK_DGRAM)
    path.move(old, new)
    for attribute in (netlink.MARK, netlink.LABELS):
        expected = path.values(old, attribute)
        assert len(expected) == 4 and all(expected)
        assert path.values(new, attribute) == expected


def test_a_copied_connection_can_stay_idle_after_a_large_transfer(path):
    old, new = path.gateways
    pairs = path.connect(socket.SOCK_STREAM)
    scales = path.window_scales(old)
    assert len(scales) == 2 and all(min(each) > 0 for each in scales)
    for previous, gateway in ((old, new), (new, old)):
        path.move(previous, gateway)
        assert min(path.timeouts_after_transfer(gateway, pairs)) > FOUR_DAYS
        # Without the scales, the timeout is short only if the sender gets far enough ahead.
        assert path.window_scales(gateway) == scales


def test_a_copy_does_not_keep_the_short_timeout_of_data_in_flight(path):
    """The old gateway can see the acknowledgment between the copy and the move."""
    old, new = path.gateways
    pairs = path.connect(socket.SOCK_STREAM)
    shell(path.client, f"ip link set gw{path.zones[old]} nomaster")
    for _client, reply in pairs:
        reply(b"!")
    assert max(path.values(old, netlink.TIMEOUT)) <= 300
    assert path.load(new, path.export(old)) == 2
    assert min(path.values(new, netlink.TIMEOUT)) > FOUR_DAYS


def test_offloaded_connections_are_copied(path, monkeypatch):
    """The kernel dumps an offloaded entry without its timeout and TCP state. The test removes both from a real dump."""
    request = Conntrack._request

    def offloaded(*arguments):
        for message in request(*arguments):
            yield netlink.pack(
                {key: value for key, value in netlink.attributes(message) if key not in (netlink.TIMEOUT, netlink.PROTOINFO)}
            )

    old, new = path.gateways
    pairs = path.connect(socket.SOCK_STREAM)
    # An ICMP entry has no TCP state either.
    shell(path.client, f"ping -qc 1 {path.inner}1")
    with monkeypatch.context() as patch:
        patch.setattr(Conntrack, "_request", offloaded)
        entries = path.export(old)
    assert path.load(new, entries) == 2
    assert min(path.values(new, netlink.TIMEOUT)) > FOUR_DAYS
    path.activate(new)
    assert min(path.timeouts_after_transfer(new, pairs)) > FOUR_DAYS
    assert path.window_scales(new) == [(14, 14)] * 2


@pytest.mark.parametrize("limit", ["MAX_ENTRIES", "MAX_LOAD", "SECONDS"])
@pytest.mark.parametrize("path", ["ip"], indirect=True)
def test_limits(path, monkeypatch, limit):
    old, new = path.gateways
    path.connect(socket.SOCK_STREAM)
    with monkeypatch.context() as patch, pytest.raises(Refused):
        patch.setattr(nat_state, limit, -1)
        path.load(new, path.export(old))
    assert not path.export(new)


def test_zones_of_the_host_and_of_other_routers_are_left_alone(tmp_path, schema_root, request):
    """The router option snat-ct-zone can select such a zone."""
    server = Server(tmp_path, schema_root, "Open_vSwitch")
    request.addfinalizer(server.stop)
    zones = {"a_dnat": 1, "a_snat": 2, "b_dnat": 3, "b_snat": 0, "c_dnat": 4, "c_snat": 5, "other_snat": 5}
    keys = [f"external_ids:ct-zone-{name}={zone}" for name, zone in zones.items()]
    vsctl = ["ovs-vsctl", f"--db={server.endpoint}", "--no-wait"]
    subprocess.run([*vsctl, "set", "Open_vSwitch", ".", "external_ids:system-id=hv0"], check=True)
    subprocess.run([*vsctl, "add-br", "br-int", "--", "set", "Bridge", "br-int", *keys], check=True)
    routers = [{"name": name, "datapath": "unused"} for name in "abc"]
    found = nat_state._await_zones({"ovs_connection": [server.endpoint], "timeout": 10, "chassis": "hv0", "routers": routers})
    assert found == {"a/dnat": 1, "a/snat": 2, "b/dnat": 3, "c/dnat": 4}
