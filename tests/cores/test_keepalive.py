# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The collection's tasks send SSH keepalives, and keep the user's SSH arguments."""

from __future__ import annotations

import json
import os
import shutil
import signal
import socket
import subprocess
import sys
import threading
from contextlib import suppress
from pathlib import Path

import pytest
from ansible.plugins.connection.ssh import Connection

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


@pytest.mark.parametrize(("arguments", "stops"), [("", 1), ("-o ServerAliveInterval=90", 0)])
def test_a_connection_of_another_task_is_replaced_once(tmp_path_factory, arguments: str, stops: int) -> None:
    folder = tmp_path_factory.mktemp("k")
    (ssh := folder / "ssh").write_text(f'#!/bin/sh\necho "$*" >> {folder}/calls\ncase "$*" in *" -O "*) exit 0;; esac\nexit 255\n')
    ssh.chmod(0o755)
    variables = {"ansible_ssh_executable": str(ssh), "ansible_control_path_dir": str(folder), "ansible_ssh_common_args": arguments}
    play = {"hosts": "all", "gather_facts": False, "ignore_unreachable": True, "vars": variables, "tasks": list(TASKS.values())}
    (folder / "play.yml").write_text(json.dumps([play]))
    path = Connection._create_control_path("one", None, None) % {"directory": folder}
    with socket.socket(socket.AF_UNIX) as master:
        master.bind(path)
        Path(path).chmod(0o600)
        ansible(folder, "ansible-playbook", "-i", "one,", folder / "play.yml")
    calls = (folder / "calls").read_text()
    assert path in calls and calls.count("-O stop") == stops


SSHD = shutil.which("sshd", path="/usr/sbin")
# sshd serves one connection on the standard input of this proxy, and listens on no port. Stopping cat freezes its replies.
PROXY = """#!/bin/sh
{sshd} -i -f /dev/null -h {folder}/key -o AuthorizedKeysFile={folder}/key.pub -o StrictModes=no |
    sh -c 'echo $$ >> {folder}/$0.pids; exec cat' "$1"
"""


@pytest.mark.skipif(not SSHD, reason="openssh-server is not installed")
def test_a_frozen_host_ends_a_play_that_connected_first(tmp_path_factory) -> None:
    folder = tmp_path_factory.mktemp("k")
    if not os.geteuid():
        Path("/run/sshd").mkdir(exist_ok=True)
    subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", folder / "key"], check=True)
    (proxy := folder / "proxy").write_text(PROXY.format(sshd=SSHD, folder=folder))
    proxy.chmod(0o755)
    options = {"ProxyCommand": f"'{proxy} %h'", "StrictHostKeyChecking": "no", "UserKnownHostsFile": "/dev/null", "ServerAliveCountMax": 1}
    variables = {
        "ansible_ssh_common_args": " ".join(["-F /dev/null", *(f"-o {name}={value}" for name, value in options.items())]),
        "ansible_ssh_private_key_file": str(folder / "key"),
        "ansible_control_path_dir": str(folder),
        "ansible_python_interpreter": sys.executable,
        "ansible_pipelining": True,
    }
    freeze = f"sh -c 'kill -STOP $(tail -n 1 {folder}/{{{{ inventory_hostname }}}}.pids)'"
    tasks = [
        {"ansible.builtin.ping": {}},
        *2 * [TASKS["builtin"]],
        # One host freezes in a task of the collection, and the other in a later task of the user.
        {"overlay.ovn._builtin": {"module": "command", "args": {"cmd": freeze}}, "when": "inventory_hostname == 'ours'"},
        {"ansible.builtin.command": freeze, "when": "inventory_hostname == 'theirs'"},
    ]
    play = {"hosts": "all", "gather_facts": False, "strategy": "free", "ignore_unreachable": True, "vars": variables, "tasks": tasks}
    (folder / "play.yml").write_text(json.dumps([play]))
    expired = threading.Event()

    def disconnect() -> None:
        expired.set()
        for pid in (pid for file in folder.glob("*.pids") for pid in file.read_text().split()):
            with suppress(OSError):
                if Path(f"/proc/{pid}/comm").read_text() == "cat\n":
                    os.kill(int(pid), signal.SIGKILL)

    watchdog = threading.Timer(120, disconnect)
    watchdog.start()
    try:
        output = ansible(folder, "ansible-playbook", "-i", "ours,theirs", folder / "play.yml")
        assert not expired.is_set() and output.count("UNREACHABLE!") == 2, output
        assert [len(file.read_text().split()) for file in folder.glob("*.pids")] == [2, 2]
    finally:
        watchdog.cancel()
        disconnect()
