# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The reachability module reports which connections work, and why others do not, without sending packets."""

from __future__ import annotations

import json
import subprocess

import pytest
import yaml

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.reach import survey, tracer
from ansible_collections.overlay.ovn.plugins.modules import reachability as module

from ...support.servers import SCHEMAS, Server
from ...tools import recent_names
from .conftest import SITE, Site

pytestmark = pytest.mark.each_release
TRUE = [
    {"from": "c1", "to": "c3"},
    {"from": "c1", "to": "www", "port": 443},
    {"from": "c1", "to": "www", "port": 80, "reachable": False},
    {"from": "c1", "to": "db1", "port": 5432},
    {"from": "c3", "to": "db1", "port": 5432, "reachable": False},
    {"from": "front", "to": "lonely", "reachable": False},
    {"from": "c1", "to": "outside", "port": 443},
    {"from": "c1", "to": "198.18.1.1"},
    {"from": "c1", "to": "10.10.1.1"},
    {"from": "outside", "to": "203.0.113.5", "port": 80},
    {"from": "outside", "to": "203.0.113.5", "port": 81, "reachable": False},
    {"from": "outside", "to": "203.0.113.6", "port": 443},
    {"from": "lonely", "to": "203.0.113.5", "port": 80},
    {"from": "outside", "to": "c1", "port": 443, "reachable": False, "direct": True},
    {"from": "acl web", "to": "c1", "protocol": "udp", "port": 53},
    {"from": "c1", "to": "group overlay_acl_web", "port": 443},
    {"from": "empty", "to": "outside", "reachable": False},
    {"from": "c1", "to": "empty", "reachable": False},
]


def test_expectations_that_hold(site):
    result = site.expect(*TRUE)
    assert all(each["met"] for each in result["expectations"]), result["msg"]
    assert "failed" not in result and not result["changed"]


def test_many_packets_need_more_than_one_tracer(site, monkeypatch):
    monkeypatch.setattr(tracer, "STATES", 12)
    monkeypatch.setattr(survey, "SHARE", 5)
    assert "failed" not in site.expect(*TRUE)


REASONS = {
    "the default": ({"from": "c1", "to": "www", "port": 80}, "no ACL rule of www eth0 allows the packet, so the default action rejects it"),
    "a rule": ({"from": "c3", "to": "db1", "port": 5432}, "ACL db drops"),
    "no way": ({"from": "c1", "to": "lonely"}, "uplink UPLINK: OVN has no internal route to lonely eth0"),
    "translation": ({"from": "outside", "to": "c1"}, "no router exposes 10.10.1.10 on an uplink"),
    "nobody": ({"from": "c1", "to": "empty"}, "there is no NIC in empty"),
    "unused in its network": ({"from": "c1", "to": "10.10.1.99"}, "no port in the network"),
    "unused behind a router": ({"from": "c1", "to": "10.10.2.99"}, "no port in the network"),
    "unused beside an ACL": ({"from": "c1", "to": "fd42:1::99", "port": 9}, "no port in the network"),
    "a router's own": ({"from": "c1", "to": "198.18.1.100", "port": 9}, "lr_in_arp_resolve"),
    "whoever else can": ({"from": "c1", "to": "db1", "port": 5432, "only": True}, "www eth0 (10.10.1.20) reaches db1 eth0"),
}


def test_an_unmet_expectation_is_reported_with_its_reason(site):
    result = site.expect(*(entry for entry, _reason in REASONS.values()))
    assert result["failed"] and result["msg"].startswith("10 of 10 expectations are not met:")
    for (_entry, reason), told in zip(REASONS.values(), result["expectations"]):
        assert reason in " ".join(told["broken"]), told


def test_networks_may_have_the_same_addresses(site):
    """Isolated tenants may use overlapping subnets."""
    twins = [{"name": name, "network": "none", "ipv4_address": "10.10.7.1/24", "ipv6_address": "none"} for name in ("aa", "zz")]
    nics = [
        {"network": name, "instance": f"{name}{number}", "ipv4_address": f"10.10.7.{number + 10}"}
        for name in ("aa", "zz")
        for number in range(2)
    ]
    site.networks(networks=twins, network_nics=nics, wait="sb")
    site_is = site.expect({"from": "zz0", "to": "zz1"}, {"from": "aa0", "to": "aa1"}, {"from": "aa0", "to": "zz1", "reachable": False})
    assert "failed" not in site_is, site_is["msg"]
    with pytest.raises(InvalidInput, match="10.10.7.10 is the address of aa0 eth0 and zz0 eth0"):
        site.expect({"from": "aa1", "to": "10.10.7.10"})


