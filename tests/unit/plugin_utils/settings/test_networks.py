# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The defaults that the roles derive from several resource lists."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.networks import Networks

from ....support.planning import Inventory


def test_only_container_networks_without_ipv6_get_mapped_addresses():
    options = {"pool": {}, "named": {}, "declined": {"dns_ipv4_mapped": False}, "dual": {"ipv6_address": "auto"}, "machines": {}}
    types = {"named": "podman", "declined": "docker", "dual": "docker", "machines": "tap"}
    site = Inventory(
        {
            "h0": {
                "ovn_networks": [
                    {"name": name, "ipv4_address": f"10.0.{number}.1/24", "ipv6_address": "none", **options[name]}
                    for number, name in enumerate(options)
                ],
                "ovn_container_pools": [{"name": "apps", "host": "h0", "network": "pool", "ipv4_range": "10.0.0.128/26", "size": 2}],
                "ovn_instances": [{"name": name, "host": "h0", "nics": [{"network": name, "type": kind}]} for name, kind in types.items()],
            }
        }
    ).site()
    found = {each["name"]: each.get("dns_ipv4_mapped") for each in Networks(site).resources["networks"]}
    assert found == {"pool": True, "named": True, "declined": False, "dual": None, "machines": None}


def test_containers_get_mapped_addresses_for_the_ipv4_names_of_peers_and_listeners():
    names = ["peer-of-ipv4", "listener", "peer-of-listener", "both-versions", "two-steps-away"]
    pairs = [("peer-of-ipv4", "ipv4"), ("listener", "peer-of-listener"), ("two-steps-away", "peer-of-ipv4")]
    addresses = [("listener", "0.0.0.0"), ("both-versions", "0.0.0.0"), ("both-versions", "::")]
    site = Inventory(
        {"h0": {}},
        ovn_networks=[*({"name": name} for name in names), {"name": "ipv4", "ipv6_address": "none"}],
        ovn_network_peers=[{"network": one, "target_network": two} for one, two in pairs],
        ovn_network_forwards=[{"network": name, "listen_address": address, "dns_names": ["pg"]} for name, address in addresses],
        ovn_instances=[{"name": name, "host": "h0", "nics": [{"network": name, "type": "docker"}]} for name in names],
    ).site()
    assert [each["name"] for each in Networks(site).resources["networks"] if each.get("dns_ipv4_mapped")] == names[:3]


@pytest.mark.parametrize("stored", [{}, {"dns_ipv4_mapped": True}, {"dns_ipv4_mapped": False}])
@pytest.mark.parametrize("nic_type", ["docker", "tap"])
def test_the_dns_answers_of_a_deployed_network_follow_the_inventory(stored, nic_type):
    def mapped(**options):
        site = Inventory(
            {"h0": {}},
            ovn_networks=[{"name": "net1", "ipv6_address": "none", **options}],
            ovn_instances=[{"name": "c1", "host": "h0", "nics": [{"network": "net1", "type": nic_type}]}],
        ).site()
        site.stored.save_networks({"document": {"networks": [{"name": "net1", **stored}]}})
        return Networks(site).resources["networks"][0].get("dns_ipv4_mapped")

    assert mapped() == mapped(dns_ipv4_mapped=None) == {"docker": True, "tap": None}[nic_type]
    assert (mapped(dns_ipv4_mapped=True), mapped(dns_ipv4_mapped=False)) == (True, False)


def test_a_fixed_address_of_a_pool_has_its_dns_names():
    fixed = [{"name": "db", "ipv4_address": "10.0.0.20", "dns_names": ["pg"]}]
    site = Inventory(
        {"h0": {}},
        ovn_networks=[{"name": "net1", "ipv4_address": "10.0.0.1/24"}],
        ovn_container_pools=[
            {"name": "apps", "host": "h0", "network": "net1", "ipv4_range": "10.0.0.128/26", "size": 1, "fixed_addresses": fixed}
        ],
    ).site()
    found = {each["instance"]: each.get("dns_names") for each in Networks(site).resources["network_nics"]}
    assert found == {"db": ["pg"], "apps-10-0-0-129": None}
