# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The uplink role gives each host its own uplink settings, and pings only routers that the host can reach."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.networks import APPLIED, VALIDATION
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.uplinks import Uplinks
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.work import Work

from ....support.planning import Inventory

pytestmark = pytest.mark.once
UPLINKS = [
    {"name": "UPLINK", "type": "physical", "parent": "eth1", "vlan": 100, "mtu": 9000, "ipv4_gateway": "198.18.1.1/24"},
    {"name": "br0", "type": "bridge", "ipv4_address": "198.18.2.1/24"},
]


def settings(**variables):
    site = Inventory({"h1": variables}).site()
    Work(site).expect(APPLIED)
    return Uplinks(site)


@pytest.mark.parametrize(
    ("parents", "expected"),
    [
        ({}, {"parent": "eth1", "vlan": 100, "mtu": 9000}),
        ({"UPLINK": "eth2"}, {"parent": "eth2", "vlan": 100, "mtu": 9000}),
        (
            {"UPLINK": {"parent": "br9", "type": "native_bridge", "vlan": None}},
            {"parent": "br9", "type": "native_bridge", "vlan": None, "mtu": 9000},
        ),
    ],
)
def test_host_settings_override_the_shared_uplink_settings(parents, expected):
    wanted = settings(ovn_uplinks=UPLINKS, ovn_uplink_parents=parents).wanted
    assert wanted == [{"name": "UPLINK", **expected}, {"name": "br0", "parent": "br0"}]


@pytest.mark.parametrize(
    ("uplinks", "parents"),
    [
        ([{**UPLINKS[0], "parent": "none"}], {}),
        (UPLINKS[:1], {"UPLINK": "none"}),
        (UPLINKS[:1], {"UPLINK": {"parent": "none"}}),
        ([{**UPLINKS[0], "state": "absent"}], {}),
    ],
)
def test_an_absent_uplink_or_one_without_a_parent_is_not_attached(uplinks, parents):
    assert settings(ovn_uplinks=uplinks, ovn_uplink_parents=parents).wanted == []


def test_routers_are_pinged_through_the_bridge_of_their_uplink():
    attached = {
        "changed": True,
        "results": [
            {"item": {"name": "UPLINK"}, "type": "native_bridge", "parent": "br9"},
            {"item": {"name": "OTHER"}, "type": "physical", "parent": "eth1"},
            {"item": {"name": "THIRD"}, "skipped": True},
        ],
    }
    made = {
        "changed": False,
        "networks": [
            {"network": uplink, "uplink_ipv4_address": f"198.18.{number}.100/24", "uplink_ipv6_address": None}
            for number, uplink in enumerate(("UPLINK", "OTHER", "THIRD", "FOURTH"), 1)
        ],
    }
    pings = settings(__uplink_wired=attached, __network_made=made).pings
    assert pings == [
        {"address": "198.18.1.100", "through": ["-I", "br9"], "optional": False},
        {"address": "198.18.2.100", "through": [], "optional": False},
    ]
    assert settings(__uplink_wired={**attached, "changed": False}, __network_made=made).pings == []


@pytest.mark.parametrize(("unusable", "expected"), [(True, ["OLD"]), (False, [])])
def test_a_dry_run_that_cannot_use_the_database_removes_the_uplinks_that_the_validation_pruned(unusable, expected):
    uplinks = settings(ovn_uplinks=UPLINKS)
    uplinks.site.db.missing, uplinks.site.host.missing = unusable, False
    run_state.save(
        VALIDATION,
        {"orphans": [{"type": "uplinks", "name": "OLD", "status": "deleted"}, {"type": "uplinks", "name": "USED", "status": "in_use"}]},
    )
    assert [each["name"] for each in uplinks.removals] == expected