def test_verdicts_on_forwards_match_real_packets(site):
    """An internal forward serves its network and its peers only. A target reaches itself through its forward, whatever its egress rules."""
    site.networks(
        network_forwards=[{"network": "front", "listen_address": "10.10.1.200", "target_address": "10.10.1.10"}],
        network_acls=[{"name": "web", "ingress": [{"action": "allow", "protocol": "tcp", "destination_port": "443"}]}],
        network_nics=[{"network": "back", "instance": "peer", "ipv4_address": "10.10.2.20"}],
        wait="sb",
    )
    result = site.expect(
        {"from": "outside,lonely", "to": "10.10.1.200", "port": 80, "reachable": False},
        {"from": "c3,peer", "to": "10.10.1.200", "port": 80},
        {"from": "www", "to": "203.0.113.5", "port": 80},
    )
    assert "failed" not in result, result["msg"]


def test_the_path_of_a_packet_is_reported(site):
    connection = site.expect({"from": "c1", "to": "db1", "port": 5432})["expectations"][0]["connections"][0]
    assert connection == {
        "from": "c1 eth0 (10.10.1.10)",
        "to": "db1 eth0 (10.10.2.10)",
        "reached": True,
        "reason": "",
        "path": ["network front", "router overlay-front-lr", "router overlay-back-lr", "network back"],
        "remedy": "",
        "chassis": [],
        "via": [],
        "partial": False,
        "blocked_by_policy": False,
    }
    assert site.expect({"from": "c1", "to": "db1", "port": 22})["expectations"][0]["connections"][0]["path"] == connection["path"], (
        "not the refusal's"
    )


def test_an_unattached_nic_reaches_nothing(site):
    result = site.expect({"from": "c1", "to": "c3"}, ignore_down=False)
    assert "c1 eth0 is down: nothing is attached to its port" in result["msg"]


def test_unknown_names_are_rejected(site):
    with pytest.raises(InvalidInput) as caught:
        site.expect(
            {"from": "fronts", "to": "c1"},
            {"from": "c1", "to": "c3", "protocol": "tcp"},
            {"from": "c1", "to": "c1"},
            {"from": "c1", "to": "c3", "port": 0},
        )
    text = str(caught.value)
    assert "expectations[0].from: 'fronts'" in text and "Did you mean 'front'?" in text
    assert "expectations[1].port:" in text
    assert "expectations[2]:" in text
    assert "expectations[3].port: 0" in text


def test_a_router_reaches_a_nic_after_neighbor_resolution(site):
    """With l3only, the router resolves the address when the first packet arrives."""
    network = {
        "name": "routed",
        "network": "UPLINK",
        "ipv4_nat": True,
        "ipv4_address": "10.10.8.1/24",
        "ipv4_l3only": True,
        "ipv6_address": "fd42:8::1/64",
        "ipv6_l3only": True,
        "ipv6_dhcp_stateful": True,
    }
    nics = [
        {"network": "routed", "instance": f"r{number}", "ipv4_address": f"10.10.8.1{number}", "ipv6_address": f"fd42:8::1{number}"}
        for number in range(3)
    ]
    forward = {
        "network": "routed",
        "listen_address": "203.0.113.9",
        "ports": [
            {"protocol": "tcp", "listen_port": listen, "target_address": "10.10.8.12", "target_port": target}
            for listen, target in (("80", "443"), ("443", "80"))
        ],
    }
    site.networks(
        networks=[network], network_nics=[*nics[:2], {**nics[2], "security_acls": ["web"]}], network_forwards=[forward], wait="sb"
    )
    result = site.expect(
        {"from": "r0", "to": "r1", "port": 80},
        {"from": "r0", "to": "r2", "port": 443},
        {"from": "r0", "to": "r2", "port": 80, "reachable": False},
        {"from": "outside,r0,c1", "to": "203.0.113.9", "port": 80},
        {"from": "outside", "to": "203.0.113.9", "port": 443, "reachable": False},
    )
    assert "failed" not in result, result["msg"]
    assert {each["reason"] for each in result["expectations"][2]["connections"]} == {
        "no ACL rule of r2 eth0 allows the packet, so the default action rejects it"
    }


