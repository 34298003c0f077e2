# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The subset carrier of health_info, with a real Open vSwitch and veth pairs as cables."""

from __future__ import annotations

import subprocess
import threading
import time

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import HalfDone, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.health import carrier
from ansible_collections.overlay.ovn.plugins.module_utils.host.links import cables

from ...support.servers import Server
from ..health.conftest import run
from .conftest import DEADLINE, ip

pytestmark = pytest.mark.once


@pytest.fixture
def host(host, monkeypatch):
    """Without any local route, the kernel lets a socket bind to every address."""
    ip("link", "set", "lo", "up")
    monkeypatch.setattr(cables, "CABLE_KINDS", (*cables.CABLE_KINDS, "macvlan"))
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


def cabled_bridge(host, bridge, cable):
    """A macvlan stands in for a physical port, and a running guest gives the bridge itself a carrier."""
    ip("link", "add", bridge, "up", "type", "bridge")
    host.card(f"{cable}-low")
    ip("link", "add", cable, "link", f"{cable}-low", "up", "master", bridge, "type", "macvlan")
    host.card(f"{bridge}-guest")
    ip("link", "set", f"{bridge}-guest", "master", bridge)


def test_a_linux_bridge_with_two_uplinks(host):
    cabled_bridge(host, "br0", "eth1")
    attach(host, "br0")
    attach(host, "br0", "OTHER")
    expect(host, "up", eth1="up")
    ip("link", "set", "eth1-low-wire", "down")
    expect(host, "failed", eth1="no carrier")
    # Without any cable, a guest may be the router.
    ip("link", "delete", "eth1")
    expect(host, "unknown")
    ip("link", "delete", "br0-guest")
    expect(host, "failed", br0="no carrier")


def make_parent(host, kind, number):
    """Return the name of a parent and of the far end of its cable."""
    cable = f"eth{number}"
    if kind == "linux":
        cabled_bridge(host, f"br{number}", cable)
        return f"br{number}", f"{cable}-low-wire"
    host.card(cable, up=kind == "ovs")
    if kind == "ovs":
        host.run("bridge", name=f"br{number}", datapath_type="netdev")
        host.run("port", name=cable, bridge=f"br{number}")
    return f"br{number}" if kind == "ovs" else cable, f"{cable}-wire"


@pytest.mark.parametrize(("old", "new"), [("card", "card"), ("card", "linux"), ("linux", "linux"), ("linux", "card"), ("card", "ovs")])
def test_a_new_parent_needs_a_carrier(host, old, new):
    (first, old_wire), (second, new_wire) = make_parent(host, old, 1), make_parent(host, new, 2)
    attach(host, first)
    expect(host, "up", eth1="up")
    ip("link", "set", new_wire, "down")
    time.sleep(1.2)
    change = {"name": "UPLINK", "parent": second, "datapath_type": "netdev"}
    assert "parent: " in str(host.run("uplink", check=True, **change)["warnings"])
    with pytest.raises(HalfDone, match="^parent: .*eth2"):
        host.run("uplink", **change, wait_timeout=0)
    expect(host, "up", eth1="up")
    threading.Timer(1, ip, ["link", "set", new_wire, "up"]).start()
    host.run("uplink", **change, wait_timeout=DEADLINE)
    expect(host, "up", eth2="up")
    assert not host.run("uplink", **change)["changed"]
    # A dead uplink may move anywhere.
    for wire in (old_wire, new_wire):
        ip("link", "set", wire, "down")
    expect(host, "failed", eth2="no carrier")
    assert host.run("uplink", **{**change, "parent": first}, wait_timeout=0)["changed"]


def test_force_and_a_routed_bridge_need_no_carrier(host):
    host.card("eth1")
    ip("link", "add", "br0", "up", "type", "bridge")
    change = {"name": "UPLINK", "parent": "br0", "datapath_type": "netdev", "wait_timeout": 0}
    attach(host, "eth1")
    expect(host, "up", eth1="up")
    with pytest.raises(HalfDone, match="^parent: "):
        host.run("uplink", **change)
    assert host.run("uplink", **change, force=True)["changed"]
    attach(host, "eth1")
    expect(host, "up", eth1="up")
    ip("address", "add", "198.18.1.1/24", "dev", "br0")
    assert host.run("uplink", **change)["changed"]


def test_a_module_on_the_gateway_moves_no_network_to_a_dead_cable(host, short_path, schema_root):
    """As in the quick start, the northbound database runs on the only chassis, and nothing reports failures."""
    for directory in ("ovn", "openvswitch"):
        (short_path / directory).mkdir()
    (short_path / "openvswitch/db.sock").symlink_to(host.server.endpoint.removeprefix("unix:"))
    subprocess.run(["ovs-vsctl", f"--db={host.server.endpoint}", "set", "Open_vSwitch", ".", "external_ids:system-id=here"], check=True)
    uplinks = []
    for number, name in enumerate(("UPLINK", "OTHER"), 1):
        host.card(f"eth{number}")
        attach(host, f"eth{number}", name)
        uplinks.append({"name": name, "ipv4_gateway": f"198.18.{number}.1/24", "ipv4_ovn_ranges": [f"198.18.{number}.5-198.18.{number}.9"]})
    northbound = Server(short_path / "ovn", schema_root, "OVN_Northbound")

    def move(uplink, **options):
        network = {"name": "web", "ipv4_address": "10.1.1.1/24", "ipv4_nat": True, "ipv6_address": "none", "chassis": ["here"]}
        connection = {"nb_connection": [northbound.endpoint], "wait": "none", "wait_timeout": 0}
        return run("networks", uplinks=uplinks, networks=[{**network, "network": uplink}], **connection, **options)["changed"]

    try:
        assert move("OTHER")
        ip("link", "set", "eth1-wire", "down")
        expect(host, "failed", eth1="no carrier")
        with pytest.raises(InvalidInput) as error:
            move("UPLINK")
        assert [fault.where for fault in error.value.faults] == ["networks[0].network"]
        assert move("UPLINK", force=True) and move("OTHER")
    finally:
        northbound.stop()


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
    assert carrier.uplink_state(Simulated(states), devices, {"name": "UPLINK", "gateways": []})["state"] == expected
