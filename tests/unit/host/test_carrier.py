# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The subset carrier of health_info, with a real Open vSwitch and veth pairs as cables."""

from __future__ import annotations

import threading
import time

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.health import carrier

from ..health.conftest import run
from .conftest import DEADLINE, ip

pytestmark = pytest.mark.once


@pytest.fixture
def host(host):
    """Without any local route, the kernel lets a socket bind to every address."""
    ip("link", "set", "lo", "up")
    return host


def read(host, wait=0):
    uplinks = [{"name": "UPLINK", "gateways": ["198.18.1.1"]}]
    result = run("health_info", gather=["carrier"], uplinks=uplinks, ovs_connection=[host.server.endpoint], wait_timeout=wait)
    return result["carrier"]["uplinks"]["UPLINK"]


def expect(host, state, **interfaces):
    deadline = time.monotonic() + DEADLINE
    while True:
        found = read(host)
        if (found["state"], {each["name"]: each["state"] for each in found["interfaces"]}) == (state, interfaces):
            return
        assert time.monotonic() < deadline, found
        time.sleep(0.1)


def attach(host, parent, name="UPLINK"):
    host.run("uplink", name=name, parent=parent, datapath_type="netdev")


def test_an_interface(host):
    expect(host, "unknown")
    host.card("eth1")
    attach(host, "eth1")
    expect(host, "up", eth1="up")
    ip("link", "set", "eth1-wire", "down")
    expect(host, "failed", eth1="no carrier")
    threading.Timer(1, ip, ["link", "set", "eth1-wire", "up"]).start()
    assert read(host, DEADLINE)["state"] == "up"
    ip("link", "delete", "eth1")
    expect(host, "failed", eth1="missing")


def test_a_bond_on_an_open_vswitch_bridge(host):
    host.card("eth1")
    host.card("eth2")
    host.run("bridge", name="br-ex", datapath_type="netdev")
    host.run("bond", name="bond0", bridge="br-ex", interfaces=["eth1", "eth2"])
    host.run("port", name="mgmt", bridge="br-ex", type="internal")
    attach(host, "br-ex")
    expect(host, "up", eth1="up", eth2="up")
    ip("link", "set", "eth1-wire", "down")
    expect(host, "unknown", eth1="no carrier", eth2="up")
    ip("link", "set", "eth2-wire", "down")
    expect(host, "failed", eth1="no carrier", eth2="no carrier")
    # The host itself is the router.
    ip("address", "add", "198.18.1.1/24", "dev", "br-ex")
    expect(host, "unknown")
    ip("address", "flush", "dev", "br-ex")
    host.run("bridge", name="br-other", datapath_type="netdev")
    host.run("patch", bridge="br-ex", name="to-other", peer_bridge="br-other", peer="to-ex")
    expect(host, "unknown", eth1="no carrier", eth2="no carrier", **{"to-other": "unknown"})


def test_a_linux_bridge_with_two_uplinks(host):
    ip("link", "add", "br0", "up", "type", "bridge")
    attach(host, "br0")
    attach(host, "br0", "OTHER")
    expect(host, "unknown")
    host.card("eth1")
    ip("link", "set", "eth1", "master", "br0")
    expect(host, "up", eth1="up")
    ip("link", "set", "eth1-wire", "down")
    expect(host, "failed", eth1="no carrier")
    # A guest may be the router, but it does not prove that the host's cable works.
    host.card("guest")
    ip("link", "set", "guest", "master", "br0")
    expect(host, "unknown", eth1="no carrier", guest="up")


class Simulated:
    """The uplink's bridge on a host whose kernel has bonds, VLANs and physical interfaces."""

    bridges = ["br-ex", "br-shared"]

    def __init__(self, states):
        self.states = states

    def mapped_bridge(self, _uplink):
        return "br-ex"

    def links(self, _bridge):
        return [{"name": name, "type": "", "state": state} for name, state in self.states.items()]


@pytest.mark.parametrize(
    ("states", "expected"),
    [
        ({"eth1": "no carrier", "eth2": "up"}, "up"),
        ({"bond0": "up"}, "up"),
        ({"bond0": "no carrier"}, "failed"),
        ({"bond0.100": "up"}, "up"),
        ({"bond0.100": "no carrier"}, "failed"),
        ({"br0.100": "up"}, "unknown"),
        ({"br-shared.100": "up"}, "unknown"),
    ],
)
def test_bonds_and_vlans(states, expected):
    devices = {
        "bond0": {"linkinfo": {"info_kind": "bond"}},
        "br0": {"linkinfo": {"info_kind": "bridge"}},
        **{f"{lower}.100": {"link": lower, "linkinfo": {"info_kind": "vlan"}} for lower in ("bond0", "br0", "br-shared")},
    }
    assert carrier._uplink(Simulated(states), devices, {"name": "UPLINK", "gateways": []})["state"] == expected
