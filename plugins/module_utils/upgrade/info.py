# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The upgrade_info module: observe everything on one host that the upgrade planner needs."""

from __future__ import annotations

import shutil
import tempfile
from contextlib import suppress
from dataclasses import asdict
from pathlib import Path
from typing import Any

from ..cluster.places import DATABASES, Places, places
from ..cluster.schema import installed_version, served_version
from ..cluster.status import ask_status, read_northd
from ..errors import NotReached, OvnError, Refused
from ..health.storage import read_disks
from ..ovsdb.transport import TIMEOUTS
from ..pki import info as pki
from ..system.commands import CommandNotFound
from . import packages
from .claims import ClaimFile
from .daemons import CONTROLLER, NORTHD, Daemon, chassis_settings, daemon_problems, daemons, outdated_services, upstream_version
from .databases import conversion_problems, database_problems, local_chassis, needs_conversion
from .system import HOST_ARGUMENTS, Progress, run, wait_until_healthy

ARGUMENTS = {
    **HOST_ARGUMENTS,
    "manage_packages": {"type": "bool", "default": True},
    "backup_folder": {"type": "path", "default": "/var/backups/ovn"},
}
PACKAGE_DIRECTORIES = ("/usr", "/var/cache/apt")
# Seconds for a RAFT election or a reconnection that is in progress.
SETTLE = 15


def run_upgrade_info(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Run the upgrade_info module and return its result."""
    if params["manage_packages"] and not shutil.which("apt-get"):
        raise Refused(
            "Only apt is supported for upgrading packages. On this host, install the new packages yourself without restarting "
            "their services, then run the upgrade with ovn_manage_packages: false."
        )
    try:
        with tempfile.TemporaryDirectory() as directory:
            return {"changed": False, "state": _observe(params, Path(directory))}
    except CommandNotFound as exc:
        raise Refused(f"{exc.reason} To deploy this host, run the overlay.ovn.site playbook.") from exc
    except OvnError as exc:
        raise Refused(exc.reason) from exc
    except TIMEOUTS as exc:
        raise Refused(f"Cannot inspect the host: {exc}. Run the overlay.ovn.status playbook to find the cause.") from exc


def _observe(params: dict[str, Any], directory: Path) -> dict[str, Any]:
    progress = Progress.load(params["progress_file"])
    installed = packages.installed() if params["manage_packages"] else {}
    changes: dict[str, str] = {}
    removals: list[str] = []
    if installed:
        sources = packages.Sources(directory)
        wanted = progress.previous_packages if params["rollback"] else sources.candidates(list(installed))
        changes = {name: version for name, version in wanted.items() if installed.get(name, version) != version}
        removals = sources.removals(changes) if changes else []
        if params["central"] and "ovn-central" in changes:
            params = {**params, "schema_folder": sources.schemas(changes["ovn-central"])}
    expected = daemons(params)
    servers = [places(params, name) for name in DATABASES if params["central"]]

    def problems() -> list[str]:
        return [*(problem for server in servers for problem in database_problems(server)), *daemon_problems(*expected.values())]

    with suppress(NotReached):
        wait_until_healthy(problems, min(SETTLE, params["timeout"]))
    serving = bool(servers) and not any(database_problems(server, all_members=False) for server in servers)
    return {
        "installed": installed,
        "changes": changes,
        "removals": removals,
        "held": packages.held(changes),
        "target_ovn": upstream_version(changes.get("ovn-common") or run("ovn-nbctl", "--version")),
        "target_ovs": upstream_version(changes.get("openvswitch-common") or run("ovsdb-tool", "--version")),
        "running": {name: daemon.version() for name, daemon in expected.items()},
        "outdated": [name for name, daemon in expected.items() if daemon.needs_restart()] + outdated_services(params),
        "settings": chassis_settings() if params["chassis"] and expected["ovsdb-server"].version() else {},
        "databases": {server.database: _database(server, params["rollback"]) for server in servers if serving},
        "registered": local_chassis(servers[1]) if serving else [],
        "problems": [*problems(), *_paused(expected)],
        "progress": asdict(progress),
        "maintained_by": ClaimFile(params["progress_file"]).load().maintained_by,
        "disks": read_disks(
            [*((params["database_folder"], params["backup_folder"]) if servers else ()), *(PACKAGE_DIRECTORIES if changes else ())]
        ),
        # A rollback must also be possible if the certificates are unreadable.
        "certificates": [] if params["rollback"] else _certificates(),
    }


def _certificates() -> list[dict[str, Any]]:
    """Return the expiry dates of the host's certificates and CAs, as the pki_info module does with its default options."""
    arguments: dict[str, Any] = pki.ARGUMENTS
    return list(pki.run_pki_info({name: spec["default"] for name, spec in arguments.items()}, True)["ends"])


def _paused(expected: dict[str, Daemon]) -> list[str]:
    """Return a message for each OVN daemon that responds but is paused."""
    answers = {
        name: expected[name].ask(command) for name, command in ((NORTHD, "status"), (CONTROLLER, "debug/status")) if name in expected
    }
    return [f"{name} is paused" for name, answer in answers.items() if "paused" in (answer, read_northd(answer))]


def _database(place: Places, rollback: bool) -> dict[str, Any]:
    """Describe a database. Only the leader tries the conversion, because all members have the same data."""
    status, convert = ask_status(place)[1], needs_conversion(place)
    leader = not status or status.role == "leader"
    # The southbound data fits the previous schema only after the previous ovn-northd has rewritten it.
    trial = convert and leader and not (rollback and place.database == "OVN_Southbound")
    return {
        "schema": served_version(place),
        "target_schema": installed_version(place),
        "convert": convert,
        "leader": leader,
        "members": len(status.servers) if status else 1,
        "conversion_problems": conversion_problems(place) if trial else [],
    }
