# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The bgp_speaker module: bring the BGP daemon of a host and its files to the desired state."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import asdict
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
    files = {**daemon.files(program, desired), SETTINGS_FILE: json.dumps(asdict(speaker), indent=2) + "\n"}
    outdated = [path for path in ([CONFIG_FILE] if routes_only else files) if read_text(str(path)) != files[path]]
    state = daemon.systemd.state(SERVICE)
    running = state.active
    current = daemon.running_config() if running else parse(read_text(str(CONFIG_FILE)))
    # A running daemon cannot change its ASN.
    new_asn = running and any(view.asn != speaker.asn for view in (*current.views.values(), *current.empty_views.values()))
    edits = list(commands(current, Config(current.route_maps) if new_asn else desired))
    marker = restart_marker(SERVICE)
    restart = new_asn or not routes_only and (not running or UNIT_FILE in outdated or RULES_FILE in outdated or marker.exists())
    enable = not routes_only and not state.enabled
    actions = [f"{'restart' if running else 'start'} {SERVICE}"] if restart else []
    changed = bool(edits or outdated or restart or enable)
    if changed:
        daemon.validate([desired.text(), *edits])
    if changed and not check_mode:
        with having_done("The BGP configuration may be partly applied."):
            if running and edits:
                daemon.load(edits)
            for path in [marker, *outdated] if restart else outdated:
                write_file(path, files.get(path, ""))
            if enable:
                daemon.systemd.enable(SERVICE)
            if restart:
                daemon.restart()
            if running or restart:
                _verify(daemon, desired)
        running = running or restart
    result = _result(current, desired, [("change", "service", f"service {SERVICE}")] if changed else [])
    peers = (current if check_mode else desired).views if running else ()
    return {**result, "changes": actions, "running": running, "sessions": [daemon.session(address) for address in peers]}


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
