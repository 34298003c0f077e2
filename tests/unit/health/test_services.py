# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Test DHCP, DNS and packet sizes for NICs without a network namespace, through real flows and a tunnel."""

from __future__ import annotations

import os
import subprocess
import sys
from contextlib import ExitStack
from itertools import chain, count
from pathlib import Path

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.health import service_probe
from ansible_collections.overlay.ovn.plugins.module_utils.health.packets import Endpoints, parse_reply
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health import denials, router_plan, service_plan
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.catalog import CHECKS
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.inbound import Inbound
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.report import build_report
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.routers import Routers
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.services import Services
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.site import Site

from .conftest import inspect, run, summary
from .test_routers import NIC, UPLINK, Gateway, network
from .upstream import Upstream

pytestmark = pytest.mark.skipif(os.geteuid() != 0 or not os.path.exists("/dev/net/tun"), reason="needs root and /dev/net/tun")
RESOLVER = Path(__file__).parents[3] / "extensions/lab/resolver.py"
SERVERS = ["198.18.1.1", "fd42:18:1::1"]
FAR = {"network": "net1", "instance": "far", "requested_chassis": "hv1", "port_security": True}
HOSTS = {"hv0": "hv0", "hv1": "hv1"}


class Cloud(Gateway):
    """A gateway with the NIC vm, and another chassis with the NIC far."""

    def start(self, first=None, nics=(), **resources):
        nics = [NIC, FAR, *nics]
        run(
            "networks",
            **{"uplinks": [{**UPLINK, "dns_nameservers": SERVERS}], "networks": [first or network(1)], **resources},
            network_nics=nics,
            **self.north,
        )
        self.chassis.vsctl("wait-until Interface patch-br-int-to-overlay-net1-ls-ext-lsp-provider ofport>0")
        self.fabric.attach(nics)
        other = self.fabric.chassis_of("far")
        if not (other.folder / "db.sock").exists():
            (other.folder / "db.sock").symlink_to(other.server.socket)
            (other.folder / "ovs-vswitchd.ctl").symlink_to(other.folder / "vswitchd.ctl")

    def serve(self, *addresses):
        command = ["ip", "netns", "exec", self.upstream.netns, sys.executable, RESOLVER, *addresses]
        server = self.stack.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE))
        self.stack.callback(server.kill)
        assert server.stdout.readline()
        return server

    def trace(self, expectations):
        return run("reachability", expectations=expectations, details=True, sb_connection=[self.fabric.southbound.endpoint], **self.north)

    def check(self, *findings, outside=(), skip=(), predict=False, expectations=()):
        """Return the report, with whether the tests of each host `work`."""
        known = self.plan()
        plan = service_plan.plan_services(Site(known.info, {}, known.central, HOSTS, known.shared), skip, outside)
        if expectations:
            known.shared["reached"] = self.trace(list(expectations))
        if predict:
            denials.withhold(known, {}, plan, self.trace)
        observed = {}
        for chassis in map(self.fabric.chassis_of, ("vm", "far")):
            tests = {"services": plan.get(chassis.name, []), "routers": router_plan.arguments(known, chassis.name)}
            observed[chassis.name] = {"tests": tests, "health": inspect(chassis.folder, "forwarding", **tests)}
        site = Site(known.info, observed, known.central, HOSTS, known.shared)
        for name, tests in (("resolver_traces", Services(site)), ("inbound_traces", Inbound(site, Routers(site)))):
            if expectations := tests.expectations():
                site.shared[name] = self.trace(expectations)
        report = build_report(site)
        assert summary(report["health"]) == list(findings), report["problems"]
        return {
            **report["health"],
            "site": site,
            "results": [each for nics in site.subsets("services").values() for tests in nics for each in tests],
        }


@pytest.fixture(name="cloud")
def _cloud(fabric):
    with ExitStack() as stack:
        yield Cloud(fabric, stack)


def start_with_external_address(cloud):
    cloud.serve(SERVERS[0])
    cloud.start(
        network(1, ipv6_address="none"),
        nics=[{**FAR, "instance": "floating", "ipv4_address": "10.10.1.7", "ipv4_address_external": "198.18.1.50"}],
        uplinks=[{**UPLINK, "dns_nameservers": SERVERS, "ipv4_routes": ["198.18.1.48/28"]}],
        network_forwards=[{"network": "net1", "listen_address": "198.18.1.50", "target_address": "10.10.1.7"}],
    )


def works(report):
    return [each["works"] for each in report["results"]]


@pytest.mark.each_release
def test_services_work_behind_a_default_deny_acl_and_the_instance_gets_no_reply(cloud):
    cloud.serve(*SERVERS)
    cloud.start(
        network(1, security_acls=["web"], ipv6_dhcp=True),
        network_acls=[{"name": "web", "ingress": [{"action": "allow", "protocol": "tcp"}]}],
    )
    # DHCP in two families, the name, two resolvers, and two pings that the ACL rejects.
    assert works(cloud.check()) == [*[True] * 5, None, None] * 2
    received = (cloud.fabric.chassis_of("far").folder / "far.pcap").read_bytes()
    assert not any(each in received for each in (bytes([0, 67, 0, 68]), bytes([2, 35, 2, 34]), b"\x03far\x03ovn"))
    assert not cloud.temporary_flows()


