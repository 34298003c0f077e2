# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The journal records real module runs with every supported ansible-core."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from pathlib import Path
from typing import Any

import ansible_collections.overlay.ovn as collection

ROOT = Path(next(iter(collection.__path__)))
SUMMARY = [{"ansible.builtin.import_role": {"name": "overlay.ovn.common", "tasks_from": "summary"}}]


def play(directory: Path, *plays: list[dict[str, Any]], location: str = "playbooks") -> subprocess.CompletedProcess[str]:
    """Run task lists as a playbook in a second copy of the collection, as AWX does. The SSH client of the host `down` always fails."""
    (directory / "plugins").symlink_to(ROOT / "plugins")
    (directory / location).mkdir()
    (ssh := directory / "ssh").write_text(f"#!/bin/sh\necho >> {directory}/attempts\nexit 255\n")
    ssh.chmod(0o755)
    hosts = {"a": {}, "b": {}, "c": {}, "down": {"ansible_connection": "ssh", "ansible_ssh_executable": str(ssh)}}
    variables = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable, "ansible_pipelining": True}
    (directory / "hosts.json").write_text(json.dumps({"all": {"hosts": hosts, "vars": variables}}))
    (book := directory / location / "play.yml").write_text(
        "---\n" + json.dumps([{"hosts": "a,b,c", "gather_facts": False, "tasks": each} for each in plays])
    )
    environment = {**os.environ, "ANSIBLE_COLLECTIONS_PATH": str(ROOT.parents[2]), "ANSIBLE_NOCOLOR": "1", "ANSIBLE_SHOW_CUSTOM_STATS": "1"}
    return subprocess.run(
        [sys.executable, "-m", "ansible", "playbook", "-i", directory / "hosts.json", book],
        env=environment,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )


def builtin(name: str, module: str, arguments: dict[str, Any], host: str = "a", **keywords: Any) -> dict[str, Any]:
    return {
        "name": name,
        "overlay.ovn._builtin": {"module": module, "args": arguments},
        "when": f"inventory_hostname == '{host}'",
        **keywords,
    }


def test_changes_warnings_and_lost_hosts(tmp_path: Path) -> None:
    (log := tmp_path / "controller.log").touch()
    (tmp_path / "controller.log.1.gz").write_text("not compressed")
    run = play(
        tmp_path,
        [
            builtin("Write the key", "copy", {"dest": str(tmp_path / "key"), "content": "secret", "mode": "{{ omit }}"}, delegate_to="b"),
            builtin("Read", "command", {"argv": ["true"]}, changed_when=False),
            builtin("Preview", "file", {"path": str(log), "state": "absent"}, check_mode=True),
            {"overlay.ovn.acl_log_info": {"path": str(log)}, "run_once": True},
            builtin("Connect", "gather_facts", {}, delegate_to="down", ignore_errors=True),
            {"overlay.ovn.undo_history": {}, "delegate_to": "down", "ignore_unreachable": True},
            {"name": "List", "overlay.ovn.undo_history": {"keep": 0}, "when": "inventory_hostname == 'c'"},
        ],
        SUMMARY,
    )
    assert "RUN: " in run.stdout, run.stdout + run.stderr
    plan = json.loads(run.stdout.partition("RUN: ")[2])["ovn_plan"]
    _networks, change, unchanged, warning, unreachable, failed = plan["lines"]
    assert (change, unchanged) == ("b: write the key.", "Hosts without changes: 1.")
    assert unreachable.startswith("Not updated: down (unreachable). ") and "ssh" in unreachable
    # ansible-core 2.16 quotes the host's name, and the output is JSON.
    assert f"earlier in this run. {unreachable.partition('(unreachable). ')[2]}" in run.stdout.replace('\\"', '"')
    assert warning.startswith("Warning for a: ") and "log.1.gz" in warning and failed.startswith("Failed: c. List: keep")
    assert plan["changed"] and plan["failed_hosts"] == ["c", "down"] and (tmp_path / "key").read_text() == "secret"
    assert (tmp_path / "attempts").read_text() == "\n" and "write the key" not in run.stderr


def test_an_aborted_run_lists_its_changes(tmp_path: Path) -> None:
    run = play(
        tmp_path,
        [builtin("Restart it", "command", {"argv": ["true"]}), builtin("Verify", "fail", {"msg": "secret"}, run_once=True, no_log=True)],
        SUMMARY,
    )
    assert run.returncode == 2 and run.stderr.count("a: restart it.") == 1 and "Failed: a. Verify: the error is hidden" in run.stderr, (
        run.stdout + run.stderr
    )


def test_the_tasks_of_users_try_a_host_again(tmp_path: Path) -> None:
    task = {"overlay.ovn.undo_history": {}, "delegate_to": "down", "ignore_unreachable": True, "when": "inventory_hostname == 'a'"}
    assert play(tmp_path, [task, task], location="own").returncode == 0
    assert (tmp_path / "attempts").read_text() == "\n\n"


def test_histories_are_merged_around_an_unreachable_host(tmp_path: Path) -> None:
    for host, names in {"a": "13", "b": "12"}.items():
        (tmp_path / host).mkdir()
        for name in names:
            (tmp_path / host / f"{name}.json").write_text(name)
    run = play(
        tmp_path,
        [
            {
                "overlay.ovn._copy_history": {"path": f"{tmp_path}/{{{{ item }}}}", "keep": 2},
                "loop": ["a", "down", "b", "a", "down"],
                "delegate_to": "{{ item }}",
                "run_once": True,
            }
        ],
    )
    assert run.returncode == 0 and "fatal" not in run.stdout and "history of down" in run.stderr, run.stdout + run.stderr
    for host in "ab":
        assert sorted(file.read_text() for file in (tmp_path / host).iterdir()) == ["2", "3"]
