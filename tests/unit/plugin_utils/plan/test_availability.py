# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The report of what one failure would cost, and the warnings of the site playbook."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import availability
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.gateway_layout import GatewayLayout
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support.cloud import UPLINK
from ....support.gateways import NETWORK
from ....support.planning import Inventory, SurveyedSite
from ....support.validation import lines

SLOW = {"ovn_chassis_settings": {"remote_probe_interval": 60000}}


def site(chassis, gateways, central, **variables):
    """Each letter is a host. The first gateway is the preferred one."""
    inventory = Inventory(
        {name: {} for name in chassis}, ovn_uplinks=[UPLINK], ovn_networks=[{**NETWORK, "chassis_order": [gateways[0]]}], **variables
    )
    inventory.add_group("ovn_gateways", gateways)
    inventory.add_group("ovn_central", central)
    return inventory.site()


@pytest.mark.parametrize(
    ("hosts", "variables", "remedies"),
    [
        ("a a a", {}, []),
        ("ab a a", {}, []),
        ("ab ab a", {}, []),
        ("ab ab a", {"ovn_uplink_failover": True}, ["ovn_max_gateways: 1"]),
        ("ab ab abc", {"ovn_max_gateways": 2}, ["c to ovn_chassis"]),
        ("ab a ab", {}, ["ovn_central"]),
        ("abc ab abc", {}, []),
        ("abc abc abc", {}, []),
        ("abc ab abc", {"ovn_gateway_witness": False}, ["ovn_gateway_witness"]),
        ("abc ab a", {}, ["chassis_order"]),
        ("abc ba a", {}, []),
        ("abc abc a", {}, ["chassis_order"]),
        ("abc ab abc", SLOW, ["remote_probe_interval"]),
        ("abcde de abc", SLOW, []),
        ("ab ab a", {"ovn_state": "absent"}, []),
    ],
)
def test_only_false_redundancy_causes_a_warning(monkeypatch, hosts, variables, remedies):
    warnings = []
    monkeypatch.setattr(journal, "warn", warnings.append)
    availability.warn(site(*hosts.split(), **variables))
    assert len(warnings) == len(remedies) and all(remedy in text for remedy, text in zip(remedies, warnings)), warnings


@pytest.mark.parametrize(("gateways", "possible"), [("ab", False), ("ba", True)])
def test_evacuation_is_a_remedy_only_if_the_databases_survive(gateways, possible):
    impact = availability.planned(site("ab", gateways, "a", ovn_max_gateways=1)).impacts()[0]
    assert (f"ovn_hosts={gateways[0]}" in impact.text) is possible


@pytest.mark.parametrize(
    ("witness", "instance", "evacuated", "down", "safe"),
    [
        ("c", "a", "", "", True),
        (None, "a", "", "", False),
        (None, "c", "", "", True),
        ("c", "a", "c", "", False),
        ("c", "a", "", "c", False),
        ("c", "a", "", "d", False),
    ],
)
def test_status_judges_the_deployed_site(witness, instance, evacuated, down, safe):
    network = {
        "name": "web",
        "active_chassis": "a",
        "witness": witness,
        "chassis": [{"name": "a", "priority": 2}, {"name": "b", "priority": 1}],
    }
    info = {
        "chassis": [{"name": name} for name in "abc"],
        "evacuated": list(evacuated),
        "networks": [network],
        "nics": [{"network": "web", "chassis": instance}],
    }
    assert availability.deployed(site("abc", "ab", "abd"), info, list(down)).impacts()[0].unexpected is not safe


@pytest.mark.parametrize(("replaced", "witnesses"), [(["old"], ["c"]), ([], [])])
def test_the_former_name_of_a_gateway_is_not_a_third_gateway(replaced, witnesses):
    renamed = site("abc", "ab", "abc", __chassis_registered={"replaced": replaced})
    members = [{"name": "old", "priority": 2}, {"name": "b", "priority": 1}]
    renamed.stored.save_membership(
        {
            "gateways": [{"network": NETWORK["name"], "group": "group", "chassis": members}],
            "chassis": [{"name": name, "registered": True, "evacuated": False} for name in "abc"],
        }
    )
    assert GatewayLayout(renamed).complete([{**NETWORK, "chassis": ["a", "b"]}])[0].get("chassis_witnesses") == witnesses


def test_a_demoted_gateway_cannot_take_over():
    members = [{"name": "a", "priority": 2, "demoted": True}, {"name": "b", "priority": 1}]
    info = {
        "chassis": [{"name": name} for name in "abc"],
        "evacuated": [],
        "nics": [],
        "networks": [{"name": "web", "active_chassis": "b", "witness": "c", "chassis": members}],
    }
    assert "uplink of a" in availability.deployed(site("abc", "ab", "abc"), info, ()).impacts()[0].text


@pytest.mark.parametrize("chassis", [2, 3])
def test_site_adds_a_witness_or_warns(monkeypatch, chassis):
    surveyed, warnings, requests = SurveyedSite(chassis=chassis), [], []
    surveyed.variables["ovn_max_gateways"] = 2
    module = surveyed._networks
    monkeypatch.setattr(surveyed, "_networks", lambda host, arguments: requests.append(arguments) or module(host, arguments))
    monkeypatch.setattr(journal, "warn", warnings.append)
    surveyed.plan()
    assert (len(requests[0]["networks"][0].get("chassis_witnesses", ())), len(warnings)) == (chassis - 2, 3 - chassis)


@pytest.mark.parametrize(("gateways", "recommended"), [(["h0", "h1"], False), (["h1", "h2"], True)])
def test_a_long_probe_interval_is_not_recommended_if_a_gateway_is_central(monkeypatch, gateways, recommended):
    surveyed, warnings = SurveyedSite(count=100), []
    surveyed.add_group("edge", gateways)
    surveyed.variables["ovn_gateways_group"] = "edge"
    monkeypatch.setattr(journal, "warn", warnings.append)
    surveyed.plan()
    assert ("remote_probe_interval" in str(warnings)) is recommended


def test_validate_prints_the_report():
    networks = [{**NETWORK, "chassis": ["host1", "host2"]}]
    assert "ovn_gateway_witness" in str(lines({"ovn_gateway_witness": False, "ovn_uplinks": [UPLINK], "ovn_networks": networks}))
