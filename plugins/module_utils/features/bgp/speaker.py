# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The bgp_speaker module: bring the BGP daemon of a host and its files to the desired state."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

from ...errors import REST, HalfDone, Refused, having_done
from ...host.links.files import read_text
from ...reconcile.summary import Item, summary
from ...system.units import restart_marker
from .apparmor import RULES_FILE
from .config import Config, build, changes, commands, missing_families, parse, redact
from .daemon import CONFIG_FILE, DIRECTORY, SERVICE, SETTINGS_FILE, UNIT_FILE, Daemon, find_bgpd, write_file
from .settings import Parser, Routes, Speaker

ARGUMENTS = {
    "asn": {"type": "int"},
    "router_id": {"type": "str"},
    "source_addresses": {"type": "list", "elements": "str"},
    "peers": {
        "type": "list",
        "elements": "dict",
        "options": {
            "address": {"type": "str", "required": True},
            "asn": {"type": "int", "required": True},
            "password": {"type": "str", "no_log": True},
            "holdtime": {"type": "int"},
            "uplinks": {"type": "list", "elements": "str", "required": True},
        },
    },
    "bridges": {
        "type": "list",
        "elements": "dict",
        "options": {
            "uplink": {"type": "str", "required": True},
            "next_hops": {"type": "list", "elements": "str", "required": True},
            "prefixes": {"type": "list", "elements": "str"},
            "managed": {"type": "bool", "default": False},
        },
    },
    "routes": {"type": "dict"},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "timeout": {"type": "int", "default": 60},
}
RULES = {
    "required_if": [("state", "present", ["routes"])],
    "required_together": [("asn", "router_id", "peers")],
    "required_by": {"source_addresses": "peers", "bridges": "peers"},
}
CHECK_ARGUMENTS = {**ARGUMENTS, "secret_digest": {"type": "str", "required": True}}


@dataclass(frozen=True)
class _Plan:
    """The changes that bring the daemon and its files to the desired state."""

    current: Config
    was_running: bool
    # The commands for a running daemon.
    edits: list[str]
    # The new content of each file that differs.
    outdated: dict[Path, str]
    restart: bool
    enable: bool

    @property
    def changed(self) -> bool:
        return bool(self.edits or self.outdated or self.restart or self.enable)

    @property
    def actions(self) -> list[str]:
        if not self.restart:
            return []
        return [f"restart {SERVICE}" if self.was_running else f"start {SERVICE}"]


