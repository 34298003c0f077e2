# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The site playbook adds only those gateways that have tunnels and a carrier. The databases are real, and the hosts' answers are simulated."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest

from ...support.cloud import UPLINK, Cloud, network
from ..health.conftest import run as run_module

pytestmark = pytest.mark.once
SILENT = {"receiving": False, "remote_ip": "198.18.4.2", "ports": ["6081/udp"], "answers_ping": True, "firewall": []}


@pytest.mark.long
def test_a_blocked_host_fails_and_another_one_joins(short_path: Path, schema_root: Path, request: pytest.FixtureRequest) -> None:
    cloud = Cloud(short_path, schema_root, hosts=3, instances=0, networks=1)
    request.addfinalizer(cloud.stop)
    cloud.register_chassis()
    first = {
        "origin": "inventory",
        "uplinks": [UPLINK],
        "networks": [{**network(0), "security_acls": [], "chassis": ["h0"]}],
        "nb_connection": [cloud.northbound.endpoint],
    }
    assert cloud.play([{"hosts": "central", "gather_facts": False, "tasks": [{"overlay.ovn.networks": first}]}]).status == 0
    subprocess.run(["ovn-sbctl", f"--db={cloud.northd.southbound.endpoint}", "lsp-bind", "cr-overlay-net0-lr-lrp-ext", "h0"], check=True)
    cloud.variables["scale_answers"] = {
        "overlay.ovn.tunnel_info": {
            host: {
                "running": True,
                "counters": {},
                "tunnels": {peer: SILENT if peer == "h1" else {"receiving": True} for peer in cloud.hosts if peer != host},
            }
            for host in cloud.hosts
        }
    }
    cloud.variables["ovn_gateway_handover"] = False  # it would wait for an ovn-controller

    run = cloud.play("site.yml", "--tags", "uplinks,networks")

    assert run.status == 2 and "from 198.18.4.2 to any port 6081" in run.text.partition("Show the summary")[2], run.text
    members = subprocess.check_output(
        ["ovn-nbctl", f"--db={cloud.northbound.endpoint}", "--bare", "--columns=chassis_name", "list", "HA_Chassis"], text=True
    )
    assert sorted(members.split()) == ["h0", "h2"]


@pytest.mark.integration
@pytest.mark.long
@pytest.mark.parametrize(
    ("failed", "gateways", "witness"),
    [
        pytest.param("h2", ["h0", "h1"], "h2", id="new host"),
        pytest.param("h1", ["h0", "h2"], "h1", id="cold standby"),
        pytest.param("h0 h2", ["h0", "h1", "h2"], None, id="repair"),
    ],
)
def test_a_third_chassis_and_a_missing_carrier(
    short_path: Path, schema_root: Path, request: pytest.FixtureRequest, failed: str, gateways: list[str], witness: str | None
) -> None:
    cloud = Cloud(short_path, schema_root, hosts=3, instances=0, networks=1)
    request.addfinalizer(cloud.stop)
    cloud.register_chassis()
    connections = {"nb_connection": [cloud.northbound.endpoint], "sb_connection": [cloud.northd.southbound.endpoint]}
    deployed = {**network(0), "security_acls": [], "chassis": ["h0"], "chassis_standby": ["h1"]}
    run_module("networks", uplinks=[UPLINK], networks=[deployed], origin="inventory", wait="sb", **connections)
    subprocess.run(["ovn-sbctl", f"--db={cloud.northd.southbound.endpoint}", "lsp-bind", "cr-overlay-net0-lr-lrp-ext", "h0"], check=True)
    up, down = {"state": "up", "interfaces": []}, {"state": "failed", "interfaces": [{"name": "eth1", "state": "no carrier"}]}
    cloud.variables["scale_health"] = {
        host: {"carrier": {"system_id": host, "uplinks": {"UPLINK": down if host in failed else up}}} for host in cloud.hosts
    }
    cloud.variables["ovn_gateway_tunnel_test"] = False

    run = cloud.play("site.yml", "--tags", "uplinks,networks")

    summary = run.text.partition("Show the summary")[2]
    assert run.status == (2 if witness else 0), run.text
    assert (f"net0 to {failed} would cut off" in summary) == bool(witness) and f"from h0 to {failed}" not in summary, run.text
    (group,) = (each for each in run_module("chassis_membership_info", **connections)["gateways"] if each["network"])
    assert sorted(each["name"] for each in group["chassis"]) == gateways
    assert group.get("witness_candidates", []) == ([witness] if witness else [])
    waits = [each["args"]["wait_timeout"] for each in run.modules if each["module"].endswith("health_info")]
    assert list(map(int, waits)) == [60, 60, 2]


