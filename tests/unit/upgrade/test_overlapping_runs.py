# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Two runs of the upgrade playbook never have two hosts in maintenance. The records on the hosts are real, and their daemons simulated."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import TAKEN_OVER, OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade import steps
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.claims import Claim, ClaimFile
from ansible_collections.overlay.ovn.plugins.module_utils.upgrade.system import Progress
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary.unfinished import REPEAT
from ansible_collections.overlay.ovn.plugins.plugin_utils.upgrade.runs import overlap_errors, own_run_id

from ...support.cloud import Cloud, Run
from ...support.upgrade_states import membership, site

pytestmark = pytest.mark.once
ELSEWHERE = "7@awx-job-12345678"


def test_only_the_last_run_that_claimed_a_host_changes_it(tmp_path: Path) -> None:
    file = str(tmp_path / "upgrade.json")

    def run(step: str, run_id: str, **options: Any) -> None:
        defaults = {name: option.get("default") for name, option in steps.ARGUMENTS.items()}
        steps.run_upgrade_step({**defaults, "step": step, "run_id": run_id, "progress_file": file, "user_tasks": True, **options}, False)

    run("claim", "first")
    run("claim", "second")
    with pytest.raises(OvnError) as stopped:
        run("begin_maintenance", "first")
    assert (str(stopped.value), Progress.load(file)) == (TAKEN_OVER, Progress())

    run("begin_maintenance", "second")
    run("release", "first")
    with pytest.raises(OvnError, match="second"):
        run("claim", "third", ended_run_id="first")
    run("claim", "third", ended_run_id="second")

    for run_id, last_step, successor in (("third", "release", "fourth"), ("fourth", "end_maintenance", "fifth")):
        run("begin_maintenance", run_id)
        assert ClaimFile(file).load() == Claim(run_id, True)
        run(last_step, run_id)
        run("claim", successor)
    run("finish", "fifth")
    assert not ClaimFile(file).path.exists()


def test_a_run_on_this_controller_is_an_obstacle_until_it_is_killed() -> None:
    with subprocess.Popen([sys.executable, "-c", "input()"], stdin=subprocess.PIPE) as process:
        hosts = {"a": f"{process.pid}@{own_run_id().partition('@')[2]}", "b": "", "c": own_run_id()}
        assert [len(list(overlap_errors(hosts, "", rollback))) for rollback in (False, True)] == [1, 1]
        process.kill()
        os.waitid(os.P_PID, process.pid, os.WEXITED | os.WNOWAIT)
        assert not list(overlap_errors(hosts, "", False))
    assert not list(overlap_errors(hosts, "", False))


@pytest.mark.parametrize(("confirmed", "rollback", "errors"), [("", False, 1), ("true", False, 1), (ELSEWHERE, False, 0), ("", True, 0)])
def test_a_run_on_another_controller_needs_a_confirmation(confirmed: str, rollback: bool, errors: int) -> None:
    found = list(overlap_errors({"a": ELSEWHERE}, confirmed, rollback))
    assert len(found) == errors and all(f"ovn_upgrade_take_over={ELSEWHERE}" in each for each in found)


class PatchedSite(Cloud):
    """Three central hosts that need no upgrade. The user's tasks log their host in a handler."""

    def __init__(self, folder: Path, schema_root: Path) -> None:
        super().__init__(folder, schema_root, hosts=0, instances=0, networks=0)
        self.centrals, self.hosts = {name: {} for name in "abc"}, ["a", "b", "c"]
        states = site("25.03.0", "25.03.0", central="abc", chassis="abc")
        for state in states.values():
            state["changes"] = {}
            state["databases"]["OVN_Northbound"]["convert"] = False
        answers = {
            "overlay.ovn.upgrade_info": {host: {"state": state} for host, state in states.items()},
            "overlay.ovn.chassis_membership_info": dict.fromkeys(states, membership(states, gateways="")),
        }
        # With privilege escalation, the database modules are simulated too.
        self.variables |= {"scale_answers": answers, "ansible_become": True, "ansible_become_user": "nobody"}
        self.variables |= {"scale_upgrade_records": str(folder), "ovn_upgrade_tasks_always": True}

    def patch(self, name: str, command: str = "true") -> Run:
        """Run the patch command. `command` runs on the controller as each host's first task."""
        role = self.folder / name
        log = f"echo {name}:{{{{ inventory_hostname }}}} >> {self.folder}/patched"
        local = {"delegate_to": "localhost", "vars": {"ansible_become": False}}
        contents = {
            "tasks/main.yml": [{"shell": command, "notify": "Reboot", **local}],
            "handlers/main.yml": [{"name": "Reboot", "shell": log, **local}],
            "patch.yml": [{"include_role": {"name": str(role)}}],
        }
        for path, tasks in contents.items():
            (role / path).parent.mkdir(parents=True, exist_ok=True)
            (role / path).write_text(json.dumps(tasks))
        return self.play("upgrade.yml", "-e", f"ovn_upgrade_tasks={role}/patch.yml")

    def patched(self) -> list[str]:
        return (self.folder / "patched").read_text().split()

    def claims(self, host: str) -> ClaimFile:
        return ClaimFile(str(self.folder / host / "upgrade.json"))


@pytest.fixture
def cloud(short_path: Path, schema_root: Path) -> Iterator[PatchedSite]:
    created = PatchedSite(short_path, schema_root)
    yield created
    created.stop()


@pytest.mark.long
def test_a_second_run_fails_during_the_tasks_of_the_first(cloud: PatchedSite) -> None:
    waiting, proceed = cloud.folder / "waiting", cloud.folder / "proceed"
    with ThreadPoolExecutor() as pool:
        first = pool.submit(cloud.patch, "first", f"touch {waiting}; until test -e {proceed}; do sleep 0.2; done")
        try:
            while not (waiting.exists() or first.done()):
                time.sleep(0.2)
            second = cloud.patch("second")
        finally:
            proceed.touch()
    assert first.result().status == 0, first.result().text
    assert second.status == 2 and "has b in maintenance" in second.text, second.text
    assert cloud.patched() == ["first:b", "first:c", "first:a"]


@pytest.mark.long
def test_a_run_that_was_taken_over_stops_and_advises_no_repetition(cloud: PatchedSite) -> None:
    (later := cloud.folder / "later.json").write_text(json.dumps({"run_id": ELSEWHERE, "in_maintenance": False}))
    run = cloud.patch("first", f"cp {later} {cloud.claims('c').path}")
    assert run.status == 2 and cloud.patched() == ["first:b"], run.text
    assert run.text.rstrip().endswith(TAKEN_OVER) and not any(advice in run.text for advice in (REPEAT, steps.STOPPED)), run.text


@pytest.mark.long
def test_failed_tasks_leave_the_host_to_any_later_run(cloud: PatchedSite) -> None:
    run = cloud.patch("first", "false")
    assert run.status == 2 and REPEAT in run.text, run.text
    assert [cloud.claims(host).load().in_maintenance for host in "abc"] == [False] * 3
    run = cloud.patch("second")
    assert run.status == 0 and cloud.patched() == ["second:b", "second:c", "second:a"], run.text
