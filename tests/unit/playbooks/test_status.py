# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The status playbook shows the state of the site, and its exit status reports problems."""

from __future__ import annotations

import importlib.util
import json
import subprocess

import pytest

from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import status, status_pings

from ...support.cloud import DOWN, Cloud
from ...support.servers import SCHEMAS
from ...support.southbound import bind_ports
from ..cluster.conftest import Host
from ..cluster.test_member import packages
from ..health.conftest import EMPTY, site_status
from ..health.conftest import run as run_module

pytestmark = pytest.mark.once
PORT = "overlay-net0-instance-c0-eth0"
NICS = [{"network": "net0", "instance": f"c{number}", "name": "eth0", "addresses": [f"10.10.0.{number}"]} for number in range(3)]
INSTANCES = [{"name": f"c{number}", "host": "h0", "nics": [{"network": "net0", "netns": f"n{number}"}]} for number in range(2)]


@pytest.fixture(scope="module")
def cloud(tmp_path_factory, schema_root):
    made = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=2, networks=1)
    yield made
    made.stop()


def stats(text: str) -> dict:
    """Return the statistics that a run passes to workflows."""
    return json.JSONDecoder().raw_decode(text.partition("CUSTOM STATS")[2].partition("RUN:")[2].lstrip())[0]


@pytest.mark.long
@pytest.mark.skipif(importlib.util.find_spec("ansible") is None, reason="playbooks are Ansible's")
def test_a_cluster_is_shown_and_evaluated(cloud, monkeypatch):
    # Waiting increments nb_cfg, which simulated chassis never confirm.
    assert cloud.play("site.yml", "-e", "ovn_wait=none").status == 0
    monkeypatch.setenv("ANSIBLE_SHOW_CUSTOM_STATS", "1")
    # A reboot can leave a port marked as up without a chassis.
    subprocess.run(
        [
            "ovn-sbctl",
            f"--db={cloud.northd.southbound.endpoint}",
            "--timeout=60",
            "wait-until",
            "Port_Binding",
            PORT,
            "up=false",
            "--",
            "set",
            "Port_Binding",
            PORT,
            "up=true",
        ],
        check=True,
    )
    run = cloud.play("status.yml")
    assert run.status != 0
    for fault in ("chassis h1 is not registered", "network net0 has no gateway", "NIC c0 eth0 of network net0 is down"):
        assert fault in run.text and any(fault in each for each in stats(run.text)["ovn_faults"])
    bind_ports(cloud)
    run = cloud.play("status.yml")
    assert run.status == 0, run.text
    assert stats(run.text)["ovn_faults"] == []
    assert "h1    h1.example  geneve 198.18.4.2" in run.text and "10.10.0.1/16 fd42:10::1/64" in run.text


def test_a_pending_schema_conversion_is_a_problem(tmp_path, schema_root):
    host = Host(tmp_path / "a", (schema_root / SCHEMAS["OVN_Northbound"]).parent)
    host.member(address=host.address, election_timer=1000)
    host.start()
    folders = {
        "database_folder": str(host.folder),
        "run_folder": str(host.folder),
        "schema_folder": str(packages(tmp_path / "newer", host.schemas, "99.0.0")),
    }
    said = " ".join(site_status(EMPTY, {"host1": {"members": run_module("cluster_info", **folders)}}, ["host1"], [])["problems"])
    host.stop()
    assert "central host host1: OVN_Northbound: the cluster has the schema" in said and "overlay.ovn.upgrade" in said, said


@pytest.mark.skipif(importlib.util.find_spec("ansible") is None, reason="playbooks are Ansible's")
@pytest.mark.long
def test_instances_are_pinged_while_the_first_central_host_is_down(cloud, monkeypatch):
    # status sends no pings that an ACL denies.
    monkeypatch.setitem(
        cloud.variables, "ovn_network_acls", [{"name": "web", "ingress": [{"action": "allow"}], "egress": [{"action": "allow"}]}]
    )
    assert cloud.play("site.yml", "--tags", "networks", "-e", "ovn_wait=none").status == 0
    monkeypatch.setattr(cloud, "centrals", {"central1": DOWN, "central2": {}})
    run = cloud.play("status.yml")
    assert {each["host"] for each in run.modules for check in each["args"].get("checks", ()) if check["args"].get("pings")} == {
        "h0",
        "h1",
    }, run.text
    assert run.status == 2 and run.text.count("host central1 is unreachable") == 1, run.text


def test_ping_sources_and_targets_are_selected():
    pings = status_pings({"nics": NICS}, INSTANCES, ["198.18.1.1"])
    assert [(each["netns"], each["to"], each["address"]) for each in pings.pop("h0")] == [
        ("n0", "c1", "10.10.0.1"),
        ("n0", "outside", "198.18.1.1"),
        ("n1", "c2", "10.10.0.2"),
        ("n1", "outside", "198.18.1.1"),
    ]
    assert not pings and not status_pings({"nics": NICS[:1]}, INSTANCES)["h0"]


def test_a_host_that_was_only_deleted_from_the_inventory_is_named():
    nothing = dict.fromkeys(("evacuated", "networks", "nics", "findings", "drift", "health"), [])
    known = [{"name": name, "hostname": name, "tunnels": []} for name in ("h0", "h1", "h10")]
    told = status({**nothing, "document": {"network_nics": []}, "chassis": known, "prune_ignore": ["chassis h1?"]}, ["h0"], [])
    assert not told["faults"] and [line.split()[0] for line in told["lines"] if "decommission with -e ovn_hosts=h1" in line] == ["h1"]


@pytest.mark.parametrize("leader", ["", "3796"])
def test_lost_quorum_is_the_first_problem(leader):
    member = {"name": "OVN_Northbound", "model": "clustered", "running": True, "status": "cluster member", "leader": leader}
    hostvars = {"a": {"health": {"unreachable": True}}, "b": {"members": {"databases": [member]}}}
    faults = site_status({"msg": "timeout"}, hostvars, ["a", "b"], [])["faults"]
    assert ("quorum" in faults[0] and "central_recover" in faults[0]) == (not leader)
    assert "host a" in faults[-2] and "timeout" in faults[-1]


def test_outside_addresses_are_pinged_only_in_the_families_of_the_uplink():
    for uplink, expected in (("198.18.1.100", ["198.18.1.1"]), (None, [])):
        info = {"nics": NICS[:1], "networks": [{"name": "net0", "uplink_ipv4_address": uplink, "uplink_ipv6_address": None}]}
        assert [each["address"] for each in status_pings(info, INSTANCES, ["198.18.1.1", "fd42:18::1"])["h0"]] == expected