def run_bgp_speaker(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Return the result of the module."""
    daemon = Daemon(params["timeout"])
    if params["state"] == "absent":
        return _remove(daemon, check_mode)
    routes = Parser().routes(params["routes"])
    routes_only = params["peers"] is None
    if routes_only and not SETTINGS_FILE.exists():
        return _result(Config(), Config())
    return _configure(daemon, _speaker(_stored_settings() if routes_only else params), routes, routes_only, check_mode)


def run_check(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Compare the host with settings that have a digest instead of the passwords. The stored passwords take their place."""
    stored = _stored_settings()["peers"] if SETTINGS_FILE.exists() else ()
    speaker = _speaker(params).with_passwords({peer["address"]: peer["password"] for peer in stored})
    result = _configure(Daemon(params["timeout"]), speaker, Parser().routes(params["routes"]), routes_only=False, check_mode=True)
    if stored and speaker.password_digest() != params["secret_digest"]:
        result.update(changed=True, msg="the password of a BGP peer differs from the inventory")
    return {key: result[key] for key in ("changed", "msg", "plan", "warnings") if key in result}


def _configure(daemon: Daemon, speaker: Speaker, routes: Routes, routes_only: bool, check_mode: bool) -> dict[str, Any]:
    result = _apply(daemon, speaker, build(speaker, routes), routes_only, check_mode)
    negotiated = {each["address"]: each["families"] for each in result["sessions"] if each["state"] == "Established"}
    if warnings := [each for bridge in speaker.bridges if bridge.uplink in routes for each in bridge.warnings(routes[bridge.uplink])]:
        result["warnings"] = warnings
    return {**result, "missing_families": list(missing_families(speaker, routes, negotiated))}


def _speaker(options: Mapping[str, Any]) -> Speaker:
    return Parser().speaker(options, ((f"peers[{index}]", peer) for index, peer in enumerate(options["peers"])))


def _stored_settings() -> dict[str, Any]:
    try:
        return json.loads(read_text(str(SETTINGS_FILE)))
    except ValueError:
        raise Refused(f"{SETTINGS_FILE} is corrupt. To write it again, run the site playbook on this host.") from None


def _apply(daemon: Daemon, speaker: Speaker, desired: Config, routes_only: bool, check_mode: bool) -> dict[str, Any]:
    program = find_bgpd()
    if program is None:
        if check_mode:
            return {**_result(Config(), desired), "changes": [f"start {SERVICE}"]}
        raise Refused("FRR's bgpd is not installed. Install the package frr, or use the role overlay.ovn.bgp.")
    plan = _plan(daemon, program, speaker, desired, routes_only)
    running = plan.was_running
    if plan.changed:
        daemon.validate([desired.text(), *plan.edits])
    if plan.changed and not check_mode:
        with having_done("The BGP configuration may be partly applied."):
            _execute(daemon, plan, desired)
        running = running or plan.restart
    result = _result(plan.current, desired, [("change", "service", f"service {SERVICE}")] if plan.changed else [])
    config = plan.current if check_mode else desired
    sessions = [daemon.session(address) for address in config.views] if running else []
    return {**result, "changes": plan.actions, "running": running, "sessions": sessions}


def _plan(daemon: Daemon, program: str, speaker: Speaker, desired: Config, routes_only: bool) -> _Plan:
    """Compare the daemon and its files with the desired state. With `routes_only`, only a new ASN restarts the service."""
    files = {**daemon.files(program, desired), SETTINGS_FILE: json.dumps(asdict(speaker), indent=2) + "\n"}
    compared = [CONFIG_FILE] if routes_only else list(files)
    outdated = {path: files[path] for path in compared if read_text(str(path)) != files[path]}
    state = daemon.systemd.state(SERVICE)
    current = daemon.running_config() if state.active else parse(read_text(str(CONFIG_FILE)))
    # A running daemon cannot change its ASN.
    views = (*current.views.values(), *current.empty_views.values())
    new_asn = state.active and any(view.asn != speaker.asn for view in views)
    return _Plan(
        current=current,
        was_running=state.active,
        edits=list(commands(current, Config(current.route_maps) if new_asn else desired)),
        outdated=outdated,
        restart=new_asn or (not routes_only and _needs_restart(state.active, outdated)),
        enable=not routes_only and not state.enabled,
    )


def _needs_restart(running: bool, outdated: Mapping[Path, str]) -> bool:
    return not running or UNIT_FILE in outdated or RULES_FILE in outdated or restart_marker(SERVICE).exists()


def _execute(daemon: Daemon, plan: _Plan, desired: Config) -> None:
    if plan.was_running and plan.edits:
        daemon.load(plan.edits)
    if plan.restart:
        write_file(restart_marker(SERVICE), "")
    for path, text in plan.outdated.items():
        write_file(path, text)
    if plan.enable:
        daemon.systemd.enable(SERVICE)
    if plan.restart:
        daemon.restart()
    if plan.was_running or plan.restart:
        _verify(daemon, desired)


def _verify(daemon: Daemon, desired: Config) -> None:
    """Raise HalfDone unless the daemon runs the desired configuration. At startup, bgpd skips the commands that it cannot apply."""
    running = daemon.running_config()
    if any(commands(running, desired)):
        lines = sorted(set(running.text().splitlines()) ^ set(desired.text().splitlines()))
        shown = "; ".join(redact(line.strip()) for line in lines[:5])
        raise HalfDone(f"FRR did not apply these BGP settings: {shown}. For its log, run journalctl -u {SERVICE}.", REST)


def _remove(daemon: Daemon, check_mode: bool) -> dict[str, Any]:
    if not (UNIT_FILE.exists() or DIRECTORY.exists()):
        return _result(Config(), Config())
    running = daemon.systemd.state(SERVICE).active
    current = daemon.running_config() if running else parse(read_text(str(CONFIG_FILE)))
    if not check_mode:
        if running:
            # If the daemon only stopped, its peers would keep the routes and wait for a graceful restart.
            daemon.load(commands(Config(views=current.views), Config()))
        daemon.delete()
    return {**_result(current, Config(), [("destroy", "service", f"service {SERVICE}")]), "changes": [f"stop and delete {SERVICE}"]}


def _result(current: Config, desired: Config, other_changes: Sequence[Item] = ()) -> dict[str, Any]:
    """Return a module result. `other_changes` are reported if no peer or prefix differs."""
    items = list(changes(current, desired)) or other_changes
    diff = {"before_header": str(CONFIG_FILE), "after_header": str(CONFIG_FILE)}
    return {
        "changed": bool(items),
        "plan": summary(items),
        "changes": [],
        "diff": [{**diff, "before": redact(current.text()), "after": redact(desired.text())}] if items else [],
        "running": False,
        "sessions": [],
        "missing_families": [],
    }
