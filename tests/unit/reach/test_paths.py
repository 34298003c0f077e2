# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Negative expectations cover every path to the target, and verdicts cover every ECMP member."""

from __future__ import annotations

import shlex
import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.explain import explain

from .conftest import Site

pytestmark = pytest.mark.each_release

WAN = {
    "name": "wan",
    "ipv4_gateway": "198.18.3.1/24",
    "ipv4_ovn_ranges": ["198.18.3.100-198.18.3.120"],
    "ipv4_routes": ["198.18.2.0/24"],
    "ipv6_gateway": "fd42:18:3::1/64",
    "ipv6_routes": ["fd42:18:2::/64"],
}
# The prefixes of listen addresses and of the addresses in network red, for each family.
FAMILIES = (("198.18.2.", "10.1.0."), ("fd42:18:2::", "fd42:a1::"))


def nbctl(site: Site, *commands: str) -> None:
    subprocess.run(["ovn-nbctl", f"--db={site.northbound.endpoint}", "--wait=sb", *shlex.split(" -- ".join(commands))], check=True)


def forbid(source: str, target: str, port: int | None = None, **options) -> dict:
    return {"from": source, "to": target, "port": port, "reachable": False, **options}


def open_paths(site: Site, *expectations: dict) -> list[set[str]]:
    """Return the paths that break each expectation, after checking that its message names them."""
    results = site.expect(*expectations)["expectations"]
    found = [{path for connection in each["connections"] for path in connection["via"]} for each in results]
    for each, paths in zip(results, found):
        assert each["met"] == (not paths) and all(path in " ".join(each["broken"]) for path in sorted(paths)[:5]), each
    return found


def tenants(flavor: str, l3only: bool) -> dict:
    """Return two NAT networks. Each NIC of red is published in a different way."""
    nics = {
        "whole": {},
        "mapped": {},
        "balanced": {},
        "guarded": {"security_acls": ["web"]},
        "private": {"ipv4_routes": ["10.99.0.0/24"]},
        "routed": {"ipv4_routes_external": ["198.18.2.64/30"], "ipv6_routes_external": ["fd42:18:2::40/126"]},
    }
    return {
        "uplinks": [WAN],
        "networks": [
            {
                "name": name,
                "network": "wan",
                "flavor": flavor,
                "chassis": ["h1"],
                "ipv4_address": f"10.{number}.0.1/24",
                "ipv4_nat": True,
                "ipv6_address": f"fd42:a{number}::1/64",
                "ipv6_nat": True,
                "ipv6_dhcp_stateful": True,
                "ipv4_l3only": l3only,
                "ipv6_l3only": l3only,
            }
            for number, name in enumerate(("red", "blue"), 1)
        ],
        "network_nics": [{"network": "blue", "instance": "b", "ipv4_address": "10.2.0.5", "ipv6_address": "fd42:a2::5"}]
        + [
            {"network": "red", "instance": name, "ipv4_address": f"10.1.0.{number}", "ipv6_address": f"fd42:a1::{number}", **options}
            for number, (name, options) in enumerate(nics.items(), 11)
        ],
        "network_forwards": [{"network": "red", "listen_address": f"{outer}5", "target_address": f"{inner}11"} for outer, inner in FAMILIES]
        + [
            {
                "network": "red",
                "listen_address": f"{outer}6",
                "ports": [{"protocol": "tcp", "listen_port": "2222", "target_address": f"{inner}12", "target_port": "22"}],
            }
            for outer, inner in FAMILIES
        ],
        "network_load_balancers": [
            {
                "network": "red",
                "listen_address": f"{outer}7",
                "ports": [{"protocol": "tcp", "listen_port": "80", "target_backend": ["n13", "n14"]}],
                "backends": [{"name": f"n{number}", "target_address": f"{inner}{number}", "target_port": "22"} for number in (13, 14)],
            }
            for outer, inner in FAMILIES
        ],
    }


