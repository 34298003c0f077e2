# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A subnet has a way out: NAT, or a route that the user vouches for. An automatic subnet hides nothing of its uplink."""

from __future__ import annotations

import json
from ipaddress import ip_interface

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput, Unreachable
from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import CONFIG_MARK
from ansible_collections.overlay.ovn.plugins.module_utils.run import Task
from ansible_collections.overlay.ovn.plugins.module_utils.runtime.nested import perform_nested
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.networks import ARGUMENTS, run_networks
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.networks import _judge_new_site

from ..network.networks import compiled

UPLINK = {"name": "UP", "ipv4_gateway": "198.18.1.1/24", "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.199"], "ipv6_gateway": "fd42:18::1/64"}
BRIDGE = {
    "name": "UP",
    "type": "bridge",
    "managed": True,
    "ipv4_address": "10.173.0.1/24",
    "ipv4_ovn_ranges": ["10.173.0.100-10.173.0.199"],
    "ipv4_nat": True,
    "ipv6_address": "fd42:173::1/64",
    "ipv6_nat": True,
}
NETWORK = {"name": "n", "network": "UP", "ipv4_address": "10.1.0.1/24", "ipv6_address": "fd42:1::1/64"}
ROUTED = {**NETWORK, "ipv4_nat": False, "ipv6_nat": False}
AUTOMATIC = {"ipv4_address": None, "ipv6_address": None, "ipv4_nat": None, "ipv6_nat": None}


def forget_nat_options(database, switch):
    """Store a network as an earlier release accepted it."""
    row = next(row for row in database.rows("Logical_Switch") if row["name"] == switch)
    options = {key: value for key, value in json.loads(row["external_ids"][CONFIG_MARK]).items() if not key.endswith("_nat")}
    text = json.dumps(options, sort_keys=True, separators=(",", ":"))
    database.nbctl("set", "Logical_Switch", switch, f"external_ids:{CONFIG_MARK}={json.dumps(text)}")


def rejected(call, *arguments, **options):
    with pytest.raises(InvalidInput) as raised:
        call(*arguments, **options)
    return [fault.path for fault in raised.value.faults]


@pytest.mark.parametrize("version", [4, 6])
def test_a_subnet_without_routes_needs_a_nat_option(site, database, version):
    network = {**ROUTED, f"ipv{version}_nat": None}
    assert rejected(site.apply, {"uplinks": [UPLINK], "networks": [network]}) == [f"networks[0].ipv{version}_nat"]
    assert not database.rows("Logical_Switch")
    routes = {"ipv4_routes": ["10.1.0.0/16"], "ipv6_routes": ["fd42:1::/48"]}
    assert site.apply({"uplinks": [{**UPLINK, **routes}], "networks": [network]})["changed"]


def test_a_family_without_a_gateway_needs_no_nat_option(site):
    assert site.apply({"uplinks": [{**UPLINK, "ipv6_gateway": None}], "networks": [{**NETWORK, "ipv4_nat": True}]})["changed"]


def test_naming_an_automatic_subnet_does_not_end_its_nat(site):
    (facts,) = site.apply({"uplinks": [UPLINK], "networks": [{"name": "n", "network": "UP"}]})["networks"]
    named = {"name": "n", "network": "UP", "ipv4_address": facts["ipv4_address"]}
    assert rejected(site.apply, {"networks": [named]}) == ["networks[0].ipv4_nat"]


def test_a_missing_option_stops_a_new_site_but_not_the_repair_of_a_database():
    arguments = {"uplinks": [UPLINK], "networks": [{**ROUTED, "ipv4_nat": None}], "nb_connection": ["unix:/nonexistent"], "timeout": 1}
    assert [fault["path"] for fault in _judge_new_site(arguments)["faults"]] == ["networks[0].ipv4_nat"]
    assert _judge_new_site({**arguments, "networks": [ROUTED]}) == {}
    with pytest.raises(Unreachable):
        perform_nested(Task(ARGUMENTS, run_networks), arguments, True)


def test_a_stored_network_blocks_nothing(site, database, tmp_path):
    site.apply({"uplinks": [UPLINK], "networks": [ROUTED]})
    forget_nat_options(database, "overlay-n-ls-int")
    assert site.info()["findings"] == []
    assert site.apply({"network_nics": [{"network": "n", "instance": "c1"}]})["changed"]
    assert rejected(site.apply, {"networks": [NETWORK]}) == ["networks[0].ipv4_nat", "networks[0].ipv6_nat"]
    changed = {"networks": [{**NETWORK, "ipv4_address": "10.1.0.1/23"}]}
    assert rejected(site.apply, changed, accept_deployed=True) == ["networks[0].ipv4_nat"]
    site.apply({"networks": [{**NETWORK, "ipv4_nat": True, "ipv6_nat": True}]}, backup=True, backup_dir=str(tmp_path))
    assert site.apply({}, rollback="last", backup_dir=str(tmp_path))["changed"]
    assert not [row for row in database.rows("NAT") if row["type"] == "snat"]


@pytest.mark.parametrize("version", [4, 6])
def test_a_private_managed_bridge_needs_a_nat_option(site, version):
    bridge = {**BRIDGE, f"ipv{version}_nat": None}
    assert rejected(site.apply, {"uplinks": [bridge]}) == [f"uplinks[0].ipv{version}_nat"]
    assert not site.apply({"uplinks": [{**bridge, f"ipv{version}_routing": False}]}).get("warnings")
    assert not site.apply({"uplinks": [{**bridge, f"ipv{version}_nat": False}]}).get("warnings")


def subnet(version, network=None, **uplink):
    return compiled({**AUTOMATIC, **(network or {})}, uplink=uplink).document.networks["net1"].settings.sides[version].subnet


@pytest.mark.parametrize("version", [4, 6])
def test_an_automatic_subnet_avoids_what_the_uplink_claims(version):
    usual = subnet(version)
    assert subnet(version, **{f"ipv{version}_routes": [str(usual)]}) != usual
    assert subnet(version, dns_nameservers=[str(usual[53])]) != usual
    assert subnet(version, {"dns_nameservers": [str(usual[53])]}) != usual
    gateway = ip_interface(f"{usual[1]}/{usual.prefixlen}")
    assert subnet(version, **{f"ipv{version}_gateway": str(gateway), f"ipv{version}_ovn_ranges": [f"{usual[9]}-{usual[19]}"]}) != usual


def test_routes_that_cover_everything_leave_room():
    assert subnet(4, ipv4_routes=["10.0.0.0/8"]) == subnet(4)


def test_no_subnet_is_left():
    assert rejected(subnet, 4, ipv4_gateway="10.0.0.1/8", ipv4_ovn_ranges=["10.0.0.9-10.0.0.19"]) == ["networks[0].ipv4_address"]
