# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Instances that their own tools stop and start get their NICs back without a task."""

from __future__ import annotations

import subprocess
import time

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.links import Links
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.names import nic_link

from ...support.host_system import start, units
from .conftest import ip, reaches
from .test_nics import DEFAULTS

LSP = "overlay-net1-instance-c1-eth0"


@pytest.fixture
def ready(host):
    """A host with its integration bridge, which answers pings in place of other instances."""
    host.run("bridge", name="br-int", datapath_type="netdev")
    ip("address", "add", "10.9.0.1/24", "dev", "br-int")
    ip("link", "set", "br-int", "up")
    return host


@pytest.fixture
def instance(namespaces):
    return namespaces.add()


@pytest.fixture
def persistent_netns(namespaces):
    """A name for a namespace that a task creates."""
    name = namespaces.add()
    ip("netns", "delete", name)
    return name


def instance_reaches_others(space: str) -> bool:
    ip("-n", space, "address", "replace", "10.9.0.2/24", "dev", "eth0")
    return reaches(space, "10.9.0.1")


def test_a_container_that_joins_a_persistent_namespace_has_its_nic_after_each_start(ready, persistent_netns):
    nic = {"iface_id": LSP, "netns": persistent_netns, "persistent": True, "mtu": 1400, "hwaddr": "00:16:3e:01:02:03"}
    ready.four_steps("nic", **nic)
    for _life in range(2):
        container = ["nsenter", f"--net=/run/netns/{persistent_netns}", "ip", "link", "show", "eth0", "up"]
        assert "00:16:3e:01:02:03" in subprocess.run(container, check=True, capture_output=True, text=True).stdout
        assert instance_reaches_others(persistent_netns)
    assert not ready.run("nic", **nic)["changed"]


def test_a_persistent_namespace_and_its_nics_exist_after_a_reboot(ready, persistent_netns):
    nic = {**DEFAULTS, "netns": persistent_netns, "persistent": True}
    nics = [{**nic, "iface_id": f"{LSP}{number}", "guest_name": f"eth{number}"} for number in range(2)]
    ready.four_steps("nics", nics=nics)
    ip("netns", "delete", persistent_netns)
    until_gone(*(nic_link(nic["iface_id"]) for nic in nics))
    start(ready)
    start(ready)
    assert not ready.run("nics", nics=nics)["changed"]
    ready.four_steps("nics", nics=[{**nic, "state": "absent"} for nic in nics])
    assert not units(ready) and "eth" not in ip("-n", persistent_netns, "link")


def test_a_process_in_a_persistent_namespace_keeps_its_nic_when_it_moves(ready, persistent_netns):
    ready.run("nic", iface_id=LSP, netns=persistent_netns, persistent=True)
    assert ready.run("nics", nics=[])["busy"] == []
    container = subprocess.Popen(["nsenter", f"--net=/run/netns/{persistent_netns}", "sleep", "60"])
    time.sleep(0.5)
    assert ready.run("nics", nics=[])["busy"] == [LSP]
    container.kill()
    container.wait()


def test_every_nic_in_a_persistent_namespace_is_persistent(ready, persistent_netns):
    """Setting the option on one NIC is enough for all NICs of the instance."""
    nics = [
        {**DEFAULTS, "iface_id": f"{LSP}{number}", "netns": persistent_netns, "guest_name": f"eth{number}", "persistent": not number}
        for number in (1, 0)
    ]
    ready.four_steps("nics", nics=nics)
    assert len(units(ready)) == 2


@pytest.mark.parametrize("name", ["/run/netns/c1", "4711", "-n", ""])
def test_a_persistent_namespace_needs_a_name(ready, name):
    with pytest.raises(InvalidInput, match="netns: .*(not a valid name|is required)"):
        ready.run("nic", iface_id=LSP, netns=name, persistent=True)


def test_an_interface_that_an_instance_creates_is_attached_when_it_starts(ready, instance):
    """The kernel datapath attaches it at every start (tests/kernel). The userspace datapath stays bound to the first interface."""
    nic = {"iface_id": LSP, "type": "link", "name": "c1-host"}
    result = ready.four_steps("nic", **nic, wait=True)
    assert "c1-host" in result["warnings"][0]
    ip("link", "add", "c1-host", "up", "type", "veth", "peer", "name", "eth0", "netns", instance)
    ip("-n", instance, "link", "set", "eth0", "up")
    assert instance_reaches_others(instance)
    assert ready.run("nics", nics=[])["busy"] == [LSP], "who moves it is told that it still runs here"
    ready.four_steps("nic", iface_id=LSP, state="absent")
    assert "c1-host" in ip("link"), "it is the instance's"


def test_a_container_keeps_its_nic_until_it_has_the_new_one(ready, instance):
    """Otherwise changing the NIC of a running container would disconnect it."""
    ready.run("nic", iface_id=LSP, netns=instance)
    with pytest.raises(InvalidInput, match=f"name: .*ip link delete {nic_link(LSP)}"):
        ready.run("nic", iface_id=LSP, type="link", name="c1-host")
    assert instance_reaches_others(instance)


def test_the_interface_of_a_running_instance_is_not_purged(ready, instance):
    nic = {**DEFAULTS, "iface_id": LSP, "type": "link", "name": "c1-host"}
    ip("link", "add", "c1-host", "up", "type", "veth", "peer", "name", "eth0", "netns", instance)
    ready.run("nics", nics=[nic])
    ready.run("nics", nics=[], purge=True, allow_empty=True)
    assert "c1-host" in ip("link")


def test_an_interface_that_the_host_uses_is_not_attached_to_an_instance(ready):
    ready.card("eth1")
    ip("address", "add", "198.18.9.9/24", "dev", "eth1")
    with pytest.raises(InvalidInput, match="name: eth1 has the address 198.18.9.9/24"):
        ready.run("nic", iface_id=LSP, type="link", name="eth1")
    with pytest.raises(InvalidInput, match="name: .*is required for a NIC of type link"):
        ready.run("nic", iface_id=LSP, type="link")


def until_gone(*names: str) -> None:
    """Wait for the kernel, which deletes a namespace asynchronously."""
    deadline = time.monotonic() + 10
    with Links() as links:
        while set(names) & set(links.names()):
            assert time.monotonic() < deadline, links.names()
            time.sleep(0.01)
