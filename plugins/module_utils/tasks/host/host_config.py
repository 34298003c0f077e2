# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _host_config module: apply the files, systemd units and cluster firewall of a service in one module run."""

from __future__ import annotations

import socket
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ...errors import REST, NotReached, Refused
from ...features.host_integration import clean_up, exempt_from_needrestart
from ...firewall.cluster import update_firewall
from ...system.host_changes import File, Host, update_file
from ...system.units import UNITS, UnitState

ARGUMENTS = {"config": {"type": "dict", "required": True}, "timeout": {"type": "int", "default": 300}}
PORT_TIMEOUT = 60


@dataclass(frozen=True)
class Unit:
    """A systemd service. `state` is started, restarted, reloaded or stopped."""

    name: str
    state: str = "started"
    enabled: bool | None = None
    # If set, the item applies only if one of these files changes.
    triggers: list[str] = field(default_factory=list)
    # Whether a unit to stop may be missing.
    optional: bool = False

    @property
    def service(self) -> str:
        return f"{self.name}.service"


def run_host_config(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the module and return its result."""
    host = Host(check_mode, params["timeout"])
    try:
        files = _apply(host, params["config"])
    except PermissionError:
        raise
    except OSError as exc:
        raise Refused(f"Cannot update {exc.filename or 'a file'}: {exc.strerror}.", REST) from exc
    changes = [each.get("prepared", "").strip().removesuffix(".") or f"write {each['after_header']}" for each in host.diff]
    changes = list(dict.fromkeys(text[0].lower() + text[1:] for text in changes))
    warnings = [
        f"The firewall rules in {each['path']} were not updated, because a central host is unreachable. Run the site playbook again when it is back."
        for each in params["config"].get("firewall", ())
        if each.get("keep") and Path(each["path"]).exists() and not File(**each).is_current()
    ]
    return {**host.result(), "changes": changes, "files": files, "warnings": warnings, "msg": ", ".join(changes)}


def _apply(host: Host, config: dict[str, Any]) -> list[str]:
    """Return the files that changed. The firewall is loaded before a service starts, and deleted after the services have stopped."""
    units = [Unit(**each) for each in config.get("units", ())]
    _control(host, [unit for unit in units if unit.state == "stopped"])
    if firewall := [File(**each) for each in config.get("firewall", ())]:
        update_firewall(host, firewall[0], firewall[1:])
    if "component" in config:
        exempt_from_needrestart(host, config["component"])
    changed = _update_files(host, [File(**each) for each in config.get("files", ())])
    _control(host, [unit for unit in units if unit.state != "stopped" and (not unit.triggers or set(unit.triggers) & set(changed))])
    if "removed_component" in config:
        clean_up(host, config["removed_component"])
    for port in () if host.check_mode else config.get("ports", ()):
        _wait_for_port(**port)
    return changed


def _update_files(host: Host, files: list[File]) -> list[str]:
    changed = [file.path for file in files if update_file(host, file)]
    if not host.check_mode and any(UNITS in Path(path).parents for path in changed):
        host.systemd.daemon_reload()
    return changed


def _control(host: Host, units: list[Unit]) -> None:
    """Handle the units in order. All states are read first, so that check mode reports the same changes as a real run."""
    systemd = host.systemd
    for unit, state in zip(units, systemd.states(*(unit.service for unit in units))):
        if unit.state == "stopped" and (state.active_state, state.file_state) == ("inactive", "") and not unit.optional:
            raise Refused(
                f"Cannot stop {unit.service}, because the unit does not exist. Correct the name of the service in the inventory.", ""
            )
        if unit.enabled and state.file_state not in ("enabled", "static", "alias", "generated") and host.announce(f"Enable {unit.name}."):
            systemd.enable(unit.service)
        if unit.enabled is False and state.enabled and host.announce(f"Disable {unit.name}."):
            systemd.disable(unit.service)
        if (action := _action(unit, state)) and host.announce(f"{action.capitalize()} {unit.name}."):
            getattr(systemd, action)(unit.service)


def _action(unit: Unit, state: UnitState) -> str:
    """Return the method of Systemd that brings a unit into its desired state, or an empty string."""
    if unit.state == "stopped":
        return "" if state.active_state in ("inactive", "failed") else "stop"
    if unit.state == "restarted":
        return "restart"
    return {"started": "", "reloaded": "reload"}[unit.state] if state.active else "start"


def _wait_for_port(address: str, port: int, unit: str) -> None:
    deadline = time.monotonic() + PORT_TIMEOUT
    while True:
        try:
            socket.create_connection((address, port), 5).close()
            return
        except OSError as exc:
            if time.monotonic() > deadline:
                raise NotReached(
                    f"After {PORT_TIMEOUT} s, {unit} does not listen on {address} port {port}. For its log, run: journalctl -u {unit}"
                ) from exc
            time.sleep(0.1)
