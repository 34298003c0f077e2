# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The status findings of a managed bridge, compared with real packets."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.host.bridge.spec import Names
from ansible_collections.overlay.ovn.plugins.module_utils.survey.run import run_survey
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.managed_bridges import bridge_findings

from ...support.host_system import sh
from .conftest import reaches
from .test_managed_bridge import _server, uplink  # noqa: F401  # pylint: disable=unused-import

pytestmark = pytest.mark.once
INFO = {
    "document": {"uplinks": [{"name": "UP0"}], "networks": [{"name": "n", "network": "UP0"}]},
    "networks": [{"name": "n", "mtu": 1442, "chassis": [{"name": "gw"}]}],
}
FIREWALL = (
    "nft 'table inet own; delete table inet own; table inet own {{ set lan {{ type ifname; elements = {{ br0 }}; }}; "
    "chain through {{ type filter hook forward priority 0; ct state established,related accept; {}; }}; }}'"
)


def findings(server, chassis="gw", **options):
    check = {"type": "managed_bridges", "args": {"uplinks": [uplink(**options)], "outages": True}, "stage": None, "item": {}}
    reports = run_survey({"checks": [check], "timeout": 60}, True)["checks"]
    return list(
        bridge_findings(
            [*reports, {"item": {"name": "UP0"}, "result": server.run("uplink", check=True, **uplink(**options))}], chassis, INFO
        )
    )


def severities(server, **options):
    return {each.severity for each in findings(server, **options)}


@pytest.fixture(name="client")
def _client(server, namespaces):
    assert severities(server) == {"warning"}
    server.run("uplink", **uplink())
    client = namespaces.add()
    sh(f"""ip link add client up master br0 type veth peer name eth0 netns {client}
        ip -n {client} address add 10.9.0.2/24 dev eth0
        ip -n {client} link set eth0 up
        ip -n {client} route add default via 10.9.0.1""")
    return client


def test_lost_traffic_is_an_error_with_a_working_remedy(server, client):
    egress = "egress gw UP0 IPv4"
    for fault, check, location in [
        ("nft flush ruleset", "bridge-drift", egress),
        ("sysctl -w net.ipv4.ip_forward=0", "bridge-drift", egress),
        ("sysctl -w net.ipv4.conf.br0.forwarding=0", "bridge-drift", egress),
        ("ip link set br0 down", "bridge-drift", "gw"),
        (FIREWALL.format("drop"), "bridge-firewall", egress),
        ("iptables -P FORWARD DROP", "bridge-firewall", egress),
    ]:
        sh(fault)
        assert not reaches(client, "198.18.0.1", 0.5), fault
        (found,) = findings(server)
        assert (found.severity, found.id, found.related) == ("error", check, (location,)), fault
        assert "error" not in severities(server, chassis="unused")
        sh(found.remedy.partition("run: ")[2])
        server.run("uplink", **uplink())
        assert reaches(client, "198.18.0.1") and not findings(server), fault


def test_a_working_bridge_has_no_error(server, client):
    assert severities(server, ipv6_address="fd42:9::1/64", ipv6_nat=True, dns_nameservers=["10.9.0.1"]) == {"warning"}
    for rule in (
        "iifname != @lan drop",
        "ct state new limit rate over 500/second drop",
        "iifname @lan accept; drop",
        "ip saddr 10.9.0.2 accept; drop",
        "iifname br0 return; drop",
    ):
        sh(FIREWALL.format(rule))
        assert reaches(client, "198.18.0.1") and "error" not in severities(server), rule


def test_an_overlapping_route_is_a_possible_cause_only_if_the_host_uses_it(server, client):
    sh("ip link add vpn0 up type veth peer vpn1; ip link set vpn1 up; ip route add 10.0.0.0/8 dev vpn0 table 52")
    assert reaches(client, "198.18.0.1") and [(each.severity, each.related) for each in findings(server)] == [("warning", ())]
    sh("ip rule add lookup 52")
    (found,) = findings(server)
    assert not reaches(client, "198.18.0.1", 0.5) and "vpn0" in found.message and "egress gw UP0 IPv4" in found.related


def test_dnsmasq_that_is_installed_but_not_running(server):
    server.run("uplink", **uplink())
    (server.folder / "units" / f"{Names('UP0').dnsmasq_unit}.service").touch()
    assert [(each.severity, each.related) for each in findings(server, dns_nameservers=["10.9.0.1"])] == [("error", ("egress gw UP0 DNS",))]
