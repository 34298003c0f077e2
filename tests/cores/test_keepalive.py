# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The collection's tasks send SSH keepalives, and keep the user's SSH arguments."""

from __future__ import annotations

import json
from pathlib import Path

from .test_versions import ansible

# Stands in for ssh: stores its arguments under the name of the host, and connects to nothing.
RECORDER = """#!/bin/sh
for each; do host=$command; command=$each; done
printf '%s\\0' "$@" > "$(dirname "$0")/$host.arguments"
exit 255
"""
USERS = {
    "plain": {},
    "jump": {"ansible_ssh_common_args": "-o ProxyJump=bastion", "ansible_ssh_extra_args": "-p 2222"},
    "patient": {"ansible_ssh_common_args": "-o ServerAliveInterval=90"},
}
TASKS = {"module": {"overlay.ovn.undo_history": {}}, "builtin": {"overlay.ovn._builtin": {"module": "ping"}}}


def test_keepalives_are_added_to_the_arguments_of_the_user(tmp_path: Path) -> None:
    (ssh := tmp_path / "ssh").write_text(RECORDER)
    ssh.chmod(0o755)
    hosts = {f"{user}-{task}": variables for user, variables in USERS.items() for task in TASKS}
    (tmp_path / "hosts.json").write_text(json.dumps({"all": {"hosts": hosts, "vars": {"ansible_ssh_executable": str(ssh)}}}))
    plays = [{"hosts": f"*-{name}", "gather_facts": False, "ignore_unreachable": True, "tasks": [task]} for name, task in TASKS.items()]
    (tmp_path / "play.yml").write_text(json.dumps(plays))

    ansible(tmp_path, "ansible-playbook", "-i", tmp_path / "hosts.json", tmp_path / "play.yml")

    for task in TASKS:
        plain, jump, patient = ((tmp_path / f"{user}-{task}.arguments").read_text().split("\0") for user in USERS)
        assert plain.count("ServerAliveInterval=15") == 1
        assert {"ServerAliveInterval=15", "ProxyJump=bastion", "2222"} <= set(jump)
        # SSH uses the first value.
        assert patient.index("ServerAliveInterval=90") < patient.index("ServerAliveInterval=15")
