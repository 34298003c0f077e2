# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which hosts are tested before they become gateways, and which results admit them. molecule/standalone tests the playbooks."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.networks import network_entries
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.required_ports import required_ports
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.gateway_admission import tunnel_test_plan, tunnel_test_verdict

# a is the active gateway, c has only instances, and n is new.
HOSTS = ["a", "c", "n"]
UNREACHABLE = {"unreachable": True, "msg": "No route to host."}


def plan(active: str | None = "a", members: str = "a", evacuated: str = "", registered: str = "acn", **run: Any) -> dict[str, Any]:
    membership = {
        "chassis": [{"name": name, "registered": name in registered, "evacuated": name in evacuated, "left": ["group"]} for name in HOSTS],
        "gateways": [{"network": "net", "group": "group", "active_chassis": active, "chassis": [{"name": name} for name in members]}],
    }
    return tunnel_test_plan(
        {host: {} for host in HOSTS},
        {
            "networks": [{"name": "net", "chassis": ["a", "n"]}],
            "membership": membership,
            "system_ids": dict(zip(HOSTS, HOSTS)),
            "hosts": HOSTS,
            **run,
        },
    )


def verdict(test: dict[str, Any], silent: str = "", missing: str = "", pings: bool = True, **failures: dict[str, Any]) -> dict[str, Any]:
    """Evaluate a test. `silent` and `missing` list tunnels as the names of the receiver and the sender."""

    def result(name: str) -> dict[str, Any]:
        return {
            "running": True,
            "tunnels": {
                peer: {
                    "receiving": name + peer not in silent and peer not in failures,
                    "answers_ping": pings,
                    "remote_ip": f"fd42::{ord(peer)}",
                    "ports": ["6081/udp"],
                    "firewall": [],
                }
                for peer in HOSTS
                if peer != name and name + peer not in missing
            },
        }

    return tunnel_test_verdict(
        {
            host: {
                "__network_tunnels_before": {"results": [{"item": each, **failures.get(each["chassis"], {})} for each in probes]},
                "__network_tunnels_after": {
                    "results": [{"item": {"item": each}, **result(each["chassis"])} for each in probes if each["chassis"] not in failures]
                },
            }
            for host, probes in test["probes"].items()
        },
        test,
    )


@pytest.mark.parametrize(
    "state",
    [
        {"membership": {}},
        {"active": None},
        {"members": "an"},
        {"evacuated": "n"},
        {"registered": "ac", "check_mode": True},
        {"networks": [{"name": "net", "chassis": ["n"], "state": "absent"}]},
    ],
    ids=str,
)
def test_nothing_is_tested_unless_a_host_joins_a_working_group(state: dict[str, Any]) -> None:
    assert not plan(**state)


@pytest.mark.parametrize(
    "state",
    [
        {"registered": "ac"},
        {"evacuated": "n", "returning": True, "networks": []},
        {"networks": [{"name": "new", "renamed_from": "net", "chassis": ["n"]}]},
    ],
    ids=str,
)
def test_hosts_outside_the_play_are_tested_by_delegation(state: dict[str, Any]) -> None:
    test = plan(hosts=["n"], **state)
    assert [each["host"] for each in test["probes"]["n"]] == HOSTS
    assert verdict(test) == {"rejected": {}, "lines": []}


@pytest.mark.parametrize(
    ("results", "admitted"),
    [
        ({"silent": "an"}, False),
        ({"silent": "na"}, False),
        ({"silent": "cn"}, False),
        ({"missing": "an na"}, False),
        ({"missing": "cn"}, False),
        ({"n": {"running": False}}, False),
        ({"a": UNREACHABLE}, False),
        ({"a": {"msg": "Permission denied."}, "pings": False}, False),
        ({"silent": "ca cn"}, True),
        ({"missing": "cn nc"}, True),
        ({"c": UNREACHABLE}, True),
        ({"a": UNREACHABLE, "pings": False}, True),
        ({"a": {"running": False}}, True),
    ],
    ids=str,
)
def test_new_gateway_must_reach_what_the_active_gateway_reaches(results: dict[str, Any], admitted: bool) -> None:
    assert list(verdict(plan(), **results)["rejected"]) == ([] if admitted else ["n"])


def test_a_standby_is_tested_in_place_of_an_inaccessible_active_gateway() -> None:
    assert not verdict(plan(members="ac"), a=UNREACHABLE)["rejected"]
    message = verdict(plan(members="ac"), "cn", a=UNREACHABLE)["rejected"]["n"]
    assert "ufw allow proto udp from fd42::110 to any port 6081" in message and "family=ipv6 source address=fd42::110" in message


def test_rejected_chassis_joins_no_network() -> None:
    networks: list[dict[str, Any]] = [{"network": "UP"}, {"chassis": ["n"], "chassis_absent": ["a"]}, {"chassis": []}]
    assert [each.get("chassis") for each in network_entries(networks, {"UP": ["a", "n"]}, {}, ["n"])] == [["a"], None, []]


def test_ports_are_required_only_between_different_hosts() -> None:
    hostvars: dict[str, Any] = {
        "a": {"ovn_encap_ip": "198.19.0.1"},
        "n": {"ovn_encap_ip": "198.19.0.2", "ansible_facts": {"all_ipv4_addresses": ["198.19.0.2", "198.18.0.2"]}},
    }
    assert not required_ports(hostvars, ["a"], {"a": "198.18.0.1"}, True)
    assert required_ports(hostvars, ["a", "n"], {"a": "198.18.0.1"}, True) == {
        "a": {"198.18.0.2": ["6642/tcp"], "198.19.0.2": ["6081/udp"]},
        "n": {"198.19.0.1": ["6081/udp"]},
    }
