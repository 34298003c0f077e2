# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A gateway that loses one uplink leaves the networks on it, and no others."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.uplinks import detached_gateways

UPLINKS = [{"name": "UP", "parent": "eth1"}, {"name": "OTHER", "parent": "eth2"}, {"name": "OLD", "parent": "eth3", "state": "absent"}]
NETWORKS = [{"name": "net1", "network": "UP"}, {"name": "net2", "network": "OTHER"}, {"name": "net3", "network": "OLD"}, {"name": "inside"}]
GATEWAYS = [{"network": name, "chassis": [{"name": "node1"}, {"name": "h2"}]} for name in ("net1", "net2", "net3", None)]


@pytest.mark.parametrize(
    ("parents", "expected"),
    [
        ({}, {}),
        (None, {}),
        ({"UP": "eth9"}, {}),
        ({"UP": "none"}, {"node1": ["net1"]}),
        ({"UP": {"parent": "none"}}, {"node1": ["net1"]}),
        ({"UP": "none", "OTHER": "none"}, {"node1": ["net1", "net2"]}),
    ],
)
def test_only_the_networks_on_that_uplink_are_left(parents, expected):
    hosts = {"h1": {"ovn_system_id": "node1", "ovn_uplink_parents": parents}, "h2": {}, "h3": {"ovn_uplink_parents": {"UP": "none"}}}
    assert detached_gateways(hosts, hosts, UPLINKS, NETWORKS, GATEWAYS) == expected


def test_a_network_that_moves_to_an_uplink_of_the_host_keeps_its_gateway():
    hosts = {"h2": {"ovn_uplink_parents": {"UP": "none"}}}
    moved = [*NETWORKS, {"name": "net1", "network": "OTHER"}]
    assert detached_gateways(hosts, hosts, UPLINKS, moved, GATEWAYS) == {}