@pytest.mark.once
def test_two_instances_ping_with_the_same_id_behind_nat(cloud, monkeypatch):
    cloud.serve(*SERVERS)
    cloud.start(network(1, ipv6_address="none"))
    cloud.check()
    # The first large ping of the second host collides with that of the first.
    series = iter([count(40000), chain([50000, 40001], count(50001))])
    monkeypatch.setattr(service_probe, "echo_ids", lambda: next(series))
    assert all(works(cloud.check()))


@pytest.mark.once
def test_independent_outages_are_all_named(cloud):
    cloud.start(
        network(1, ipv6_address="none"),
        uplinks=[{**UPLINK, "dns_nameservers": SERVERS, "ipv4_routes": ["198.18.1.48/28"]}],
        network_forwards=[{"network": "net1", "listen_address": "198.18.1.50", "target_address": NIC["ipv4_address"]}],
    )
    cloud.ctl("ovn-nbctl acl-add overlay-net1-ls-int from-lport 900 'udp.src == 68 && udp.dst == 67' drop")
    Upstream("dup", cloud.chassis, cloud.stack, "198.18.1.50/24")
    cloud.upstream.largest = 1300
    report = cloud.check("error unmanaged-drop", "error address-conflict", "error resolver-down", "error packet-size", skip=["vm"])
    assert ("dhcp-failed", "unmanaged-drop") in [(each["id"], each["caused_by"]) for each in report["findings"]]


@pytest.mark.long
@pytest.mark.parametrize(
    "options", [{}, {"nat": False}, {"ipv4_l3only": True, "ipv6_l3only": True, "ipv6_dhcp_stateful": True}, {"flavor": "incus"}], ids=str
)
def test_healthy_networks(cloud, options):
    cloud.serve(*SERVERS)
    cloud.upstream.run("ip route add 10.10.1.0/24 via 198.18.1.100", "ip route add fd42:10:1::/64 via fd42:18:1::100")
    cloud.start(network(1, **options))
    assert works(cloud.check()) == [True] * (14 if options.get("ipv6_dhcp_stateful") else 12)


@pytest.mark.long
def test_the_severity_of_a_silent_resolver(cloud):
    cloud.start(network(1, ipv6_address="none"), uplinks=[UPLINK])
    cloud.check("warning resolver-unconfirmed", skip=["vm"])
    cloud.serve(SERVERS[0])
    cloud.start(network(1, ipv6_address="none", dns_nameservers=["198.18.1.53", SERVERS[0]]))
    cloud.check("warning resolver-unconfirmed", skip=["vm"])
    cloud.start(network(1, ipv6_address="none", dns_nameservers=[NIC["ipv4_address"]]))
    cloud.check("error resolver-down")


@pytest.mark.long
def test_only_declared_rules_excuse_a_loss(cloud):
    cloud.serve(*SERVERS)
    closed = {"name": "closed", "egress": [{"action": "drop"}]}
    cloud.start(network(1, security_acls=["closed"], ipv6_dhcp=True), network_acls=[closed])
    run(
        "acl",
        switch="overlay-net1-ls-int",
        direction="from-lport",
        priority=900,
        match="udp.dst == {67, 547}",
        action="drop",
        **cloud.north,
    )
    assert works(cloud.check(skip=["vm"]))[:5] == [False, False, True, False, False]
    cloud.start()
    cloud.ctl("ovn-nbctl acl-add overlay-net1-ls-int to-lport 900 'udp.dst == 53' drop")
    cloud.check("error unmanaged-drop", skip=["vm"])


@pytest.mark.long
def test_drift_explains_a_lost_lease_and_name(cloud):
    cloud.serve(*SERVERS)
    cloud.start()
    cloud.ctl("ovn-nbctl lsp-set-dhcpv4-options overlay-net1-instance-far-eth0 -- clear Logical_Switch overlay-net1-ls-int dns_records")
    assert {each["id"] for each in cloud.check("error configuration-drift")["findings"]} == {
        "configuration-drift",
        "dhcp-failed",
        "name-failed",
    }


