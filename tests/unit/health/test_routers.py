# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Send the router probe through real flows to a Linux gateway, and break each part of the path."""

from __future__ import annotations

import os
import re
import shlex
import subprocess
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.health import router_probe
from ansible_collections.overlay.ovn.plugins.module_utils.health.capture import COOKIE, Capture
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health import router_plan
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.report import build_report
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.site import Site

from ...support.fabric import wait_for_chassis
from .conftest import inspect, run, summary
from .upstream import Upstream

pytestmark = pytest.mark.skipif(os.geteuid() != 0 or not os.path.exists("/dev/net/tun"), reason="needs root and /dev/net/tun")
UPLINK = {
    "name": "UPLINK",
    "ipv4_gateway": "198.18.1.1/24",
    "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.199"],
    "ipv4_routes": ["10.10.0.0/16"],
    "ipv6_gateway": "fd42:18:1::1/64",
    "ipv6_ovn_ranges": ["fd42:18:1::100-fd42:18:1::1ff"],
    "ipv6_routes": ["fd42:10::/32"],
}
NIC = {"network": "net1", "instance": "vm", "ipv4_address": "10.10.1.5", "requested_chassis": "hv0"}
IGNORE_PINGS = "echo 1 > /proc/sys/net/ipv4/icmp_echo_ignore_all; echo 1 > /proc/sys/net/ipv6/icmp/echo_ignore_all"
IGNORE_TCP = "ip rule add ipproto tcp blackhole; ip -6 rule add ipproto tcp blackhole"


def network(number, nat=True, **options):
    return {
        "name": f"net{number}",
        "network": "UPLINK",
        "ipv4_address": f"10.10.{number}.1/24",
        "ipv6_address": f"fd42:10:{number}::1/64",
        "ipv4_nat": nat,
        "ipv6_nat": nat,
        "chassis": ["hv0"],
        **options,
    }


class Gateway:
    """The gateway chassis of the fabric, and its upstream router."""

    def __init__(self, fabric, stack):
        self.fabric, self.stack, self.chassis = fabric, stack, fabric.chassis_of("outside")
        self.north = {"nb_connection": [fabric.northbound.endpoint]}
        self.upstream = Upstream("up", self.chassis, stack, UPLINK["ipv4_gateway"], UPLINK["ipv6_gateway"])
        (self.chassis.folder / "db.sock").symlink_to(self.chassis.server.socket)
        (self.chassis.folder / "ovs-vswitchd.ctl").symlink_to(self.chassis.folder / "vswitchd.ctl")

    def deploy(self, *networks, **uplink):
        uplink = {name: value for name, value in {**UPLINK, **uplink}.items() if value}
        run("networks", uplinks=[uplink], networks=list(networks), network_nics=[NIC], **self.north)
        self.chassis.vsctl(
            *(f"wait-until Interface patch-br-int-to-overlay-{each['name']}-ls-ext-lsp-provider ofport>0" for each in networks)
        )
        self.fabric.attach([NIC])

    def ctl(self, command):
        program, *arguments = shlex.split(command)
        server = {"ovn-nbctl": self.fabric.northbound, "ovn-sbctl": self.fabric.southbound, "ovs-vsctl": self.chassis.server}[program]
        subprocess.run([program, f"--db={server.endpoint}", *arguments], check=True)

    def follow(self, report):
        """Run the commands in the remedies."""
        for each in report["findings"]:
            if not each["caused_by"]:
                self.ctl(re.search(r"un '(.+)' on ", each["remedy"])[1])

    def plan(self, **options):
        wait_for_chassis(self.fabric.northbound)
        databases = {**self.north, "sb_connection": [self.fabric.southbound.endpoint]}
        site = Site(
            run("networks_info", **databases),
            {},
            {"central": ""},
            {"hv0": "hv0"},
            {"sync": run("sync_info", diagnostics=True, **databases)},
        )
        site.shared["probes"] = list(router_plan.plan_probes(site, **options))
        return site

    def status(self, site=None):
        """Return the report, with the `stages` of the probes."""
        site = site or self.plan()
        health = inspect(self.chassis.folder, "forwarding", routers=router_plan.arguments(site, "hv0"))
        assert not health["errors"]
        report = build_report(Site(site.info, {"hv0": {"health": health}}, site.central, site.system_ids, site.shared))["health"]
        return {**report, "stages": [each["stage"] for each in health["routers"]]}

    def expect(self, stages, *findings):
        report = self.status()
        assert (report["stages"], summary(report)) == (stages.split(), list(findings)), report["findings"]
        return report

    def temporary_flows(self):
        return [
            line
            for bridge in ("br-int", "br-ext")
            for line in self.chassis.appctl("bridge/dump-flows", bridge).splitlines()
            if "id=28534" in line
        ]


