# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare the packages, services, files and listening ports of a host with their desired state. Nothing is modified."""

from __future__ import annotations

import socket
import stat
from pathlib import Path
from typing import Any

from ..features import host_integration
from ..run import Task
from ..system.commands import CommandError
from ..system.units import Systemd
from ..tasks.host import host_config
from ..tasks.packages import ARGUMENTS as PACKAGE_ARGUMENTS
from ..tasks.packages import run_package_facts
from .addresses import run_addresses

TIMEOUT = {"timeout": {"type": "int", "default": 30}}


def _result(differences: list[str]) -> dict[str, Any]:
    return {"changed": bool(differences), "msg": "; ".join(differences)}


def _packages(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    absent = params["absent"]
    installed = run_package_facts({**params, "names": params["names"] + absent}, check_mode)["ansible_facts"]["ovn_installed_packages"]
    return _result(
        [
            *(f"package {name} is not installed" for name in params["names"] if name not in installed),
            *(f"package {name} must be removed" for name in absent if name in installed),
        ]
    )


def _services(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    try:
        states = Systemd(params["timeout"]).states(*(unit["name"] for unit in params["units"]))
    except CommandError as exc:
        return _result([f"cannot query systemd: {exc}"])
    differences = []
    for unit, state in zip(params["units"], states):
        if not state.active:
            differences.append(f"service {unit['name']} is not running")
        elif unit.get("enabled") and state.file_state not in ("enabled", "static"):
            differences.append(f"service {unit['name']} is not enabled")
    return _result(differences)


def _file(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    path = Path(params["path"])
    try:
        differs = {
            "content": params["content"] is not None and path.read_bytes() != params["content"].encode(),
            "mode": params["mode"] is not None and stat.S_IMODE(path.stat().st_mode) != int(params["mode"], 8),
            "owner": params["owner"] is not None and path.owner() != params["owner"],
        }
    except (OSError, KeyError) as exc:
        return _result([f"cannot inspect {path}: {getattr(exc, 'strerror', exc)}"])
    return _result([f"the {name} of {path} differs from what the role would set" for name, is_different in differs.items() if is_different])


def _port(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    try:
        socket.create_connection((params["host"], params["port"]), params["timeout"]).close()
    except OSError as exc:
        return _result([f"cannot connect to {params['host']} port {params['port']}: {exc}"])
    return _result([])


TASKS = {
    "addresses": Task({**TIMEOUT, "peers": {"type": "list", "elements": "str"}}, run_addresses),
    "packages": Task({**PACKAGE_ARGUMENTS, "absent": {"type": "list", "elements": "str", "default": []}}, _packages),
    "services": Task({"units": {"type": "list", "elements": "dict", "required": True}, **TIMEOUT}, _services),
    "file": Task(
        {"path": {"type": "path", "required": True}, "content": {"type": "raw"}, "mode": {"type": "str"}, "owner": {"type": "str"}},
        _file,
    ),
    "host_config": Task(host_config.ARGUMENTS, host_config.run_host_config),
    "host_integration": Task(host_integration.ARGUMENTS, host_integration.run_host_integration),
    "port": Task({"host": {"type": "str", "required": True}, "port": {"type": "int", "required": True}, **TIMEOUT}, _port),
}
