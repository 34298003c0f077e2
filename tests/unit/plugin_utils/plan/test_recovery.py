# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The advice of the status playbook for unreachable hosts. The standalone and guides scenarios follow it on real hosts."""

from __future__ import annotations

import re

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import availability, workloads
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health import hosts
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.health.site import Site
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import aborted, unreachable

from ....support.gateways import NETWORK
from ....support.planning import Inventory, trusted
from .test_availability import site

UNREADABLE = {"failed": True}
DISCONNECTED = {"controller": {"disconnected": ["southbound"]}}


def databases(members, active, standby="", witness=None, evacuated="", registered="abc"):
    network = {
        "name": NETWORK["name"],
        "chassis": [{"name": name, "priority": 100 - index} for index, name in enumerate(members)],
        "active_chassis": active,
        "standby": list(standby),
        "witness": witness,
    }
    return {
        "chassis": [{"name": name, "tunnels": []} for name in registered],
        "evacuated": list(evacuated),
        "nics": [],
        "networks": [network],
    }


def first_finding(planned, down, info, survivor):
    observed = {host: {"health": {"unreachable": True} if host in down else survivor} for host in sorted(planned.hosts.certified)}
    shared = {"layout": availability.before_failure(planned, info), "workloads": workloads.locate(planned, info)}
    return next(hosts.access(Site(info, observed, dict.fromkeys(planned.hosts.central, ""), planned.hosts.system_ids, shared)))


def playbooks(finding):
    return " ".join(re.findall(r"overlay\.ovn\.(\w+)", finding.remedy))


@pytest.mark.parametrize(
    ("layout", "down", "info", "offline", "expected"),
    [
        pytest.param("ba ab b", "a", databases("a", "a", standby="b"), True, "evacuate site", id="gateway with a cold standby"),
        pytest.param("ab ab a", "b", databases("a", "a", standby="b"), False, "site", id="cold standby"),
        pytest.param("ba ab b", "a", databases("a", None, standby="b", registered="b"), True, "evacuate site", id="gateway shut down"),
        pytest.param("ab ab a", "b", databases("ab", "a", registered="a"), False, "site", id="second gateway shut down"),
        pytest.param("ab ab a", "b", databases("ab", None), True, "evacuate site", id="second gateway without a witness"),
        pytest.param("abc ab abc", "a", databases("ab", "b", witness="c"), False, "evacuate site", id="after a failover"),
        pytest.param("abc ab abc", "c", databases("ab", "a", witness="c"), False, "site", id="witness"),
        pytest.param("bac ab b", "ac", databases("ab", "b", witness="c"), True, "evacuate site", id="gateway and witness"),
        pytest.param("ba a b", "a", databases("a", "a"), True, "site evacuate", id="only gateway"),
        pytest.param("abc ab abc", "a", databases("b", "b", evacuated="a"), False, "return_to_service", id="evacuated"),
        pytest.param("abc ab abc", "ab", UNREADABLE, True, "site central_recover", id="majority"),
        pytest.param("ab ab ab", "a", UNREADABLE, True, "site central_recover", id="half"),
        pytest.param("abc ab abc", "c", UNREADABLE, False, "site status", id="minority"),
        pytest.param("cab ab c", "ac", UNREADABLE, True, "site status", id="gateway and databases"),
        pytest.param("ab ab a", "ab", UNREADABLE, False, "", id="all hosts"),
    ],
)
def test_the_advice_fits_the_layout(layout, down, info, offline, expected):
    finding = first_finding(site(*layout.split()), down, info, DISCONNECTED)
    assert (finding.message.endswith(f": {NETWORK['name']}."), playbooks(finding)) == (offline, expected)
    assert set(re.findall(r"ovn_hosts=(\w+)", finding.remedy)) <= {down[0]}


@pytest.mark.parametrize("managed", [True, False])
def test_only_managed_databases_are_rebuilt_on_the_survivor(managed):
    finding = first_finding(site("ab", "ab", "a", ovn_max_gateways=1, ovn_manage_services=managed), "a", UNREADABLE, DISCONNECTED)
    assert finding.message.endswith(f": {NETWORK['name']}.") and ("a with b in ovn_central" in finding.remedy) is managed


@pytest.mark.parametrize("survivor", [{"controller": {"disconnected": []}}, {"switch": {"tunnels": [{"chassis": "a", "bfd": "up"}]}}])
def test_a_host_that_only_ansible_cannot_reach_needs_no_recovery(survivor):
    finding = first_finding(site("ab", "ab", "a"), "a", UNREADABLE, survivor)
    assert playbooks(finding) == "status" and "offline" not in finding.message


