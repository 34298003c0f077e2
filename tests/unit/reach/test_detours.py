# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Isolation is not confirmed if it depends on a machine outside OVN."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.reach import survey

from .conftest import SITE
from .test_paths import forbid, nbctl

pytestmark = pytest.mark.each_release
BLOCKED, UNKNOWN, OPEN = "blocked", "unknown", "open"
APART = SITE["networks"][2]
LAN = {**APART, "bridge_external_interfaces": [{"name": "eth2", "chassis": "hv0"}]}
NO_EXTERNAL = {"name": "local", "egress": [{"action": "allow"}, {"action": "drop", "destination": "@external"}]}
NO_ADDRESS = {"name": "sealed", "egress": [{"action": "allow"}, {"action": "drop", "destination": "0.0.0.0/0"}]}


def guest(name, *acls, **options):
    return {"network": "apart", "instance": name, "security_acls": list(acls), **options}


def check(site, expected, **options):
    results = site.expect(*(forbid(*ends.split(), 22, **options) for ends in expected))["expectations"]
    found = [BLOCKED if each["met"] else UNKNOWN if each.get("advisory") else OPEN for each in results]
    assert dict(zip(expected, found)) == expected


def test_external_interface(site):
    site.networks(
        wait="sb", networks=[LAN], network_acls=[NO_EXTERNAL, NO_ADDRESS], network_nics=[guest("tv", "local"), guest("camera", "sealed")]
    )
    check(
        site,
        {
            "tv outside": UNKNOWN,
            "camera outside": BLOCKED,
            "lonely outside": OPEN,
            "lonely 10.10.3.77": UNKNOWN,
            "camera 10.10.3.77": BLOCKED,
            "outside 10.10.3.77": UNKNOWN,
            "10.10.3.77 outside": UNKNOWN,
            "outside lonely": UNKNOWN,
            "c1 lonely": UNKNOWN,
            "outside tv": BLOCKED,
            "lonely tv": BLOCKED,
            "lonely c1": BLOCKED,
            "c1 10.10.1.77": BLOCKED,
        },
    )
    check(site, {"tv outside": BLOCKED, "outside lonely": BLOCKED, "tv 10.10.3.77": UNKNOWN}, direct=True)
    site.networks(wait="sb", networks=[{**LAN, "ipv4_dhcp_gateway": "10.10.3.254"}])
    check(site, {"tv outside": UNKNOWN, "camera outside": BLOCKED}, direct=True)


def test_unknown_addresses_behind_a_nic_or_in_a_peer_network(site):
    site.networks(
        wait="sb",
        network_peers=[{"network": "front", "target_network": "apart"}],
        network_nics=[guest("hypervisor", security_promiscuous=True, port_security=False)],
    )
    check(site, {"lonely 10.10.3.77": UNKNOWN, "c1 10.10.3.77": UNKNOWN, "outside c1": BLOCKED})
    site.networks(wait="sb", networks=[LAN])
    check(site, {"10.10.3.77 c1": UNKNOWN, "outside c1": BLOCKED})


def test_instance_as_gateway(site, monkeypatch):
    site.networks(
        wait="sb",
        networks=[{**APART, "ipv4_dhcp_routes": ["10.99.0.0/16,10.10.3.10"], "port_security": False}],
        network_acls=[NO_EXTERNAL],
        network_nics=[
            *(guest(name, "local") for name in "ab"),
            guest("routed", "local", ipv4_gateway="10.10.3.10"),
            {"network": "front", "instance": "lonely", "name": "eth1"},
        ],
    )
    check(
        site,
        {
            "a outside": BLOCKED,
            "a c1": BLOCKED,
            "a 10.99.0.1": UNKNOWN,
            "routed outside": UNKNOWN,
            "routed c1": UNKNOWN,
            "routed www": BLOCKED,
        },
    )
    monkeypatch.setattr(survey, "MAX_EXHAUSTIVE", 0)
    check(site, {"a,b,routed outside": UNKNOWN, "routed,lonely outside": OPEN})


def test_a_nic_without_addresses_is_not_skipped(site):
    site.networks(wait="sb", network_nics=[guest("bare", ipv4_address="none", ipv6_address="none"), guest("friend")])
    check(site, {"apart c1": UNKNOWN, "lonely c1": BLOCKED, "lonely 10.10.3.77": UNKNOWN})
    result = site.expect({"from": "friend", "to": "lonely", "only": True}, fail_on_advisory=False)
    assert result["expectations"][0]["advisory"] and "bare eth0" in result["warnings"][0]


def test_rerouting_through_an_instance(site):
    nbctl(site, "lr-policy-add overlay-front-lr 9000 'ip4.src == 10.10.1.10' reroute 10.10.1.30")
    check(site, {"c1 198.19.0.1": BLOCKED})
    site.networks(wait="sb", network_nics=[{"network": "front", "instance": "c3", "ipv4_address": "10.10.1.30", "port_security": False}])
    check(site, {"c1 198.19.0.1": UNKNOWN, "c1 db1": BLOCKED})


def test_a_simulation_rejects_only_the_change_that_ends_the_isolation(site):
    expectations = [{**forbid("outside", "lonely", 22), "from": ["outside"], "to": ["lonely"]}]
    with pytest.raises(InvalidInput) as caught:
        site.networks(networks=[LAN], expectations=expectations)
    assert [each.path for each in caught.value.faults] == ["expectations[0]"]
    site.networks(wait="sb", networks=[LAN])
    for nics in ([], [guest("new")]):
        result = site.networks(networks=[LAN], network_nics=nics, expectations=expectations, strict=True)
        assert result["warnings"] and not result["expectations"][0]["met"]
