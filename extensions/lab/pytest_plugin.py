# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Confine pytest and testinfra to the lab of a user's Molecule scenario.

Users' copies of conftest.py import this file through a link in the lab's directory, and call configure(). Keep its signature.
"""

from __future__ import annotations

import ctypes
import importlib.util
import json
import os
import shlex
import subprocess
from pathlib import Path
from typing import Any

import pytest
from ansible.errors import AnsibleConnectionFailure
from testinfra.backend.base import BaseBackend, CommandResult
from testinfra.host import Host
from testinfra.utils.ansible_runner import AnsibleRunner

CLONE_NEWNET = 0x40000000

# Only Ansible's own commands can import a collection by its name.
_spec: Any = importlib.util.spec_from_file_location("lab_connection", Path(__file__).resolve().parents[2] / "plugins/connection/lab.py")
connection = importlib.util.module_from_spec(_spec)
_spec.loader.exec_module(connection)


def configure(config: pytest.Config, scenario: Path, lab: Path) -> None:
    """Move this process to the upstream router, which has no link to anything outside the lab, and give testinfra the lab's inventory."""
    inventory = lab / "inventory.json"
    try:
        hosts = json.loads(inventory.read_bytes())["all"]["hosts"]
        _enter_network(connection.container_pid(hosts["lab_router"]["lab_pidfile"]))
    except (OSError, AnsibleConnectionFailure) as error:
        raise pytest.UsageError(f"The lab is not ready: {error}") from error
    config.option.connection = "ansible"
    config.option.ansible_inventory = os.environ["ANSIBLE_INVENTORY"] = os.environ["MOLECULE_INVENTORY_FILE"] = str(inventory)
    # Ansible would load host_vars and group_vars from the working directory. Molecule starts pytest in the scenario's directory.
    os.environ["ANSIBLE_PLAYBOOK_DIR"] = str(scenario)
    _redirect_testinfra(str(inventory), hosts)


def _enter_network(pid: int) -> None:
    with open(f"/proc/{pid}/ns/net", "rb") as namespace:
        if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET):
            raise OSError(ctypes.get_errno(), "cannot enter the router's network namespace")


def _redirect_testinfra(inventory: str, hosts: dict[str, dict[str, Any]]) -> None:
    """Send commands and modules for the lab's inventory to the lab, whatever variables say. Testinfra has no hook for a new connection."""
    original_get_host, original_run_module = AnsibleRunner.get_host, AnsibleRunner.run_module

    def get_host(runner: AnsibleRunner, host: str, **options: Any) -> Host | None:
        if str(runner.inventory_file or inventory) != inventory:
            return original_get_host(runner, host, **options)
        if host not in hosts:
            raise RuntimeError(f"The lab has no host or instance {host!r}. Use one of: {', '.join(sorted(hosts))}.")
        return Host(LabBackend(host, hosts[host]))

    def run_module(runner: AnsibleRunner, *arguments: Any, **options: Any) -> Any:
        if str(runner.inventory_file or inventory) == inventory:
            options["extra_vars"] = {**options.get("extra_vars", {}), "ansible_connection": "overlay.ovn.lab"}
        return original_run_module(runner, *arguments, **options)

    AnsibleRunner.get_host, AnsibleRunner.run_module = get_host, run_module


class LabBackend(BaseBackend):
    """Run commands without starting Ansible, with the results that its shell module gives."""

    NAME = "lab"

    def __init__(self, name: str, variables: dict[str, Any]) -> None:
        super().__init__(name)
        self._pidfile, self._netns = variables["lab_pidfile"], variables.get("lab_netns")

    def run(self, command: str, *args: str, **kwargs: Any) -> CommandResult:
        command = self.get_command(command, *args)
        arguments = connection.command_line(self._pidfile, self._netns, f"exec /bin/sh -c {shlex.quote(command)}")
        with subprocess.Popen(arguments, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
            try:
                stdout, stderr = (each.rstrip(b"\r\n") for each in _read_output(process))
            finally:
                process.kill()  # if the test is interrupted, for example by pytest-timeout
        return self.result(process.returncode, self.encode(command), stdout, stderr)


def _read_output(process: subprocess.Popen[bytes]) -> tuple[bytes, bytes]:
    """Return stdout and stderr when the process has exited, even if a background job keeps them open."""
    while True:
        has_exited = process.poll() is not None
        try:
            return process.communicate(timeout=1)
        except subprocess.TimeoutExpired as partial:
            if has_exited:
                return partial.stdout or b"", partial.stderr or b""