INSTANCES = [
    {"name": name, "host": host, "nics": [{"network": "web", "netns": name, "ipv4_address": f"10.10.0.{number}"}]}
    for number, (name, host) in enumerate((("d1", "c"), ("d2", "b"), ("mail", "c")), 11)
]
PORT = {"protocol": "tcp", "listen_port": "80"}
FORWARDS = [
    {"network": "web", "listen_address": "198.18.1.50", "target_address": "10.10.0.13"},
    {"network": "web", "listen_address": "198.18.1.51", "ports": [{**PORT, "target_instance": "d2"}]},
    {"network": "web", "listen_address": "198.18.0.13", "host": "c", "ports": [{**PORT, "target_instance": "d2"}]},
]
POOL = {"name": "app", "target_port": 80, "instances": [{"name": "d1"}, {"name": "d2"}]}
BALANCERS = [{"network": "web", "listen_address": "198.18.1.54", "pools": [POOL], "ports": [{**PORT, "target_pool": "app"}]}]
LOSSES = ("it: d1, mail.", "it: 198.18.1.54 (1 of 2).", "it: 198.18.1.50 (1 of 1).", "it: 198.18.0.13 (network web).")


@pytest.mark.parametrize(("backend", "expected"), [("online", "evacuate site"), ("offline", "site")])
def test_a_dead_host_names_its_instances_and_services(backend, expected):
    planned = Inventory({host: {"ovn_system_id": f"id-{host}"} for host in "abc"}).site()
    nics = [
        {"network": "web", "instance": name, "name": "eth0", "lsp": name, "chassis": chassis, "host": host}
        for name, chassis, host in (("d1", "id-c", "c"), ("d2", "id-b", "c"), ("mail", None, "c"))
    ]
    services = [
        {"network": "web", "address": address, "type": kind, "host": host, "targets": targets}
        for address, kind, host, targets in (
            ("198.18.1.50", "forward", None, ["mail"]),
            ("198.18.1.51", "forward", None, ["d2"]),
            ("198.18.0.13", "forward", "id-c", ["d2"]),
            ("198.18.1.54", "load_balancer", None, ["d1", "d2"]),
        )
    ]
    info = databases(["id-a"], "id-a", registered=["id-a", "id-b", "id-c"])
    info.update(nics=nics, listen_addresses=services, health=[{"logical_port": "d1", "status": backend}])
    finding = first_finding(planned, "c", info, {})
    assert all(each in finding.message for each in LOSSES) and playbooks(finding) == expected, finding


def test_without_the_databases_the_inventory_names_them():
    planned = site("cab", "ab", "c", ovn_instances=INSTANCES, ovn_network_forwards=FORWARDS, ovn_network_load_balancers=BALANCERS)
    finding = first_finding(planned, "c", UNREADABLE, DISCONNECTED)
    assert all(each in finding.message for each in LOSSES), finding
    assert first_finding(site("cab", "ab", "c", ovn_instances=5), "c", UNREADABLE, DISCONNECTED).remedy == finding.remedy


def test_a_faulty_site_is_promised_nothing():
    layout = availability.planned(site("abc", "ab", "abc"))
    assert len(availability.lines(layout)) == 3 and not availability.lines(layout, is_faulty=True)
    risky = availability.planned(site("abc", "a", "a"))
    assert availability.lines(risky, is_faulty=True) == availability.lines(risky)


@pytest.mark.parametrize("networks", [trusted("{{ ansible_facts.missing }}"), [{}], ["net1"], 5])
def test_unusable_networks_do_not_hide_the_advice(networks):
    inventory = Inventory({"a": {}, "b": {}}, ovn_networks=networks)
    assert "a with b in ovn_central" in first_finding(inventory.site(), "a", UNREADABLE, DISCONNECTED).remedy


@pytest.mark.parametrize(("playbook", "down", "count"), [("site", "a", 1), ("evacuate", "a", 1), ("site", "", 0), (None, "a", 0)])
def test_an_aborted_playbook_refers_to_status_once(capsys, playbook, down, count):
    run_state.start_playbook()
    unreachable.start(playbook)
    for host in down:
        run_state.append(run_state.UNREACHABLE, host)
    aborted.print_unreported()
    aborted.print_unreported()
    run_state.start_playbook()
    assert capsys.readouterr().err.count("overlay.ovn.status") == count
