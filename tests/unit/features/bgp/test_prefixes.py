# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The prefixes and next hops that BGP announces, read from a real northbound database."""

from __future__ import annotations

import pytest

from ....support.tasks import as_module

pytestmark = pytest.mark.once

UPLINKS = [
    {
        "name": "A",
        "ovn_ingress_mode": "routed",
        "ipv4_gateway": "198.18.1.1/24",
        "ipv4_ovn_ranges": "198.18.1.100-198.18.1.199",
        "ipv6_gateway": "fd42:18:1::1/64",
        "ipv6_ovn_ranges": "fd42:18:1::100-fd42:18:1::1ff",
        "ipv4_routes": ["198.19.0.0/16", "10.1.0.0/24"],
        "ipv6_routes": ["fd42:19::/32", "fd42:1::/64"],
    },
    {"name": "B", "ipv4_gateway": "198.18.2.1/24", "ipv4_ovn_ranges": "198.18.2.100-198.18.2.199", "ipv4_routes": ["10.44.0.7/32"]},
]


def network(number, uplink, nat, **options):
    return {
        "name": f"net{number}",
        "network": uplink,
        "ipv4_address": f"10.{number}.0.1/24",
        "ipv6_address": f"fd42:{number}::1/64",
        "ipv4_nat": nat,
        "ipv6_nat": nat,
        **options,
    }


SITE = {
    "uplinks": UPLINKS,
    "networks": [
        network(1, "A", False),
        network(2, "A", True, ipv4_nat_address="198.19.0.1", ipv6_nat_address="fd42:19::1"),
        network(3, "none", False),
        network(4, "B", True, ipv6_address="none"),
    ],
    "network_forwards": [
        {"network": "net1", "listen_address": "10.1.0.200"},
        {"network": "net2", "listen_address": "10.2.0.200"},
        {"network": "net2", "listen_address": "198.19.0.2"},
        {"network": "net4", "listen_address": "0.0.0.0"},
    ],
    "network_load_balancers": [{"network": "net2", "listen_address": "fd42:19::3"}, {"network": "net2", "listen_address": "fd42:2::200"}],
    "network_nics": [
        {
            "network": "net2",
            "instance": "c1",
            "ipv4_routes": ["10.77.0.0/24"],
            "ipv4_routes_external": ["198.19.1.0/28"],
            "ipv6_routes_external": ["fd42:19:1::/64"],
        },
        {"network": "net2", "instance": "stopped", "ipv4_routes_external": ["198.19.2.0/28"], "enabled": False},
    ],
}
ROUTES = {
    "A": {
        **dict.fromkeys(["10.1.0.0/24", "10.1.0.200/32"], "198.18.1.100"),
        "fd42:1::/64": "fd42:18:1::100",
        **dict.fromkeys(["198.19.0.1/32", "198.19.0.2/32", "198.19.1.0/28"], "198.18.1.101"),
        **dict.fromkeys(["fd42:19::1/128", "fd42:19::3/128", "fd42:19:1::/64"], "fd42:18:1::101"),
    },
    "B": {"10.44.0.7/32": "198.18.2.100"},
}


@pytest.fixture
def run(capsys, northbound):
    def module(name, check=False, **options):
        result = as_module(capsys, name, {"nb_connection": [northbound.endpoint], **options}, check)
        assert not result.get("failed"), result["msg"]
        return result

    return module


def test_prefixes_follow_the_rules_of_lxd(run):
    assert run("networks", check=True, return_bgp_routes=True, **SITE)["bgp_routes"] == ROUTES
    assert run("bgp_info")["routes"] == {}
    run("networks", **SITE)
    assert run("bgp_info")["routes"] == ROUTES


def test_prediction_includes_resources_that_the_task_does_not_list(run):
    run("networks", **SITE)
    result = run("networks", check=True, return_bgp_routes=True, network_forwards=SITE["network_forwards"][3:], state="absent")
    assert result["bgp_routes"] == {**ROUTES, "B": {}}


def test_northbound_modules_reject_peers_without_showing_the_password(capsys, northbound):
    uplink = {**UPLINKS[0], "bgp_peers": [{"address": "198.18.0.1", "asn": 65001, "password": "Zq7secret"}]}
    result = as_module(capsys, "networks", {"nb_connection": [northbound.endpoint], "uplinks": [uplink]})
    assert [fault["path"] for fault in result["faults"]] == ["uplinks[0].bgp_peers"]
    assert "Zq7secret" not in str(result)
