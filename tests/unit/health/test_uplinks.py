# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the status playbook reports about failed uplinks, from simulated measurements."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.finding import WARNING, Finding
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health import forwarding, report
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.site import Site

from .conftest import UPLINK

pytestmark = pytest.mark.once
IDS = {"alpha": "id-a", "beta": "id-b"}
ROUTED = [
    {"name": name, "mtu": 1442, "active_chassis": active, "chassis": [{"name": each} for each in IDS.values()]}
    for name, active in (("web", "id-a"), ("db", "id-b"))
]
LAN = {"name": "lan", "provider": "UPLINK", "mtu": 1500, "active_chassis": None, "chassis": []}


def findings(networks, address="198.18.1.7", **states):
    """A state is that of the interface, or whether the router answers through a working one."""
    stored = [{"name": each["name"], "provider" if "provider" in each else "network": "UPLINK"} for each in networks]
    nics = [{"network": "lan", "chassis": name, "addresses": [address]} for name in IDS.values()]
    observed = {}
    for host, state in states.items():
        link = {"name": "eth1", "state": state if isinstance(state, str) else "up", "mtu": 1500}
        uplink = {"bridge": "br-ex", "has_flows": True, "interfaces": [link], "gateway_answers": None if isinstance(state, str) else state}
        observed[host] = {"health": {"forwarding": {"uplinks": {"UPLINK": uplink}}}}
    info = {"networks": networks, "nics": nics, "document": {"uplinks": [UPLINK], "networks": stored}}
    return list(forwarding.uplinks(Site(info, observed, {}, IDS)))


@pytest.mark.parametrize(("state", "check"), [("no carrier", "uplink-down"), ("missing", "uplink-down"), (False, "uplink-gateway")])
def test_a_failed_gateway_names_its_networks_and_the_evacuation(state, check):
    (finding,) = findings(ROUTED, alpha=state, beta=True)
    assert (finding.id, finding.host) == (check, "alpha")
    assert "external traffic: web." in finding.message and finding.message.endswith("take over: db")
    assert finding.remedy.endswith("overlay.ovn.evacuate with -e ovn_hosts=alpha.") and finding.remedy.count(". ") == 1


@pytest.mark.parametrize("others", [{"beta": "no carrier"}, {}])
def test_no_evacuation_without_a_working_gateway(others):
    found = findings(ROUTED, alpha="no carrier", **others)
    assert found and not any("evacuate" in each.remedy for each in found)


def test_an_evacuation_does_not_help_a_provider_network():
    (finding,) = findings([LAN], alpha="no carrier", beta=True)
    assert "evacuate" not in finding.remedy


@pytest.mark.parametrize("hosts", [["alpha"], ["alpha", "beta"]])
def test_a_lan_router_that_answers_nobody_is_a_warning(hosts):
    silent = dict.fromkeys(hosts, False)
    (finding,) = findings([LAN], **silent)
    assert (finding.id, finding.severity) == ("uplink-gateway", WARNING) and "198.18.1.1 " in finding.message
    assert not findings([LAN], **dict.fromkeys(hosts, True)) and not findings([LAN], **dict.fromkeys(hosts, "up"))
    # A logical router has its own probe, and the probes cannot reach an instance on the same host.
    assert not findings([LAN, *ROUTED], **silent) and not findings([LAN], "198.18.1.1", **silent)


def test_a_finding_describes_a_repair_without_the_numbers_of_a_plan():
    finding = Finding("bridge-drift", "It differs. Plan: 1 to add, 0 to change, 0 to destroy (add link br0). Settings: none.")
    assert report._completed(finding).message == "It differs. The repair would add link br0. Settings: none."
