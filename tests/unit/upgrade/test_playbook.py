# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The playbooks, with simulated results of the modules."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from ...support.cloud import PLACE, Cloud, Run
from ...support.upgrade_states import States, membership, site

pytestmark = pytest.mark.once


@pytest.fixture(scope="module")
def cloud(tmp_path_factory: pytest.TempPathFactory, schema_root: Path) -> Iterator[Cloud]:
    created = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=0, networks=1)
    created.centrals, created.hosts = {"a": {}}, ["d", "e"]
    yield created
    created.stop()


def upgrade(cloud: Cloud, *options: str, states: States | None = None, **variables: Any) -> Run:
    if states is None:
        states = site("25.03.0", "26.03.1", central="a", chassis="de")
        states["a"]["changes"] = {}
    answers = {
        "overlay.ovn.upgrade_info": {host: {"state": state} for host, state in states.items()},
        "overlay.ovn.chassis_membership_info": dict.fromkeys(states, membership(states)),
        "overlay.ovn.upgrade_step": dict.fromkeys(states, {"maintenance": True}),
    }
    return cloud.play("upgrade.yml", *options, "-e", json.dumps({"scale_answers": answers, **variables}))


def test_failed_health_check_stops_the_run_after_the_first_batch(cloud: Cloud, tmp_path: Path) -> None:
    (tasks := tmp_path / "tasks.yml").write_text("- debug: {msg: '{{ defined_later }}'}\n- debug: {msg: !unsafe text}\n")
    play = yaml.safe_load((PLACE / "playbooks/upgrade.yml").read_text())[4]["name"]
    run = upgrade(cloud, ovn_upgrade_tasks=str(tasks), scale_failing=f"overlay.ovn.upgrade_step:verify:{play.partition(' {{')[0]}")
    calls = [(each["args"].get("step"), each["host"], each["args"]) for each in run.modules if each["module"].endswith("upgrade_step")]
    assert run.status == 2 and [call[:2] for call in calls[-2:]] == [("controllers", "d"), ("verify", "d")], run.text
    assert {host: bool(args["previous_packages"]) for step, host, args in calls if step == "start"} == {"a": False, "d": True, "e": True}
    assert [each["args"]["name"][:15] for each in run.modules if each["module"].endswith("database_backup")] == ["before-upgrade-"]


@pytest.mark.long
def test_a_complete_upgrade_evacuates_one_gateway_at_a_time(cloud: Cloud) -> None:
    # With privilege escalation, the database modules are simulated too.
    run = upgrade(cloud, ansible_become=True, ansible_become_user="nobody")
    steps = [
        (each["host"], each["args"].get("step") or each["args"].get("state", "present"))
        for each in run.modules
        if each["module"].endswith(("upgrade_step", "chassis_membership"))
    ]
    maintenance = ("begin_maintenance", "evacuated", "switch", "verify", "present", "end_maintenance")
    assert run.status == 0 and sorted(steps[-3:]) == [(host, "finish") for host in "ade"], run.text
    for host in "de":
        assert steps[steps.index((host, maintenance[0])) :][: len(maintenance)] == [(host, step) for step in maintenance]


def aging_steps(run):
    steps = [each["args"]["step"] for each in run.modules if each["module"].endswith("upgrade_step")]
    return [step for step in steps if step in ("northd", "controllers", "pause_aging", "resume_aging")]


def test_aging_pauses_from_northd_until_the_last_controller(cloud):
    run = upgrade(cloud, states=site("23.03.1", "25.03.0", central="a", chassis="de"), ovn_upgrade_stop_after="controllers")
    assert run.status == 0, run.text
    assert aging_steps(run) == ["pause_aging", "northd", "pause_aging", "controllers", "pause_aging", "controllers", "resume_aging"]


def test_aging_resumes_if_there_is_nothing_to_upgrade(cloud):
    states = site("25.03.0", "25.03.0", central="a", chassis="de")
    for state in states.values():
        state["changes"] = {}
    states["a"]["databases"]["OVN_Northbound"]["convert"] = False
    run = upgrade(cloud, "--check", states=states)
    assert (run.status, aging_steps(run)) == (0, ["resume_aging"]), run.text


@pytest.mark.long
@pytest.mark.parametrize("is_abandoned", [True, False])
def test_site_resumes_the_aging_of_a_restored_backup(cloud: Cloud, is_abandoned: bool) -> None:
    contents = {"chassis": [], "newer_format": "", "origins": {}, "abandoned_pause": is_abandoned}
    variables = {"scale_deployments": {"a": {"contents": contents}}, "ovn_networks": [], "ovn_uplinks": []}
    run = cloud.play("site.yml", "--check", "--tags=networks", "-e", json.dumps(variables))
    steps = [each["args"]["step"] for each in run.modules if each["module"].endswith("upgrade_step")]
    assert (run.status, steps) == (0, ["record_pinning"] * is_abandoned), run.text


def test_check_mode_rejects_a_playbook_as_task_file_and_an_unknown_group(cloud: Cloud) -> None:
    run = upgrade(cloud, "--check", ovn_upgrade_tasks=str(PLACE / "playbooks/status.yml"), ovn_evacuate_ha_chassis_groups="net1,typo")
    assert run.status == 2 and "ovn_upgrade_tasks: " in run.text and "'typo'" in run.text, run.text


def test_central_remove_stops_the_database_metrics(cloud: Cloud) -> None:
    play = yaml.safe_load((PLACE / "playbooks/central_remove.yml").read_text())[-2]
    variables = {"__central_removal": {"answering": ["a", "d", "e"]}, "ovn_metrics": True, "scale_optional_roles": {"d": ["metrics"]}}
    run = cloud.play([{**play, "hosts": "all", "tasks": play["tasks"][-1:], "vars": variables}])
    timers = {
        each["host"]: [each["args"].get(name) for name in ("state", "central", "chassis")]
        for each in run.modules
        if each["module"].endswith("metrics_timer")
    }
    assert (run.status, timers) == (0, {"a": ["absent", None, None], "d": [None, None, True]}), run.text


@pytest.mark.long
@pytest.mark.parametrize("with_central", [False, True])
def test_teardown_keeps_the_record_only_on_hosts_that_stay_central(cloud: Cloud, with_central: bool) -> None:
    plays = [play for play in yaml.safe_load((PLACE / "playbooks/teardown.yml").read_text()) if "upgrade_step" in str(play)]
    run = cloud.play(plays, "-e", f"ovn_teardown_central={with_central}")
    assert {each["host"]: each["args"]["central"] for each in run.modules} == {"a": not with_central, "d": False, "e": False}, run.text