@pytest.mark.long
def test_packet_too_big_is_no_fault_if_it_is_correct(cloud):
    targets = ["198.18.9.2", "fd42:18:9::2"]
    cloud.serve(*SERVERS)
    remote = Upstream("remote", cloud.chassis, cloud.stack)
    cloud.upstream.run(
        f"ip link add wan mtu 1350 up type veth peer wan mtu 1350 netns {remote.netns}",
        "ip address add 198.18.9.1/24 dev wan",
        "ip address add fd42:18:9::1/64 dev wan nodad",
        "sysctl -qw net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1",
    )
    remote.run(
        "ip link set wan up",
        "ip address add 198.18.9.2/24 dev wan",
        "ip address add fd42:18:9::2/64 dev wan nodad",
        "ip route add default via 198.18.9.1",
        "ip route add default via fd42:18:9::1",
    )
    cloud.start()
    cloud.upstream.run(f"ping -qc1 -w20 {targets[1]}")
    assert [(each["works"], each["size"]) for each in cloud.check(outside=targets)["results"] if "size" in each] == [
        (True, 1442),
        (True, 1350),
    ] * 4
    remote.run("ip link set wan mtu 1290")
    cloud.check("error packet-size", "error packet-size", outside=targets, skip=["vm"])


@pytest.mark.long
def test_samples_are_reported_and_an_arp_proxy_is_no_duplicate(cloud, monkeypatch):
    cloud.serve(*SERVERS)
    for module in (service_plan, sys.modules[Services.__module__]):
        monkeypatch.setattr(module, "MAX_NETWORKS", 1)
    cloud.upstream.run("ip link set lo up", "ip route add local 10.10.9.0/24 dev lo")
    cloud.start(
        networks=[network(1), network(2, network="none", chassis=[])],
        nics=[{**FAR, "network": "net2", "instance": "more"}],
        network_forwards=[
            {"network": "net1", "listen_address": f"10.10.9.{last}", "target_address": NIC["ipv4_address"]} for last in range(1, 23)
        ],
    )
    assert sum("random sample" in each for each in cloud.check()["not_checked"]) == 2


@pytest.mark.long
def test_total_loss_is_no_dns_fault(cloud):
    start_with_external_address(cloud)
    cloud.check()
    cloud.upstream.run("ip neighbor replace 198.18.1.50 lladdr 02:00:00:00:00:77 dev eth0")
    assert "floating" in cloud.check("error router-path", outside=SERVERS[:1], skip=["vm"])["findings"][0]["message"]
    cloud.upstream.run("ip rule add from 198.18.1.1 blackhole")
    site = cloud.check("error router-path", "warning router-path-unconfirmed hv0", skip=["vm"])["site"]
    assert build_report(site, ["resolver-down"])["health"]["status"] == "warning"


@pytest.mark.once
def test_one_instance_can_be_restricted_on_purpose(cloud):
    start_with_external_address(cloud)
    cloud.upstream.run("ip rule add to 198.18.1.50 blackhole")
    report = cloud.check("error router-path", skip=["vm"], expectations=[{"from": ["floating"], "to": SERVERS[:1]}])
    del report["site"].shared["reached"]
    assert build_report(report["site"])["health"]["status"] == "warning"


@pytest.mark.long
def test_a_hand_made_rule_can_restrict_one_instance(cloud):
    start_with_external_address(cloud)
    cloud.ctl("ovn-nbctl lr-policy-add overlay-net1-lr 900 'ip4.src == 10.10.1.7' drop")
    cloud.check("warning router-path", "warning resolver-down", "warning unmanaged-rule", skip=["vm"])
    cloud.check("error unmanaged-drop", outside=SERVERS[:1], skip=["vm"])


@pytest.mark.once
@pytest.mark.parametrize("target, severity", [("10.9.9.9", "warning"), ("9.9.9.9", "error")])
def test_only_a_public_outside_address_declares_a_site_online(monkeypatch, target, severity):
    """The DNS service of the managed bridge refuses all names, and another network's internal server resolves them."""
    networks = [
        {"name": name, "base_name": name, "network": name, "active_chassis": "hv0", "ipv4_address": None, "ipv6_address": None}
        | {"chassis": [], "services": {"dns_nameservers": []}}
        for name in ("bridged", "other")
    ]
    uplinks = [{"name": "bridged", "managed": True, "ipv4_address": "10.173.0.1/24"}]
    results = {
        "bridged": [{"service": "resolver", "target": "10.173.0.1", "rcode": 5}, {"service": "size", "target": target, "essential": True}],
        "other": [{"service": "resolver", "target": "10.1.0.53", "rcode": 3}],
    }
    nics = [{"network": name, "instance": name, "lsp": name, "chassis": "hv0", "addresses": []} for name in results]
    clients = [("hv0", nic, [{**each, "works": True, "nic": nic} for each in results[nic["network"]]]) for nic in nics]
    monkeypatch.setattr(sys.modules[Services.__module__], "nic_results", lambda _site: clients)
    site = Site({"networks": networks, "document": {"networks": networks, "uplinks": uplinks}}, {}, {}, HOSTS)
    assert [each.severity or CHECKS[each.id].severity for each in Services(site).findings()] == [severity]


def test_truncated_frames_are_ignored():
    for source in SERVERS:
        frame = Endpoints(1, 2, source, source).echo(7, 100)
        assert not any(parse_reply(frame[:length]) for length in range(len(frame) + 1))
