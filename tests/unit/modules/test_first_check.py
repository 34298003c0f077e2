# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check mode succeeds for a play that creates resources one by one, although none of them exists yet."""

from __future__ import annotations

import importlib
import os

import pytest
import yaml

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import replica

from ..model.test_declarations import MODULES as TABLES
from .test_examples import NETWORKS, PACKAGE, PREFIX, lacks

ROWS = [
    ("logical_switch_port", {"name": "p0", "switch": "sw0", "addresses": ["00:16:3e:00:00:01 10.0.0.2"], "dhcpv4_options": "sw0-v4"}),
    ("port_group", {"name": "web", "ports": ["p0"]}),
    (
        "acl",
        {"port_group": "web", "direction": "to-lport", "priority": 1, "match": "outport == @web && ip4.src == $office", "action": "drop"},
    ),
    ("logical_router_port", {"name": "r0-p", "router": "r0", "mac": "00:16:3e:00:00:02", "networks": ["10.0.0.1/24"]}),
    ("bfd", {"logical_port": "r0-p", "dst_ip": "10.0.0.9"}),
    (
        "static_route",
        {"router": "r0", "ip_prefix": "10.9.0.0/16", "nexthop": "10.0.0.9", "bfd": {"logical_port": "r0-p", "dst_ip": "10.0.0.9"}},
    ),
]
TOLD = ("changed", "diff", "commands", "plan")
BEFORE = [
    ("logical_switch", {"name": "sw0"}),
    ("dhcp_options", {"name": "sw0-v4", "cidr": "10.0.0.0/24"}),
    ("logical_router", {"name": "r0"}),
    ("address_set", {"name": "office", "addresses": ["10.8.0.0/16"]}),
]


@pytest.mark.parametrize("name", sorted({*TABLES, *NETWORKS}))
def test_module_examples_pass_check_mode_on_an_empty_database(database, run, name):
    before = database.dump()
    for example in yaml.safe_load(importlib.import_module(f"{PACKAGE}.{name}").EXAMPLES):
        action = next((key for key in example if key.startswith(PREFIX)), None)
        if action is None or lacks(database, TABLES.get(action.removeprefix(PREFIX)), example[action]):
            continue
        result = run(action.removeprefix(PREFIX), check=True, **example[action], nb_connection=[database.server.endpoint])
        assert not result.get("failed") or "This option needs OVN" in result["msg"], (example["name"], result["msg"])
    assert database.dump() == before


def test_check_mode_predicts_the_real_run(database, run_action):
    run, connection = run_action, {"nb_connection": [database.server.endpoint]}
    predicted = [run(name, check=True, **options, **connection) for name, options in ROWS]
    assert all(result["warnings"] for result in predicted)
    for name, options in BEFORE:
        run(name, **options, **connection)
    for (name, options), planned in zip(ROWS, predicted):
        done = run(name, **options, **connection)
        assert [planned[key] for key in TOLD] == [done[key] for key in TOLD]


def test_strict_applies_only_to_the_given_input(database, run):
    name, options = ROWS[2]
    connection = {"nb_connection": [database.server.endpoint]}
    assert run(name, check=True, strict=True, **options, **connection)["changed"]
    result = run(name, check=True, strict=True, **{**options, "match": "outport == @web && ("}, **connection)
    assert result["failed"] and "invalid match expression" in result["msg"]


def test_a_nic_of_a_missing_network_is_accepted_only_in_check_mode(database, run_action):
    run = run_action
    nic = {"network": "web", "instance": "www", "ipv4_address": "10.1.1.10", "nb_connection": [database.server.endpoint]}
    predicted = run("network_nic", check=True, **nic)
    assert predicted["changed"] and predicted["plan"]["text"] == "Plan: 1 to add, 0 to change, 0 to destroy (add NIC web www eth0)."
    assert "there is no network web" in predicted["warnings"][0]
    assert run("network_nic", **nic)["failed"], "a real run has nothing to foresee"
    run("network", name="web", ipv4_address="10.1.1.1/24", ipv6_address="none", nb_connection=nic["nb_connection"])
    made = run("network_nic", **nic)
    assert [predicted[key] for key in ("lsp", "hwaddr", "ipv4_address")] == [made[key] for key in ("lsp", "hwaddr", "ipv4_address")]
    wrong = run("network_nic", check=True, **{**nic, "network": "db", "ipv4_address": "10.1.1.300"})
    assert wrong["failed"] and "10.1.1.300" in wrong["msg"]


def test_a_library_that_the_real_run_would_lack_is_reported(database, run_module, monkeypatch):
    monkeypatch.setattr(replica, "IMPORT_ERROR", ImportError("No module named 'ovs'"))
    result = run_module("logical_switch", check=True, name="sw0", wait="sb", nb_connection=[database.server.endpoint])
    assert result["failed"] and "Install python3-ovsdbapp" in result["msg"]


def test_a_task_on_the_wrong_host_reports_where_it_runs(run_module, tmp_path):
    result = run_module("logical_switch", check=True, name="sw0", nb_connection=[f"unix:{tmp_path}/nb.sock"])
    assert result["failed"] and f"This task runs on {os.uname().nodename}. If the database is elsewhere" in result["msg"]


def test_options_of_others_are_named_by_their_uuid(database, run_module):
    uuid, server = "5d1c2f0a-7b7e-4a57-9c55-0d6a2f6f7a10", {"nb_connection": [database.server.endpoint]}
    database.server.session().commit([op.insert("DHCP_Options", uuid, {"cidr": "10.0.0.0/24"})])
    run_module("logical_switch", name="sw0", **server)
    assert run_module("logical_switch_port", name="p1", switch="sw0", dhcpv4_options=uuid, **server)["changed"]
    assert database.row("Logical_Switch_Port", name="p1")["dhcpv4_options"] == uuid
