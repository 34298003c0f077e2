# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The addresses and settings that the lab derives from an inventory."""

from __future__ import annotations

import pytest

pytest.importorskip("ansible.cli")

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.role_input import declared_variables  # noqa: E402
from ansible_collections.overlay.ovn.plugins.plugin_utils.lab.substitutes import INSTALLATION, Substitutes  # noqa: E402
from ansible_collections.overlay.ovn.plugins.plugin_utils.lab.underlay import Underlay  # noqa: E402

from ....support.example import HOSTS, example_site, example_variables  # noqa: E402
from ....support.validation import errors  # noqa: E402

pytestmark = pytest.mark.once


def test_hosts_keep_their_addresses_unless_those_are_shared_or_unusable():
    underlay = Underlay(
        example_site(
            {},
            host1={"ovn_encap_ip": "198.18.9.254"},
            host2={"ansible_host": "198.18.0.11"},
            host3={"ansible_host": "127.0.0.1", "ovn_encap_ip": ["fd42::3"]},
        )
    )
    assert underlay.addresses == {"host1": ["198.18.9.254"], "host2": ["198.19.252.1"], "host3": ["198.19.252.2", "fd42::3"]}
    assert set(underlay.gateways.values()) == {"198.18.9.253", "198.19.252.254", "fd42::fe"}


def test_unrelated_hosts_can_be_left_out():
    groups = {"all": [*HOSTS, "web4"]}
    assert Underlay(example_site({}, groups)).hosts == groups["all"]
    assert Underlay(example_site({"ovn_lab_groups": []}, groups)).hosts == HOSTS


def test_the_example_needs_few_substitutes():
    substitutes = Substitutes(example_site(example_variables()))
    assert substitutes.parents == {"UPLINK": "eth1"}
    assert set(substitutes.overrides) == {"ovn_bridge_datapath_type", "ovn_instances", "ovn_status_ignore"}


def test_the_substituted_inventory_is_valid():
    given = {
        **example_variables(),
        "ovn_network_forwards": [],
        "ovn_network_load_balancers": [],
        "ovn_ipsec": True,
        "ovn_southbound_connection": ["ssl:198.18.7.7:6642"],
        "ovn_chassis_packages": ["vendor-ovn"],
        "ovn_uplink_parents": {"UPLINK": {"parent": "bond0", "vlan": 7}},
        "ovn_container_pools": [{"name": "p", "host": "host1", "network": "net1", "ipv4_range": "10.10.1.64/26", "size": 9}],
        "ovn_instances": [
            {"name": "101", "host": "host1", "migrate_to": "host2", "nics": [{"network": "net1", "type": "tap", "tap_user": "qemu"}]}
        ],
    }
    overrides = Substitutes(example_site(given)).overrides
    assert overrides["ovn_southbound_connection"] == ["ssl:198.18.0.11:6642"] and overrides["ovn_uplink_parents"]["UPLINK"]["vlan"] is None
    assert len(overrides["ovn_instances"]) == 2 and overrides["ovn_instances"][0]["nics"] == [
        {"network": "net1", "configure_netns": True, "netns": "ns101"}
    ]
    assert errors({**given, **overrides}) == [] and set(INSTALLATION) <= set(declared_variables())