@pytest.fixture(name="gateway")
def _gateway(fabric):
    with ExitStack() as stack:
        yield Gateway(fabric, stack)


@pytest.mark.each_release
def test_a_working_path_and_dead_ones(gateway):
    gateway.deploy(network(1), network(2, ipv4_l3only=True, ipv6_address="none"))
    gateway.expect("ANSWERED ANSWERED ANSWERED")
    gateway.ctl("ovn-nbctl lr-policy-add overlay-net1-lr 900 'ip4.src == 10.10.1.0/24' drop")
    gateway.ctl("ovn-nbctl lr-policy-add overlay-net1-lr 900 'ip6.dst == fd42:10:1::/64' drop")
    gateway.follow(gateway.expect("ROUTED REPLY_ROUTED ANSWERED", "error unmanaged-drop", "error unmanaged-drop"))
    gateway.upstream.run("ip link set eth0 address 02:00:00:00:00:99")
    gateway.follow(gateway.expect("SENT SENT SENT", "error gateway-mac hv0", "error gateway-mac hv0"))
    gateway.upstream.run(IGNORE_PINGS)
    gateway.expect("ANSWERED ANSWERED ANSWERED")
    assert not gateway.temporary_flows()


@pytest.mark.long
@pytest.mark.once
def test_a_silent_gateway_is_an_error_only_if_it_is_down_or_must_answer(gateway):
    gateway.deploy(network(1))
    gateway.upstream.run(IGNORE_PINGS, IGNORE_TCP)
    gateway.expect("SENT SENT", "warning router-path-unconfirmed hv0")
    assert summary(gateway.status(gateway.plan(answering=["UPLINK"]))) == ["error router-path hv0"] * 2
    gateway.upstream.run("ip address flush dev eth0")
    gateway.expect("SENT SENT", "error router-path hv0", "error router-path hv0")


@pytest.mark.once
def test_without_nat_the_instance_receives_nothing(gateway):
    gateway.deploy(network(1, nat=False), network(2, nat=False), network(3))
    gateway.upstream.run("ip route add 10.10.0.0/16 dev eth0", "ip route add fd42:10:1::/64 via fd42:18:1::100")
    assert any("net2" in each for each in gateway.expect("ANSWERED ANSWERED SENT SENT ANSWERED ANSWERED")["not_checked"])
    received = (gateway.chassis.folder / "vm.pcap").read_bytes()
    assert bytes([198, 18, 1, 1]) not in received and b"overlay.ovn" not in received


@pytest.mark.once
def test_a_managed_bridge_without_ipv6(gateway):
    uplink = {**dict.fromkeys(UPLINK.keys() - {"name", "ipv4_ovn_ranges"}), "type": "bridge", "ipv4_address": UPLINK["ipv4_gateway"]}
    gateway.deploy(network(1), **uplink)
    assert any("net1 (IPv6)" in each for each in gateway.expect("ANSWERED")["not_checked"])