@pytest.mark.parametrize(("flavor", "l3only"), [("lxd", False), ("incus", False), pytest.param("lxd", True, marks=pytest.mark.long)])
def test_negative_expectations_name_every_open_path(site, flavor, l3only):
    site.networks(wait="sb", **tenants(flavor, l3only))
    expected = {
        ("whole", 22): {f"forward {outer}5" for outer, _inner in FAMILIES},
        ("whole", None): {f"forward {outer}5" for outer, _inner in FAMILIES},
        ("mapped", 22): {f"forward {outer}6 tcp port 2222" for outer, _inner in FAMILIES},
        ("mapped", 2222): set(),
        ("10.1.0.12", 22): {"forward 198.18.2.6 tcp port 2222"},
        ("balanced", 22): {f"load balancer {outer}7 tcp port 80" for outer, _inner in FAMILIES},
        ("guarded", 22): set(),
        ("private", 22): set(),
        ("routed", 22): {"routed prefix 198.18.2.64/30", "routed prefix fd42:18:2::40/126"},
    }
    for source in ("outside", "blue"):
        assert dict(zip(expected, open_paths(site, *(forbid(source, *key) for key in expected)))) == expected, source
    assert open_paths(
        site,
        {"from": "red", "to": "mapped", "port": 22, "only": True},
        forbid("b", "mapped", 22, protocol="udp"),
        forbid("b", "red", 22, direct=True),
    ) == [expected["mapped", 22], set(), set()]
    result = site.expect({"from": "outside", "to": "198.18.2.65"}, {"from": "whole", "to": "10.99.0.7"})
    assert "failed" not in result, result["msg"]


def test_nat_rules_and_overridden_default_targets(site):
    site.networks(
        network_forwards=[
            {
                "network": "front",
                "listen_address": "203.0.113.7",
                "target_address": "10.10.1.30",
                "ports": [{"protocol": "tcp", "listen_port": "22", "target_address": "10.10.1.30", "target_port": "2222"}],
            }
        ]
    )
    nbctl(
        site,
        "lr-nat-add overlay-apart-lr dnat_and_snat 203.0.113.20 10.10.3.10",
        "--stateless lr-nat-add overlay-front-lr dnat_and_snat 203.0.113.21 10.10.1.10",
    )
    assert open_paths(site, *(forbid("outside", name, 22) for name in ("lonely", "c1", "c3")), forbid("outside", "c3", 23)) == [
        {"NAT rule 203.0.113.20"},
        {"NAT rule 203.0.113.21"},
        set(),
        {"forward 203.0.113.7"},
    ]


def test_a_forward_that_breaks_isolation_is_rejected_before_it_is_created(site):
    with pytest.raises(InvalidInput, match=r"expectations\[0\].*forward 203.0.113.8"):
        site.networks(
            network_forwards=[{"network": "apart", "listen_address": "203.0.113.8", "target_address": "10.10.3.10"}],
            expectations=[{"from": ["outside"], "to": ["lonely"], "port": 22, "reachable": False}],
        )


def test_a_ping_expectation_warns_about_forwarded_ports(site):
    result = site.expect(forbid("outside", "www"), forbid("outside", "www", protocol="icmp"), forbid("outside", "c3"))
    (warning,) = result["warnings"]
    assert "failed" not in result and "tcp port 443" in warning and "203.0.113." in warning


def test_a_port_on_a_provider_network_is_exposed(site):
    nbctl(
        site,
        "ls-add provider",
        "lsp-add provider wire",
        "lsp-set-type wire localnet",
        "lsp-set-addresses wire unknown",
        "lsp-add provider bare",
        "lsp-set-addresses bare '02:00:00:00:01:01 198.18.1.50'",
    )
    result = site.expect({"from": "outside,c1", "to": "bare", "port": 22})
    assert "failed" not in result, result["msg"]


def test_every_combination_of_ecmp_members_is_traced(site):
    """Two routers in series each have one working member, so one of three paths delivers the packet."""
    commands = ["lr-add r1", "lr-add r2", "lr-add r3", *(f"ls-add s{number}" for number in range(4))]
    for router in (1, 2, 3):
        for switch in (router - 1, router):
            port = f"r{router}s{switch}"
            commands += [
                f"lrp-add r{router} {port} 02:00:00:00:0{switch}:0{router} 10.50.{switch}.{router}/24",
                f"lsp-add s{switch} to-{port}",
                f"set Logical_Switch_Port to-{port} type=router addresses=router options:router-port={port}",
            ]
    for name, switch in (("near", 0), ("far", 3)):
        commands += [f"lsp-add s{switch} {name}", f"lsp-set-addresses {name} '02:00:00:00:0{switch}:10 10.50.{switch}.10'"]
    nbctl(site, *commands)
    nbctl(
        site,
        "lr-route-add r1 10.50.3.0/24 10.50.1.2",
        "lr-route-add r2 10.50.3.0/24 10.50.2.3",
        "lr-route-add r3 10.50.0.0/24 10.50.2.2",
        "lr-route-add r2 10.50.0.0/24 10.50.1.1",
    )
    assert "failed" not in site.expect({"from": "near", "to": "far"})
    nbctl(site, "--ecmp lr-route-add r1 10.50.3.0/24 10.50.1.99", "--ecmp lr-route-add r2 10.50.3.0/24 10.50.2.99")
    for ends in (("near", "far"), ("far", "near")):  # in the second direction, the reply takes the ECMP routes
        results = site.expect(*(forbid(*ends, port, reachable=port % 2 == 0) for port in range(1, 13)))["expectations"]
        first = results[0]["connections"][0]
        assert first["partial"] and all(not each["met"] and each["connections"] == [first] for each in results)