@pytest.mark.integration
@pytest.mark.long
def test_a_new_order_does_not_activate_a_cold_standby_without_carrier(
    short_path: Path, schema_root: Path, request: pytest.FixtureRequest
) -> None:
    cloud = Cloud(short_path, schema_root, hosts=2, instances=0, networks=1)
    request.addfinalizer(cloud.stop)
    cloud.register_chassis()
    connections = {"nb_connection": [cloud.northbound.endpoint], "sb_connection": [cloud.northd.southbound.endpoint]}
    deployed = {**network(0), "security_acls": [], "chassis": ["h0"], "chassis_standby": ["h1"]}
    run_module("networks", uplinks=[UPLINK], networks=[deployed], origin="inventory", wait="sb", **connections)
    subprocess.run(["ovn-sbctl", f"--db={cloud.northd.southbound.endpoint}", "lsp-bind", "cr-overlay-net0-lr-lrp-ext", "h0"], check=True)
    states = {"h0": {"state": "up", "interfaces": []}, "h1": {"state": "failed", "interfaces": [{"name": "eth1", "state": "no carrier"}]}}
    cloud.variables["scale_health"] = {host: {"carrier": {"system_id": host, "uplinks": {"UPLINK": states[host]}}} for host in states}
    cloud.variables["ovn_networks"] = [{**network(0), "chassis_order": ["h1"]}]
    cloud.variables["ovn_gateway_tunnel_test"] = False

    run = cloud.play("site.yml", "--tags", "uplinks,networks")

    assert run.status == 2 and "net0 to h1 would cut off" in run.text, run.text
    (group,) = (each for each in run_module("chassis_membership_info", **connections)["gateways"] if each["network"])
    assert [each["name"] for each in group["chassis"]] == ["h0"]


@pytest.mark.integration
def test_a_returning_gateway_visits_each_chassis_twice(short_path: Path, schema_root: Path, request: pytest.FixtureRequest) -> None:
    """The returning host delegates to the chassis in turn, so every module run is a round."""
    cloud = Cloud(short_path, schema_root, hosts=3, instances=0, networks=1)
    request.addfinalizer(cloud.stop)
    cloud.register_chassis()
    connections = {"nb_connection": [cloud.northbound.endpoint], "sb_connection": [cloud.northd.southbound.endpoint]}
    run_module(
        "networks", uplinks=[UPLINK], networks=[{**network(0), "security_acls": [], "chassis": cloud.hosts}], wait="sb", **connections
    )
    run_module("chassis_membership", name="h1", state="evacuated", force=True, **connections)
    subprocess.run(["ovn-sbctl", f"--db={cloud.northd.southbound.endpoint}", "lsp-bind", "cr-overlay-net0-lr-lrp-ext", "h0"], check=True)
    answer = {"running": True, "counters": {}, "tunnels": dict.fromkeys(cloud.hosts, SILENT)}
    cloud.variables["scale_answers"] = {"overlay.ovn.tunnel_info": {"h1": answer}}
    task = {"import_role": {"name": "overlay.ovn.network", "tasks_from": "return_to_service"}}

    run = cloud.play([{"hosts": "h1", "gather_facts": False, "tasks": [task]}])

    assert run.status == 2 and "h1 is not added as a gateway" in run.text, run.text
    assert ["since" in each["args"] for each in run.modules if each["module"].endswith("tunnel_info")] == [False] * 3 + [True] * 3
