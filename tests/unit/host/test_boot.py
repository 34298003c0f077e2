# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""At boot, a host creates its uplinks before ovn-controller attracts traffic, and the TAPs of its virtual machines.

The next run changes nothing.
"""

from __future__ import annotations

import shlex
import subprocess
from dataclasses import replace

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.host.links import boot
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.actions import SetLink
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.links import Links
from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.parent import UplinkParent
from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.physical import physical_wire
from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.rows import read_wiring
from ansible_collections.overlay.ovn.plugins.module_utils.host.uplink.spec import Uplink

from ...support.host_system import WANTS, start, units
from .conftest import Host, ip
from .uplinks import ABSENT, ALIAS, INNER, NATIVE, OVS, PHYSICAL, linux_bridge, operators_bridge


def attach_physical_uplink(host: Host, **options) -> None:
    host.card("eth1", up=False)
    host.four_steps("uplink", **PHYSICAL, **options)


def test_a_physical_interface_is_brought_up_at_boot(host):
    attach_physical_uplink(host, mtu=1400)
    ip("link", "set", "eth1", "down", "mtu", "1500")
    for key, value in (("disable_ipv6", "0"), ("forwarding", "1")):
        with open(f"/proc/sys/net/ipv6/conf/eth1/{key}", "w", encoding="ascii") as file:
            file.write(value)
    start(host)
    assert not host.run("uplink", **PHYSICAL, mtu=1400)["changed"]


def test_the_veth_pair_of_a_linux_bridge_is_created_at_boot(host):
    linux_bridge()
    host.four_steps("uplink", **NATIVE)
    ip("link", "delete", INNER)
    ip("link", "set", "br0", "address", "52:54:00:00:00:01")
    start(host)
    start(host)  # by hand, on a host where all is well
    assert not host.run("uplink", **NATIVE)["changed"]


def test_a_vlan_is_created_at_boot(host):
    host.card("eth1", up=False)
    if subprocess.run(
        ["ip", "link", "add", "link", "eth1", "name", "probe", "type", "vlan", "id", "9"], check=False, capture_output=True
    ).returncode:
        pytest.skip("this kernel has no VLAN interfaces")
    ip("link", "delete", "probe")
    host.four_steps("uplink", **PHYSICAL, vlan=7, gvrp=True)
    ip("link", "delete", "eth1.7")
    ip("link", "set", "eth1", "down")
    start(host)
    assert not host.run("uplink", **PHYSICAL, vlan=7, gvrp=True)["changed"]


def test_the_unit_is_deleted_with_the_uplink_or_when_no_longer_needed(host):
    attach_physical_uplink(host)
    assert len(units(host)) == 1
    operators_bridge(host)
    host.four_steps("uplink", **OVS)
    assert not units(host), "an Open vSwitch bridge is there after a start by itself"
    host.four_steps("uplink", **PHYSICAL)
    host.four_steps("uplink", **ABSENT)
    assert not units(host)


def test_the_tap_of_a_virtual_machine_is_created_at_boot(host):
    host.run("bridge", name="br-int", datapath_type="netdev")
    nic = {"iface_id": "vm1-eth0", "type": "tap", "name": "vm1", "user": "64055", "mtu": 1400}
    host.four_steps("nic", **nic)
    ip("link", "delete", "vm1")
    start(host)
    start(host)
    assert not host.run("nic", **nic)["changed"]
    host.four_steps("nic", iface_id="vm1-eth0", state="absent")
    assert not units(host)


def test_a_disabled_unit_is_enabled_again(host):
    attach_physical_uplink(host)
    for path in (host.folder / "units" / WANTS).iterdir():
        path.unlink()
    host.four_steps("uplink", **PHYSICAL)
    assert len(units(host)) == 1


def test_a_host_without_systemd(host, monkeypatch):
    monkeypatch.setattr(boot, "UNITS", str(host.folder / "none"))
    attach_physical_uplink(host)
    assert not units(host)


def test_special_characters_are_escaped_for_systemd():
    text = boot.unit_text(boot.Unit("name", "Links of 50%$A'", (SetLink("eth1", alias="""it's "50%" $A \\ """),)))
    assert "Description=Links of 50%%$A'\n" in text
    assert r'ExecStart=ip link set eth1 alias "it' + r"'s \"50%%\" $$A \\ " + '"\n' in text


def test_a_unit_that_is_still_retrying_does_not_run_its_old_commands(host):
    """systemd keeps the unit text with which it started."""
    attach_physical_uplink(host)
    (name,) = units(host)
    path = host.folder / "units" / f"{name}"
    condition = next(line for line in path.read_text().splitlines() if line.startswith("ExecCondition=")).partition("=")[2]
    assert subprocess.run(shlex.split(condition), check=False).returncode == 0
    host.run("uplink", **PHYSICAL, mtu=1400)
    assert subprocess.run(shlex.split(condition), check=False).returncode == 1
    host.run("uplink", **ABSENT)
    assert subprocess.run(shlex.split(condition), check=False, capture_output=True).returncode == 2


def test_a_vlan_that_becomes_the_parent_is_recreated_at_boot(host):
    host.card("eth1", up=False)
    with Links() as links:
        vlan = replace(links.get("eth1"), name="eth1.7", kind="vlan", vlan=7, peer=links.get("eth1").index, alias=ALIAS)
        uplink = Uplink("UPLINK", parent="eth1.7")
        wire = physical_wire(
            links, uplink, UplinkParent("physical", "eth1.7", vlan, links.get("eth1")), read_wiring(host.server.session(), uplink)
        )
    assert "ip link add link eth1 name eth1.7 type vlan id 7" in boot.unit_text(wire.at_boot)
