# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Optional roles are not removed by accident."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from ansible.errors import AnsibleFilterError
from jinja2 import StrictUndefined

from ansible_collections.overlay.ovn.plugins.plugin_utils.optional_roles import (
    SWITCHES,
    enabled_hosts,
    reject_play_switches,
    role_removals,
    role_runs,
)

from ...support.cloud import DOWN, PLACE, Cloud


@pytest.mark.parametrize("variable", SWITCHES)
def test_unresolved_template_is_rejected(variable: str) -> None:
    for value in ("{{ typo }}", StrictUndefined()):
        with pytest.raises(AnsibleFilterError, match=f"{variable}: .*host1"):
            enabled_hosts({"host1": {"group_names": ["ovn_central"], variable: value}}, ["host1"], ["networks"])


@pytest.mark.parametrize("value", ["", None, False, "no"])
def test_empty_or_false_value_disables_the_role(value: object) -> None:
    assert enabled_hosts({"host1": {"group_names": ["ovn_central"], "ovn_metrics": value}}, ["host1"], ["ovn_metrics"]) == {"metrics": []}


def test_lxd_can_stop_a_teardown_before_other_roles_are_removed() -> None:
    hostvars = {"host1": {"__common_recorded": {"optional_roles": ["bgp", "lxd", "metrics"]}}}
    assert [run["name"] for run in role_removals(hostvars, ["host1"], False)] == ["lxd", "metrics", "bgp"]


@pytest.mark.parametrize(("origin", "record", "expected"), [
    ("team b", ["bgp"], []),
    ("inventory", ["bgp@team%20b"], []),
    ("inventory", ["bgp"], [("bgp", ["host1"])]),
    ("team b", ["bgp@team%20b"], [("bgp@team%20b", ["host1"])]),
    ("team b", ["bgp", "bgp@team%20b"], [("bgp@team%20b", [])]),
])
def test_role_of_another_inventory_is_kept(origin: str, record: list[str], expected: list[tuple[str, list[str]]]) -> None:
    state = {"optional_roles": record}
    hostvars = {"host1": {"__common_recorded": state}}
    for runs in (role_runs({"bgp": []}, {"host1": state}, [], True, origin), role_removals(hostvars, ["host1"], True, origin)):
        assert [(run["line"], run["remove"]) for run in runs] == expected
    assert [(run["line"], run["remove"]) for run in role_removals(hostvars, ["host1"], True)] == [("", ["host1"])]


@pytest.mark.parametrize("variable", SWITCHES)
def test_switch_in_play_variables_is_rejected(variable: str) -> None:
    reject_play_switches({variable: "yes"}, {variable: True})
    reject_play_switches({}, {variable: False})
    with pytest.raises(AnsibleFilterError, match=f"{variable}: .*True"):
        reject_play_switches({}, {variable: True})


@pytest.fixture(scope="module")
def cloud(tmp_path_factory: pytest.TempPathFactory, schema_root: Path) -> Iterator[Cloud]:
    created = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=0, networks=1)
    yield created
    created.stop()


@pytest.mark.once
def test_central_remove_deletes_the_timer_of_removed_hosts_only(cloud: Cloud) -> None:
    play = yaml.safe_load((PLACE / "playbooks/central_remove.yml").read_text())[-2]
    run = cloud.play([{**play, "hosts": "all", "tasks": play["tasks"][1:], "vars": {"__central_removal": {"answering": ["h1"]}}}])
    assert (run.status, run.on("backup_timer"), run.on("lineinfile")) == (0, ["h1"], ["h1"]), run.text


@pytest.mark.once
def test_lxd_stops_decommission_before_gateways_move(cloud: Cloud) -> None:
    variables = {"ovn_hosts": "h0,h1", "scale_optional_roles": {"h1": ["lxd@other"]}, "scale_failing": "overlay.ovn.lxd_connection"}
    run = cloud.play("decommission.yml", "-e", json.dumps(variables))
    assert run.status != 0 and run.on("lxd_connection") == ["h1"], run.text
    assert not [task for task in run.tasks if task["task"].startswith("overlay.ovn.network")], run.text


