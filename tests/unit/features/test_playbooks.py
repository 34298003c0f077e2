# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The features' parts of the playbooks, on simulated hosts."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml

from ...support.cloud import DOWN, PLACE, Cloud

pytestmark = pytest.mark.once


@pytest.fixture(scope="module")
def cloud(tmp_path_factory: pytest.TempPathFactory, schema_root: Path) -> Iterator[Cloud]:
    created = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=0, networks=1)
    yield created
    created.stop()


def test_central_remove_deletes_the_timer_of_removed_hosts_only(cloud: Cloud) -> None:
    play = yaml.safe_load((PLACE / "playbooks/central_remove.yml").read_text())[-2]
    run = cloud.play([{**play, "hosts": "all", "tasks": play["tasks"][-1:], "vars": {"__central_removal": {"answering": ["h1"]}}}])
    assert (run.status, run.on("backup_timer"), run.on("lineinfile")) == (0, ["h1"], ["h1"]), run.text


def test_lxd_stops_decommission_before_gateways_move(cloud: Cloud) -> None:
    variables = {"ovn_hosts": "h0,h1", "scale_optional_roles": {"h1": ["lxd@other"]}, "scale_failing": "overlay.ovn.lxd_connection"}
    run = cloud.play("decommission.yml", "-e", json.dumps(variables))
    assert run.status != 0 and run.on("lxd_connection") == ["h1"], run.text
    assert not [task for task in run.tasks if task["task"].startswith("overlay.ovn.network")], run.text


def test_failed_backup_prevents_conversion_of_interconnection_databases(cloud: Cloud) -> None:
    variables = {"ovn_interconnect_group": "ovn_central", "scale_failing": "overlay.ovn.database_backup"}
    task = {"ansible.builtin.include_role": {"name": "overlay.ovn.interconnect", "tasks_from": "upgrade"}}
    run = cloud.play([{"hosts": "central", "gather_facts": False, "vars": variables, "tasks": [task]}])
    assert (run.on("database_backup"), run.on("interconnect_database")) == (["central"], []), run.text
    assert run.status != 0 and run.modules[-1]["args"]["interconnect"]


@pytest.mark.long
def test_unused_features_run_no_module(cloud: Cloud) -> None:
    for playbook in ("site.yml", "status.yml", "backup.yml"):
        run = cloud.play(playbook)
        assert run.modules and (run.status == 0 or playbook == "status.yml"), run.text
        assert not [
            each for each in run.modules if re.search(r"overlay\.ovn\.(bgp|ipsec|interconnect)", f"{each['module']} {each['within']}")
        ]


@pytest.mark.long
def test_ipsec_is_validated_before_the_mtu_is_lowered(cloud: Cloud) -> None:
    run = cloud.play("site.yml", "--tags", "networks,nics", "-e", "ovn_ipsec=true")
    assert run.status != 0 and "ovn_tls" in run.text and run.tasks[-1]["task"].startswith("overlay.ovn.ipsec"), run.text
    run = cloud.play("site.yml", "--tags", "networks,nics", "-e", json.dumps({"ovn_ipsec": True, "ovn_tls": True, "scale_tls": True}))
    assert (run.status, run.on("ipsec_info"), run.on("ipsec_host")) == (0, ["h0", "h1"], []), run.text


@pytest.mark.parametrize("force", [False, True])
@pytest.mark.long
def test_rotation_requires_the_interconnection_database_hosts(cloud: Cloud, force: bool) -> None:
    plays = yaml.safe_load((PLACE / "playbooks/rotate.yml").read_text())
    added = {"ansible.builtin.add_host": {"name": "lost", "groups": "ovn_interconnect", **DOWN}}
    run = cloud.play(
        [{**plays[2], "tasks": [added, plays[2]["tasks"][-1]]}],
        "-e",
        json.dumps({"ovn_interconnect_site": "east", "ovn_interconnect_force": force}),
    )
    assert (run.status == 0, "ovn_interconnect_force=true" in run.text) == (force, not force), run.text


@pytest.mark.long
def test_teardown_removes_the_features_of_different_hosts_in_order(cloud: Cloud) -> None:
    records = {"h0": ["bgp", "ipsec"], "h1": ["bgp", "ipsec", "lxd"], "central": ["metrics"]}
    run = cloud.play("teardown.yml", "-e", json.dumps({"ovn_teardown_confirm": True, "scale_optional_roles": records}))
    modules = re.findall(r"lxd_connection|bgp_speaker|uplink|ipsec_host|metrics_timer", " ".join(each["module"] for each in run.modules))
    assert (run.status, list(dict.fromkeys(modules))) == (0, ["lxd_connection", "bgp_speaker", "uplink", "ipsec_host"]), run.text


def test_a_rollback_publishes_the_stored_ports_although_a_gateway_is_down(cloud: Cloud) -> None:
    bridge = {
        "name": "br0",
        "type": "bridge",
        "managed": True,
        "ipv4_nat": False,
        "ipv4_address": "10.173.0.1/24",
        "ipv4_ovn_ranges": ["10.173.0.100-10.173.0.199"],
    }
    ports = [{"protocol": "tcp", "listen_port": "80", "target_address": "10.173.1.2"}]
    stored = {
        "nb_connection": [cloud.northbound.endpoint],
        "uplinks": [bridge],
        "networks": [
            {"name": "web", "network": "br0", "chassis": [], "ipv4_address": "10.173.1.1/24", "ipv4_nat": True, "ipv6_address": "none"}
        ],
        "network_forwards": [{"network": "web", "host": f"h{n}", "listen_address": f"198.18.4.{n + 1}", "ports": ports} for n in (0, 1)],
    }
    play = yaml.safe_load((PLACE / "playbooks/undo.yml").read_text())[2]
    tasks = [
        {"overlay.ovn.networks": stored},
        {"ansible.builtin.add_host": {"name": "h0", **DOWN}},
        play["tasks"][2],
        {"overlay.ovn.networks": {**stored, "state": "absent"}},
    ]
    run = cloud.play(
        [{**play, "tasks": tasks, "any_errors_fatal": True}], "-e", json.dumps({"ovn_undo_confirm": True, "ovn_uplinks": [bridge]})
    )
    published = [forward["listen_address"] for each in run.modules for forward in each["args"].get("forwards", ())]
    assert (run.status, published, len(run.on("lineinfile"))) == (0, ["198.18.4.2"], 1) and "ports of h0" in run.text, run.text


@pytest.mark.long
def test_site_and_rotate_include_a_dedicated_dns_server(cloud: Cloud, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(cloud, "strangers", ["ns"])
    variables = json.dumps(
        {
            "ovn_dns_group": "others",
            "ovn_dns_zones": [],
            "ovn_tls": True,
            "scale_tls": True,
            "scale_converged": ["central", *cloud.hosts],
        }
    )
    run = cloud.play("site.yml", "-e", variables)
    assert run.status == 0 and "ns" in run.on("_certificates") and "ns" in run.on("_host_config"), run.text
    run = cloud.play("rotate.yml", "-e", variables)
    assert run.status == 0 and "ns" in run.on("_certificates"), run.text
