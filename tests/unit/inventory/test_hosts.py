# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The identity of a chassis comes from its variables, or otherwise from its facts."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import system_ids
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.addresses import chassis_identities
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.networks import rollback_host
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.uplinks import attached_gateways

FACTS = {"ansible_facts": {"default_ipv4": {"address": "198.18.0.1"}}}


@pytest.mark.parametrize(
    ("variables", "expected"),
    [
        ({}, []),
        (FACTS, ["198.18.0.1"]),
        ({**FACTS, "ansible_host": "host.example"}, ["198.18.0.1"]),
        ({**FACTS, "ansible_host": "198.18.0.2"}, ["198.18.0.2"]),
        ({**FACTS, "ansible_host": "fd42::2"}, ["fd42::2"]),
        ({**FACTS, "ovn_encap_ip": "198.18.0.3", "ansible_host": "198.18.0.2"}, ["198.18.0.3"]),
        ({"ovn_encap_ip": ["198.18.0.3", "fd42::3"]}, ["198.18.0.3", "fd42::3"]),
    ],
)
def test_the_tunnel_address_comes_from_variables_or_facts(variables, expected):
    (identity,) = chassis_identities({"h1": variables}, ["h1"], ["h1"])
    assert identity == {"host": "h1", "system_id": "h1", "encap_ips": expected, "running": True}


def test_a_host_that_left_the_inventory_is_known_by_its_system_id():
    assert system_ids({"h1": {"ovn_system_id": "node1"}}, ["h1", "node9"]) == {"h1": "node1", "node9": "node9"}


def test_a_number_is_a_name_like_any_other():
    assert system_ids({"h2": {"ovn_system_id": 2}}, ["h2"]) == {"h2": "2"}


def test_only_a_host_that_attached_all_its_uplinks_can_be_a_gateway():
    results = [{"item": {"name": "UP"}}, {"item": {"name": "OTHER"}, "skipped": True}]
    hosts = {
        "h1": {"ovn_system_id": "node1", "__uplink_wired": {"results": results}},
        "h2": {},
        "h3": {"__uplink_wired": {"failed": True, "results": results}},
        "lost": {"__uplink_wired": {"unreachable": True, "results": results}},
    }
    assert attached_gateways(hosts, hosts) == {"UP": ["node1"]}


def test_no_rollback_host_is_found_without_a_history():
    assert rollback_host({"h1": {}}, ["h1"], "last") is None