@pytest.mark.parametrize("flavor", ["lxd", "incus"])
def test_explain_shows_the_targets_of_forwards_and_load_balancers(site, flavor):
    site.networks(wait="sb", **tenants(flavor, l3only=False))
    for source, target, port, expected in (
        ("outside", "198.18.2.7", 80, ["10.1.0.13:22, 10.1.0.14:22"]),
        ("balanced", "198.18.2.7", 80, ["10.1.0.13:22, 10.1.0.14:22"]),
        ("outside", "fd42:18:2::6", 2222, ["[fd42:a1::12]:22"]),
        ("b", "198.18.2.5", 22, ["10.1.0.11"]),
        ("outside", "198.18.2.65", 22, []),
        ("whole", "10.1.0.12", 22, []),
    ):
        lines = explain(site.expect({"from": source, "to": target, "port": port}, details=True), {}, {}, [])
        assert [line.partition(": ")[2] for line in lines if "Forwarded to: " in line] == expected, lines


def test_a_chassis_off_the_path_does_not_change_the_explanation(site):
    result = site.expect({"from": "lonely", "to": "outside"}, details=True)
    skipped = {"other": {"__diagnostics_host_seen": {"changed": False, "skipped": True}}}
    assert explain(result, skipped, {"other": "other"}, []) == explain(result, {}, {}, [])


def test_an_acl_rule_is_advised_only_if_a_route_exists(site):
    nics = [{"network": network, "instance": f"in-{network}", "security_acls": ["db"]} for network in ("front", "empty")]
    routed = {"name": "routed", "network": "UPLINK", "ipv4_address": "203.0.113.129/25", "ipv4_nat": False, "ipv6_address": "none"}
    site.networks(wait="sb", networks=[routed], network_nics=[*nics, {"network": "routed", "instance": "public"}])
    remedies = {
        ("in-front", "db1"): "Add an egress allow rule",
        ("in-front", "public"): "Add an egress allow rule",
        ("in-front", "lonely"): "Network front has no route to network apart",
        ("in-front", "in-empty"): "Network front has no route to network empty",
        ("in-empty", "public"): "Network empty has no route to network routed",
    }
    results = site.expect(*({"from": source, "to": target, "port": 22} for source, target in remedies), details=True)
    for remedy, result in zip(remedies.values(), results["expectations"]):
        assert result["connections"][0]["remedy"].startswith(remedy), result


def test_a_missing_snat_rule_is_reported(site):
    expectation = {"from": "lonely", "to": "outside"}
    assert site.expect(expectation, details=True)["expectations"][0]["connections"][0]["uplink_source"].startswith("198.18.1.10")
    nbctl(site, "lr-nat-del overlay-apart-lr snat 10.10.3.0/24")
    result = site.expect(expectation, {**expectation, "reachable": False}, details=True)
    assert [each["met"] for each in result["expectations"]] == [False, False]
    assert result["expectations"][0]["connections"][0]["uplink_source"] == "10.10.3.10"
    assert "SNAT rule on router overlay-apart-lr" in explain(result, {}, {}, [])[1]


@pytest.mark.parametrize(("source", "target"), [("c1", "c3"), ("c3", "c1"), ("c1", "198.18.1.1")])
def test_a_disabled_nic_is_named_as_the_reason(site, source, target):
    site.networks(wait="sb", network_nics=[{"network": "front", "instance": "c1", "ipv4_address": "10.10.1.10", "enabled": False}])
    (result,) = site.expect({"from": source, "to": target, "port": 80})["expectations"]
    assert not result["met"] and all("NIC c1 eth0 is disabled" in each for each in result["broken"]), result["broken"]