def test_a_load_balancer_with_one_open_backend_meets_no_expectation(site):
    site.networks(network_acls=[{"name": "web"}], wait="sb")
    result = site.expect(*({"from": "outside", "to": "203.0.113.6", "port": 443, "reachable": each} for each in (True, False)))
    assert [(each["met"], each["connections"][0]["partial"]) for each in result["expectations"]] == [(False, True)] * 2


def test_a_network_without_an_uplink_does_not_reach_the_outside(site):
    site.networks(network_nics=[{"network": "empty", "instance": "e1", "ipv4_address": "10.10.4.10"}], wait="sb")
    shut, wanted = site.expect(*({"from": "empty", "to": "outside", "reachable": each} for each in (False, True)))["expectations"]
    assert shut["met"] and shut["checked"] and not wanted["met"] and "route" in wanted["broken"][0]


def test_the_examples_run(site):
    nics = [
        {"network": name, "instance": instance, "ipv4_address": f"10.10.{number}.10"}
        for number, (name, instance) in enumerate((("web", "w1"), ("db", "d1"), ("guests", "g1"), ("office", "o1")), 20)
    ]
    site.networks(
        uplinks=[{**SITE["uplinks"][0], "ipv4_routes": ["203.0.113.0/24", "198.18.2.0/24"]}],
        networks=[{**SITE["networks"][1], "name": each["network"], "ipv4_address": f"{each['ipv4_address'][:-1]}/24"} for each in nics],
        network_peers=[{"network": "web", "target_network": "db"}],
        network_nics=nics,
        network_forwards=[{"network": "web", "listen_address": "198.18.2.10", "target_address": "10.10.20.10"}],
        wait="sb",
    )
    (example,) = yaml.safe_load(module.EXAMPLES)
    result = site.expect(*example["overlay.ovn.reachability"]["expectations"])
    assert "failed" not in result, result["msg"]


def test_unresolved_backends_pass_their_own_port_security(site):
    network = {
        "name": "routed",
        "network": "UPLINK",
        "ipv4_nat": True,
        "ipv4_address": "10.10.8.1/24",
        "ipv4_l3only": True,
        "port_security": True,
    }
    addresses = {"one": "10.10.8.11", "two": "10.10.8.12"}
    balancer = {
        **SITE["network_load_balancers"][0],
        "network": "routed",
        "listen_address": "203.0.113.9",
        "backends": [{"name": name, "target_address": address} for name, address in addresses.items()],
    }
    for acls, met in (([], True), (["db"], False)):
        site.networks(
            networks=[network],
            network_load_balancers=[balancer],
            wait="sb",
            network_nics=[
                {"network": "routed", "instance": name, "ipv4_address": address, "security_acls": acls * (name == "two")}
                for name, address in addresses.items()
            ],
        )
        (result,) = site.expect({"from": "outside", "to": "203.0.113.9", "port": 443})["expectations"]
        assert result["met"] == met, result


def test_the_oldest_southbound_columns_suffice(site, schema_root, short_path, monkeypatch, request):
    schema = json.loads((schema_root / SCHEMAS["OVN_Southbound"]).read_text())
    for name in json.loads(recent_names.RECORD.read_text())["columns"]:
        schema["tables"]["Port_Binding"]["columns"].pop(name.removeprefix("ovn-sb:Port_Binding."), None)
    folder = short_path / "old"
    (path := folder / SCHEMAS["OVN_Southbound"]).parent.mkdir(parents=True)
    path.write_text(json.dumps(schema))
    old = Server(folder, folder, "OVN_Southbound")
    request.addfinalizer(old.stop)
    rows = subprocess.check_output(["ovsdb-client", "backup", site.southbound.endpoint])
    (folder / "rows").write_bytes(rows)
    subprocess.run(["ovsdb-tool", "convert", folder / "rows", path], check=True)
    with (folder / "rows").open() as backup:
        subprocess.run(["ovsdb-client", "restore", old.endpoint], stdin=backup, check=True)
    monkeypatch.setattr(survey, "MAX_EXHAUSTIVE", 0)
    results = Site(site.northbound, old).expect(
        {"from": "c1", "to": "203.0.113.6", "port": 443}, {"from": "c1,c3", "to": "www", "port": 22}
    )
    assert [each["met"] for each in results["expectations"]] == [True, False], results