@pytest.mark.once
def test_failed_backup_prevents_conversion_of_interconnection_databases(cloud: Cloud) -> None:
    variables = {"ovn_interconnect_group": "ovn_central", "scale_failing": "overlay.ovn.database_backup"}
    task = {"ansible.builtin.include_role": {"name": "overlay.ovn.interconnect", "tasks_from": "upgrade"}}
    run = cloud.play([{"hosts": "central", "gather_facts": False, "vars": variables, "tasks": [task]}])
    assert (run.on("database_backup"), run.on("interconnect_database")) == (["central"], []), run.text
    assert run.status != 0 and run.modules[-1]["args"]["interconnect"]


@pytest.mark.once
def test_unused_features_run_no_module(cloud: Cloud) -> None:
    for playbook in ("site.yml", "status.yml", "backup.yml"):
        run = cloud.play(playbook)
        assert run.modules and (run.status == 0 or playbook == "status.yml"), run.text
        assert not [each for each in run.modules if re.search(r"overlay\.ovn\.(bgp|ipsec|interconnect)", f"{each['module']} {each['within']}")]


@pytest.mark.once
def test_ipsec_is_validated_before_the_mtu_is_lowered(cloud: Cloud) -> None:
    run = cloud.play("site.yml", "--tags", "networks,nics", "-e", "ovn_ipsec=true")
    assert run.status != 0 and "ovn_tls" in run.text and run.tasks[-1]["task"].startswith("overlay.ovn.ipsec"), run.text
    run = cloud.play("site.yml", "--tags", "networks,nics", "-e", json.dumps({"ovn_ipsec": True, "ovn_tls": True, "scale_tls": True}))
    assert (run.status, run.on("ipsec_info"), run.on("ipsec_host")) == (0, ["h0", "h1"], []), run.text


@pytest.mark.once
@pytest.mark.parametrize("force", [False, True])
def test_rotation_requires_the_interconnection_database_hosts(cloud: Cloud, force: bool) -> None:
    plays = yaml.safe_load((PLACE / "playbooks/rotate.yml").read_text())
    added = {"ansible.builtin.add_host": {"name": "lost", "groups": "ovn_interconnect", **DOWN}}
    run = cloud.play([{**plays[2], "tasks": [added, plays[2]["tasks"][-1]]}],
                     "-e", json.dumps({"ovn_interconnect_site": "east", "ovn_interconnect_force": force}))
    assert (run.status == 0, "ovn_interconnect_force=true" in run.text) == (force, not force), run.text


@pytest.mark.once
@pytest.mark.parametrize(("down", "expected"), [
    (["a"], [("sending", "198.18.0.3"), ("receiving", "198.18.0.2"), ("receiving", "198.18.0.3"), ("verified", "")]), (["a", "b"], []),
])
def test_new_chassis_is_tested_with_a_reachable_chassis(cloud: Cloud, down: list[str], expected: list[tuple[str, str]]) -> None:
    variables = {"__ipsec_plan": {"addresses": {"a": "198.18.0.1", "b": "198.18.0.2", "h0": "198.18.0.3"}},
                 "__ipsec_host": {"peers_to_test": ["198.18.0.1", "198.18.0.2"]}}
    tasks = [*({"ansible.builtin.add_host": {"name": name, **(DOWN if name in down else {})}} for name in "ab"),
             {"ansible.builtin.include_role": {"name": "overlay.ovn.ipsec", "tasks_from": "verify_new_chassis"}}]
    run = cloud.play([{"hosts": "h0", "gather_facts": False, "vars": variables, "tasks": tasks}])
    steps = [(each["args"].get("check", "verified"), "".join(each["args"].get("peers", ()))) for each in run.modules if "ipsec" in each["module"]]
    assert (run.status, steps) == (0, expected), run.text
