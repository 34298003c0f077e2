# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validation of the role variables, and the plan for the database hosts."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.interconnect.plan import (
    DatabaseHosts,
    Request,
    plan_databases,
    validate_inventory,
)
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.interconnect.status import interconnect_status

from ....support.interconnect import EAST, NEW, WEST, state

HOSTVARS = {f"host{number}": {"ansible_host": f"198.18.0.{number}"} for number in (1, 2, 3)}
ENTRY = {"network": "web", "target_site": "west", "target_network": "db"}
SETTINGS = {
    "site": "east",
    "peers": [ENTRY],
    "connections": [[], []],
    "ca_cert": "",
    "other_sites": {},
    "tls": True,
    "ipsec": False,
    "manages_services": True,
    "central": ["host1"],
    "chassis": {"host1": "host1"},
    "gateways": ["host1"],
    "existing_networks": [],
    "local_peers": [],
    "uplinks": [{"name": "UPLINK", "ipv4_gateway": "10.2.0.1/28"}],
    "force": False,
    "instances": [{"name": "c1", "nics": [{"network": "web", "ipv4_routes": ["10.2.0.0/28"], "enabled": False}]}],
    "networks": [{"name": "web", "ipv4_address": "10.1.0.1/24", "ipv6_address": "auto"}, {"name": "other", "ipv4_address": "10.2.0.1/16"}],
}


def calls(request: Request, *states: dict[str, Any]) -> dict[str, Any]:
    return {each["host"]: each["args"] for each in plan_databases(DatabaseHosts(list(states), HOSTVARS), request)["calls"]}


@pytest.mark.parametrize(
    ("settings", "path"),
    [
        ({"site": "a/b"}, "ovn_interconnect_site"),
        ({"chassis": {"host1": "west1"}}, "ovn_interconnect_site"),
        ({"tls": False}, "ovn_tls"),
        ({"ipsec": True}, "ovn_ipsec"),
        ({"gateways": ["host2"]}, "ovn_interconnect_gateways"),
        ({"connections": [["tcp:198.18.0.9:6645"], []]}, "ovn_interconnect"),
        ({"other_sites": {"north": "north.pem"}}, "ovn_interconnect_trusted_sites.north"),
        ({"peers": [{**ENTRY, "network": "missing"}]}, "ovn_interconnect_peers[0].network"),
        ({"peers": [{"network": "web", "target_site": "west"}]}, "ovn_interconnect_peers[0].target_network"),
        ({"networks": [{"name": "web", "ipv4_address": "10.2.0.1/16"}]}, "ovn_interconnect_peers[0]"),
        (
            {"networks": [{"name": "web", "ipv4_address": "10.1.0.1/24", "ipv4_nat": False, "network": "UPLINK"}]},
            "ovn_interconnect_peers[0]",
        ),
        (
            {"instances": [{"name": "c1", "nics": [{"network": "web", "ipv4_routes": "10.9.0.0/28,10.2.0.0/28"}]}]},
            "ovn_interconnect_peers[0]",
        ),
        ({"local_peers": [{"network": "other", "target_network": "web"}]}, "ovn_interconnect_peers[0]"),
    ],
)
def test_invalid_settings_are_rejected(settings: dict[str, Any], path: str) -> None:
    hosts = DatabaseHosts([state(1, west=WEST)], HOSTVARS)
    validate_inventory(hosts, HOSTVARS, SETTINGS)
    with pytest.raises(InvalidInput) as caught:
        validate_inventory(hosts, HOSTVARS, {**SETTINGS, **settings})
    assert {fault.path for fault in caught.value.faults} == {path}


def test_a_site_updates_only_its_own_ca() -> None:
    host = state(1, east=EAST, west=WEST)
    assert not calls(Request("east", [EAST]), host)
    assert calls(Request("east", [NEW], retired=[EAST]), host)["host1"]["sites"] == {"east": NEW}


def test_an_upgrade_converts_the_schemas_of_an_unchanged_host() -> None:
    assert calls(Request("east", [EAST], convert=True), state(1, east=EAST))["host1"]["convert"]


def test_an_unreachable_database_host_does_not_block_local_changes() -> None:
    assert not list(DatabaseHosts([{"item": "host1", "unreachable": True}], HOSTVARS).faults())


def test_the_host_with_data_bootstraps_the_cluster_and_new_hosts_trust_all_sites() -> None:
    planned = calls(Request("east", [EAST]), state(1), state(2, west=WEST), state(3))
    assert list(planned) == ["host2", "host1", "host3"]
    assert [each["remotes"] for each in planned["host1"]["cluster"]] == [["ssl:198.18.0.2:6647"], ["ssl:198.18.0.2:6648"]]
    assert planned["host1"]["sites"] == {"east": EAST, "west": WEST}


@pytest.mark.parametrize(
    ("states", "path"),
    [
        ([state(1, west=EAST)], "ovn_interconnect_site"),
        ([state(1, east=WEST)], "ovn_interconnect_site"),
        ([state(1, east=EAST), state(2, west=WEST)], "ovn_interconnect"),
        ([state(1), {"item": "host2", "unreachable": True}], "ovn_interconnect"),
    ],
    ids=["shared CA", "name in use", "separate databases", "unreachable at bootstrap"],
)
def test_unsafe_changes_are_rejected(states: list[dict[str, Any]], path: str) -> None:
    with pytest.raises(InvalidInput) as caught:
        calls(Request("east", [EAST]), *states)
    assert {fault.path for fault in caught.value.faults} == {path}


def test_the_databases_are_removed_only_with_the_last_site() -> None:
    leaving = Request("", [EAST])
    assert calls(leaving, state(1, east=EAST, west=WEST))["host1"]["sites"] == {"east": None}
    assert calls(leaving, state(1, east=EAST))["host1"]["state"] == "absent"
    assert not calls(leaving, state(1, west=WEST))


def test_unmanaged_files_are_taken_over_only_by_force() -> None:
    host = {**state(1), "unmanaged": ["/var/lib/ovn/ovn_ic_nb_db.db"]}
    with pytest.raises(InvalidInput) as caught:
        validate_inventory(DatabaseHosts([host], HOSTVARS), HOSTVARS, SETTINGS)
    assert [fault.path for fault in caught.value.faults] == host["unmanaged"]
    with pytest.raises(InvalidInput):
        calls(Request("east", [EAST]), host)
    assert calls(Request("east", [EAST], force=True), host)["host1"]["force"]


def test_only_null_revokes_a_trusted_site() -> None:
    host = state(1, east=EAST, west=WEST)
    assert not calls(Request("east", [EAST]), host)
    assert calls(Request("east", [EAST], other_sites={"west": None}), host)["host1"]["sites"] == {"east": EAST, "west": None}


@pytest.mark.parametrize(
    ("second", "daemons", "expected"),
    [
        ({"east": NEW}, ["standby", "active"], []),
        ({"east": NEW}, ["standby", "standby"], ["interconnect-daemon"]),
        ({"east": EAST}, ["active"], ["interconnect-trust"]),
        ({"east": NEW, "west": WEST}, ["active"], ["interconnect-trust"]),
    ],
)
def test_status_findings(second: dict[str, str], daemons: list[str], expected: list[str]) -> None:
    databases = [{**each, "databases": [], "findings": []} for each in (state(1, east=NEW), state(2, **second), state(3))]
    outputs = {f"host{number}": f"Status: {each}" for number, each in enumerate(daemons)}
    found = interconnect_status(databases, {"stdout": outputs["host0"]}, {"site": "east"}, outputs)["findings"]
    assert [each["id"] for each in found] == expected
