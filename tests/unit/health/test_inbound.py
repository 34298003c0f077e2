# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Follow connections to forwards and load balancers through real flows, and break each leg."""

from __future__ import annotations

import struct
from ipaddress import ip_address

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.health import capture
from ansible_collections.overlay.ovn.plugins.module_utils.health.openflow import open_bridge
from ansible_collections.overlay.ovn.plugins.module_utils.health.packets import CLIENTS, IPV4, TCP
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.inbound import Inbound
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.routers import Routers

from ...support.frames import SYN, Segment
from .conftest import run
from .test_routers import UPLINK, network
from .test_services import FAR, SERVERS, _cloud, pytestmark  # noqa: F401  # pylint: disable=unused-import

ROUTER_MAC = "02:00:00:00:01:01"
WEB = {**FAR, "instance": "web", "ipv4_address": "10.10.1.80", "ipv6_address": "fd42:10:1::80"}
BALANCERS = [
    {
        "network": "net1",
        "listen_address": listen,
        "backends": [{"name": "web", "target_address": WEB[option], "target_port": ["53"]}],
        "ports": [{"protocol": each, "listen_port": ["80"], "target_backend": ["web"]} for each in ("tcp", "udp")],
    }
    for listen, option in (("10.10.9.1", "ipv4_address"), ("fd42:10:9::1", "ipv6_address"))
]
FORWARD = {"network": "net1", "listen_address": "10.10.9.2", "target_address": "10.10.1.5"}
CLOSED = {"security_acls": ["closed"], "security_acls_default_ingress_logged": True, "security_acls_default_egress_logged": True}


def start(cloud, balancers=BALANCERS, **options):
    cloud.serve(*SERVERS)
    cloud.start(
        network(1, bridge_hwaddr=ROUTER_MAC, ipv6_dhcp_stateful=True, **options),
        nics=[WEB],
        network_load_balancers=balancers,
        network_forwards=[FORWARD],
        network_acls=[{"name": "closed"}, {"name": "open", "ingress": [{"action": "allow"}], "egress": [{"action": "allow"}]}],
    )


def delivered(report):
    return Inbound(report["site"], Routers(report["site"])).delivered()


def connects(cloud, seconds=10):
    """Return whether a real client reaches the first load balancer's backend."""
    number = cloud.fabric.connect("outside", Segment("02:00:00:00:09:09", ROUTER_MAC, "198.18.9.9", "10.10.9.1", 0, 80))
    return cloud.fabric.wait(lambda: "web" in dict(cloud.fabric.seen(number, SYN)), seconds)


def require_no_traces(cloud):
    for name in ("vm", "far", "web", "outside"):
        chassis = cloud.fabric.chassis_of(name)
        received, flows = (chassis.folder / f"{name}.pcap").read_bytes(), chassis.appctl("bridge/dump-flows", "br-int")
        assert not [each for each in CLIENTS.values() if ip_address(each).packed in received or each in flows], name


def delete_groups(chassis):
    """Do what ovs-ofctl del-groups does."""
    with open_bridge(chassis.folder / "br-int.mgmt", 60) as bridge:
        bridge.send(15, struct.pack("!H2xI4xI", 2, 0xFFFFFFFC, 0xFFFFFFFF))
        bridge.flows(table=0)


@pytest.mark.each_release
def test_the_probe_agrees_with_a_client_and_disturbs_nothing(cloud):
    def tracked():
        dumps = [cloud.fabric.chassis_of(name).appctl("dpctl/dump-conntrack") for name in ("vm", "web")]
        return {line for dump in dumps for line in dump.splitlines() if "198.18.9.9" in line}

    start(cloud, security_acls=["open"])
    assert connects(cloud) and (before := tracked())
    assert delivered(cloud.check(predict=True)) == 5
    assert tracked() == before and connects(cloud)
    delete_groups(cloud.chassis)
    assert delivered(cloud.check("error inbound-path hv0")) == 0 and not connects(cloud, 0.3)
    require_no_traces(cloud)


@pytest.mark.each_release
def test_denied_packets_are_not_sent_and_write_no_log_entries(cloud):
    start(cloud, **CLOSED)
    log = cloud.fabric.chassis_of("web").folder / "controller.log"
    assert delivered(cloud.check(predict=True)) == 0 and "verdict=" not in log.read_text()
    assert not connects(cloud, 0.3) and cloud.fabric.wait(lambda: "verdict=" in log.read_text())


@pytest.mark.long
def test_the_acl_of_a_target_does_not_excuse_the_gateway(cloud):
    start(cloud, **CLOSED)
    cloud.check()
    delete_groups(cloud.chassis)
    cloud.check("error inbound-path hv0", predict=True)
    require_no_traces(cloud)


