# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Optional roles are not removed by accident."""

from __future__ import annotations

import json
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

from ...support.cloud import PLACE, Cloud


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
    play = yaml.safe_load((PLACE / "playbooks/central_remove.yml").read_text())[-1]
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
