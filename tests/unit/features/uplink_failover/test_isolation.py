# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Only the active gateway speaks for a router on the physical network, even after gateways have lost each other."""

from __future__ import annotations

import os
import signal
import time
from contextlib import ExitStack, contextmanager

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover import announcements, central
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover.fence import Fence
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover.peers import Peers
from ansible_collections.overlay.ovn.plugins.module_utils.health.openflow import open_bridge
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ....support.fabric import wait_for_chassis
from ....support.lan import ROUTER, Lan
from ....support.northd import ovn_version
from ...health.conftest import run
from .hosts import Hosts, until

pytestmark = [pytest.mark.root, pytest.mark.integration, pytest.mark.each_release]
IPV4 = {"ipv4_gateway": f"{ROUTER[4]}/24", "ipv4_ovn_ranges": ["198.18.16.100-198.18.16.199"]}
IPV6 = {"ipv6_gateway": f"{ROUTER[6]}/64"}
RARP = bytes.fromhex("8035000108000604")


def is_affected():
    return (23, 9) <= ovn_version()[:2] <= (25, 3)


def rarps(chassis, mac):
    return (chassis.folder / "lan.pcap").read_bytes().count(bytes.fromhex(mac.replace(":", "")) + RARP)


def fenced_ports(chassis):
    with open_bridge(chassis.folder / "br-ext.mgmt", 30) as bridge:
        return [flow.in_port for flow in bridge.flows() if flow.priority == 65535]


@contextmanager
def frozen(*processes):
    for each in processes:
        os.kill(each.pid, signal.SIGSTOP)
    try:
        yield
    finally:
        for each in processes:
            os.kill(each.pid, signal.SIGCONT)


@pytest.fixture(scope="module")
def deployed(tmp_path_factory, schema_root):
    with ExitStack() as stack:
        site = Hosts(tmp_path_factory.mktemp("h"), schema_root, stack)
        site.lan = Lan([each.chassis for each in site.hosts[:2]], stack)
        (site.network,) = run("networks_info", **site.connections)["networks"]
        site.standby, site.active = (
            site.hosts[int(each["name"][-1])] for each in sorted(site.network["chassis"], key=lambda each: each["priority"])
        )
        yield site


@pytest.fixture
def site(deployed):
    deployed.await_health()
    until(lambda: answering(deployed) == {deployed.active.name})
    return deployed


def answering(site):
    """Return the gateways that answer an ARP request for the router."""
    address = site.network["uplink_ipv4_address"]
    site.lan.resolve([address], 1)
    time.sleep(0.3)
    return {name for _mac, name in site.lan.answers.get(address, ())}


def test_a_lease_fences_a_standby_that_has_claimed_the_router(site):
    """The standby loses the database, then the active gateway, and then the third chassis."""
    both, monitor = {site.active.name, site.standby.name}, site.standby.processes[-1]
    with frozen(*(each.member.process for each in site.hosts)), site.split():
        until(lambda: answering(site) == both)
        with site.without_tunnels(site.standby):
            until(lambda: fenced_ports(site.standby.chassis))
            until(lambda: answering(site) == {site.active.name})
            with frozen(monitor):
                until(lambda: not fenced_ports(site.standby.chassis), 15)
                until(lambda: answering(site) == both, 15)
            until(lambda: answering(site) == {site.active.name})
    until(lambda: "no longer fences" in site.journal() and not fenced_ports(site.standby.chassis))
    assert not fenced_ports(site.active.chassis)


@pytest.mark.long
def test_the_router_is_announced_after_a_split(site):
    if ovn_version() < (23, 9):
        pytest.skip("ovn-northd deletes the entry at once.")
    mac = site.network["hwaddr"]
    with site.split():
        until(site.reports)
        time.sleep(20)  # all earlier announcements end
        site.lan.ports[mac] = site.standby.name
    until(lambda: site.lan.ports[mac] == site.active.name, 30)


def test_the_fence_stays_until_ovn_controller_is_connected(fabric):
    chassis = fabric.chassis_of("outside")
    fabric.attach([])
    fence = Fence(chassis.folder, str(chassis.folder))

    def is_closed_without_sessions():
        fence.follow(Peers())
        return fence.is_closed

    for remote, stays in ((fabric.southbound.endpoint, False), (f"unix:{chassis.folder}/missing", True)):
        chassis.vsctl(f"set Open_vSwitch . external_ids:ovn-remote={remote}")
        until(lambda stays=stays: fence.follow(Peers(count=2, has_expired=True)) or is_closed_without_sessions() == stays)
    chassis.controller.stop()
    assert is_closed_without_sessions()


@pytest.mark.parametrize(
    ("uplink", "own_rarps"),
    [(IPV4 | IPV6, 0), pytest.param({**IPV6, "shared_switch": True}, 5, marks=pytest.mark.long)],
    ids=["dual stack", "IPv6 on a shared switch"],
)
def test_only_the_active_gateway_announces_and_the_column_is_restored(fabric, monkeypatch, uplink, own_rarps):
    """ovn-controller announces a router without an IPv4 address with its own series of RARP."""
    common = {"network": "UPLINK", "ipv4_address": "none", "ipv6_nat": True, "chassis": ["hv0", "hv1"], "chassis_order": ["hv0", "hv1"]}
    networks = [{"name": f"n{number}", "ipv6_address": f"fd42:10:{number}::1/64", **common} for number in (1, 2)]
    active, standby = fabric._cabling[0]
    southbound = fabric.southbound.session()

    def entries():
        (rows,) = southbound.read([op.select("Port_Binding", [], ["nat_addresses"])])
        return {entry for row in rows for entry in row["nat_addresses"]}

    with ExitStack() as stack:
        lan = Lan([active, standby], stack)
        fabric.attach([])
        result = run("networks", uplinks=[{"name": "UPLINK", **uplink}], networks=networks, nb_connection=[fabric.northbound.endpoint])
        macs = [each["hwaddr"] for each in result["networks"]]
        until(lambda: all(mac in lan.ports for mac in macs))
        until(lambda: not is_affected() or all(rarps(active, mac) >= own_rarps for mac in macs))
        wait_for_chassis(fabric.northbound)
        before, counts = entries(), [[rarps(each, mac) for mac in macs] for each in (active, standby)]
        monkeypatch.setattr(announcements, "STEPS", ((0, False), (0, True), (0, True)))
        announcer = announcements.Announcer(southbound, lambda: central._movable_ports(fabric.northbound.session()))
        for _step in announcements.STEPS:
            announcer.run()
        assert before <= entries() and len(entries() - before) == (2 if is_affected() else 0)
        if is_affected():
            until(lambda: all(rarps(active, mac) > count for mac, count in zip(macs, counts[0])), 15)
            assert [rarps(standby, mac) for mac in macs] == counts[1]
            assert not southbound.read([op.select("MAC_Binding", [["ip", "==", announcements.NO_ADDRESS]], ["ip"])])[0]
        central.withdraw({"nb_connection": [fabric.northbound.endpoint], "sb_connection": [fabric.southbound.endpoint], "timeout": 30})
        assert entries() == before