@pytest.mark.long
def test_a_hand_made_rule_that_blocks_the_test_client_is_a_warning(cloud):
    start(cloud)
    run("router_policy", router="overlay-net1-lr", priority=900, match="ip4.dst == 10.10.1.5 && tcp", action="drop", **cloud.north)
    cloud.ctl("ovn-nbctl lr-policy-add overlay-net1-lr 901 'ip6.dst == fd42:10:1::80 && tcp' drop")
    cloud.ctl("ovn-nbctl acl-add overlay-net1-ls-int to-lport 900 'ip4.dst == 10.10.1.80 && tcp' reject")
    warnings = ["warning inbound-path hv0", "warning inbound-path hv1", *["warning unmanaged-rule"] * 2]
    cloud.follow({"findings": cloud.check(*warnings, predict=True)["findings"][2:]})
    assert delivered(cloud.check(predict=True)) == 4
    require_no_traces(cloud)


@pytest.mark.long
def test_foreign_flows_on_the_uplink_and_on_the_host_of_the_target(cloud, monkeypatch):
    start(cloud)
    with monkeypatch.context() as patch:
        patch.setattr(capture, "COOKIE", 0)
        for name, bridge, table in (("vm", "br-ext", 0), ("web", "br-int", 8)):
            with open_bridge(cloud.fabric.chassis_of(name).folder / f"{bridge}.mgmt", 60) as connection:
                capture.Capture(connection, 0).drop(table, {"eth_type": IPV4, "ip_proto": TCP})
                connection.flows(table=0)
    cloud.check("error inbound-path hv0", "error inbound-path hv1")


@pytest.mark.long
@pytest.mark.parametrize("options", [{"flavor": "incus"}, {"ipv4_l3only": True, "ipv6_l3only": True}], ids=str)
def test_other_layouts(cloud, options):
    start(cloud, **options)
    assert delivered(cloud.check()) == 5
    run("networks", uplinks=[{**UPLINK, "dns_nameservers": SERVERS, "shared_switch": True}], **cloud.north)
    cloud.fabric.attach([])
    assert delivered(cloud.check()) == 5
    require_no_traces(cloud)


@pytest.mark.long
def test_an_offline_backend_is_no_broken_path(cloud):
    checked = {**BALANCERS[0], "ports": BALANCERS[0]["ports"][:1], "healthcheck": True, "healthcheck_interval": 1, "healthcheck_timeout": 1}
    start(cloud, [checked])
    assert cloud.fabric.wait(lambda: [each["status"] for each in cloud.plan().info["health"]] == ["offline"], 60)
    assert delivered(cloud.check("error backend-offline")) == 1


@pytest.mark.once
def test_a_disabled_backend_with_a_health_check_is_no_broken_path(cloud):
    start(cloud, [{**BALANCERS[0], "healthcheck": True}])
    run("networks", network_nics=[{**WEB, "enabled": False}], **cloud.north)
    assert delivered(cloud.check()) == 1


@pytest.mark.once
def test_an_acl_that_the_trace_misses_is_no_error(cloud):
    """The ACL of net1 depends on the source port. The trace for net2 enters net1, which has the same anycast address."""
    ephemeral = {"action": "allow", "protocol": "tcp", "source_port": ["32768-65535"]}
    cloud.serve(*SERVERS)
    cloud.start(
        uplinks=[{**UPLINK, "dns_nameservers": SERVERS, "ipv4_routes_anycast": True, "ovn_ingress_mode": "routed"}],
        networks=[network(1, ipv6_dhcp_stateful=True), network(2, **CLOSED)],
        nics=[{**WEB, "security_acls": ["ephemeral"]}, {**FAR, "network": "net2", "instance": "twin", "ipv4_address": "10.10.2.5"}],
        network_acls=[{"name": "closed"}, {"name": "ephemeral", "ingress": [ephemeral]}],
        network_forwards=[FORWARD, {**FORWARD, "network": "net2", "target_address": "10.10.2.5"}],
        network_load_balancers=BALANCERS[:1],
    )
    cloud.check("warning inbound-path hv1", "warning inbound-path hv1", predict=True)


@pytest.mark.once
def test_an_acl_is_no_error_if_tracing_fails(cloud):
    cloud.serve(*SERVERS)
    cloud.start(
        network(1, ipv6_address="none", security_acls=["dns"]),
        network_acls=[{"name": "dns", "egress": [{"action": "allow", "protocol": "udp"}]}],
        network_forwards=[FORWARD],
    )
    cloud.trace = lambda _expectations: {"failed": True, "msg": "ovn-trace is not installed"}
    cloud.check("warning inbound-path hv0", "warning ping-failed", outside=SERVERS[:1], skip=["far"], predict=True)