@pytest.mark.long
def test_a_routed_network_needs_a_return_route(gateway):
    gateway.deploy(network(1, nat=False, ipv6_address="none"), network(2), ovn_ingress_mode="routed")
    gateway.expect("SENT ANSWERED ANSWERED", "error router-path hv0")
    gateway.upstream.run("ip route add 10.10.1.0/24 via 198.18.1.100")
    gateway.expect("ANSWERED ANSWERED ANSWERED")


@pytest.mark.once
def test_another_device_has_the_address_of_a_router(gateway):
    gateway.deploy(network(1))
    Upstream("dup", gateway.chassis, gateway.stack, "198.18.1.100/24", "fd42:18:1::100/64").run(
        "ip link set eth0 address 02:00:00:00:00:77"
    )
    gateway.upstream.run(*(f"ip neighbor replace {each} lladdr 02:00:00:00:00:77 dev eth0" for each in ("198.18.1.100", "fd42:18:1::100")))
    report = gateway.expect("SENT SENT", "error address-conflict hv0", "error address-conflict hv0")
    assert all("02:00:00:00:00:77" in each["message"] for each in report["findings"])


@pytest.mark.once
def test_declared_policies_excuse_the_loss(gateway):
    gateway.deploy(network(1))
    run("router_policy", router="overlay-net1-lr", priority=900, match="ip6.dst == fd42:18:1::/64", action="drop", **gateway.north)
    run(
        "router_policy",
        router="overlay-net1-lr",
        priority=900,
        match="ip4.dst == 198.18.1.1",
        action="reroute",
        nexthops=["10.10.1.5"],
        **gateway.north,
    )
    gateway.expect("DIVERTED ROUTED")
    assert b"overlay.ovn" not in (gateway.chassis.folder / "vm.pcap").read_bytes()


@pytest.mark.once
def test_host_faults_are_named_first(gateway):
    gateway.deploy(network(1))
    gateway.chassis.appctl("dpctl/ct-set-maxconns", "0")
    gateway.chassis.plug({"stale": "overlay-net1-instance-vm-eth0", "left": "deleted", "foreign": "unknown"})
    gateway.chassis.vsctl(
        "set Port vm external_ids:overlay_nic=overlay-net1-instance-vm-eth0", "set Port left external_ids:overlay_nic=deleted"
    )
    report = gateway.status()
    assert summary(report) == ["error conntrack-full hv0", "error port-duplicate", "warning nic-orphaned hv0"]
    assert ("router-path", "conntrack-full") in [(each["id"], each["caused_by"]) for each in report["findings"]]
    assert any("del-port stale'" in each["remedy"] for each in report["findings"])


@pytest.mark.once
def test_unknown_pipelines_concurrent_runs_and_interrupted_runs(gateway, monkeypatch):
    gateway.deploy(network(1))
    site = gateway.plan()
    with ThreadPoolExecutor() as pool:
        assert [each["stages"] for each in pool.map(gateway.status, [site] * 3)] == [["ANSWERED"] * 2] * 3
    site.diagnostics["pipeline"]["default_policies"] = [COOKIE]
    report = gateway.status(site)
    assert summary(report) == ["warning router-path-unconfirmed hv0"] and any("net1" in each for each in report["not_checked"])
    left = []
    monkeypatch.setattr(router_probe, "MAX_SECONDS", 3)
    monkeypatch.setattr(Capture, "clear", lambda _capture: left.extend(gateway.temporary_flows()))
    gateway.status()
    assert left and gateway.fabric.wait(lambda: not gateway.temporary_flows(), 60)


@pytest.mark.long
def test_many_networks_share_each_round(gateway, monkeypatch):
    gateway.deploy(*map(network, range(1, 31)))
    gateway.expect("ANSWERED " * 60)
    monkeypatch.setattr(router_probe, "ROUND_SECONDS", 30)
    monkeypatch.delattr(router_probe.Probe, "_watch_uplinks")
    gateway.expect("ANSWERED " * 60)
