# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The backup_timer module."""

from __future__ import annotations

import time
from typing import Any

from ...cluster.backup import BACKUP, FOLDER, KEEP
from ...errors import Fault, InvalidInput, Refused
from ...finding import ERROR, Finding
from ...health.storage import backup_deadline, next_elapse
from ...system.host_changes import Host
from .backup_job import RUNTIME_DIRECTORY, create_backup
from .timer import Timer, folder_faults

SETTINGS = {name: spec for name, spec in BACKUP.items() if name not in ("name", "compact", "interconnect")}
ARGUMENTS = {
    **SETTINGS,
    "folder": {"type": "path"},
    "keep": {"type": "int"},
    "schedule": {"type": "str"},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}
# The options that keep their installed value if a task omits them, and their values for a new timer.
INITIAL = {"schedule": "daily", "keep": KEEP, "folder": FOLDER}
# Central hosts can share a hypervisor or storage, so they should not all start in the same second.
SPREAD_SECONDS = 60
# A failed backup is repeated, because a missed backup runs at boot, when the cluster may not have a leader yet.
RETRY_SECONDS = 300
RETRIES = ["Restart=on-failure", f"RestartSec={RETRY_SECONDS}", f"RuntimeDirectory={RUNTIME_DIRECTORY}", "RuntimeDirectoryPreserve=restart"]


def run_backup_timer(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the module and return its result."""
    run_limit = 3 * params["timeout"]
    host = Host(check_mode, run_limit)
    timer = Timer("backup", "Back up the OVN databases", host)
    findings: list[Finding] = []
    if params["state"] == "absent":
        timer.remove()
    else:
        is_requested = params["schedule"] is not None
        has_folder = params["folder"] is not None
        params = completed(params, timer.installed_settings())
        if not has_folder and params["folder"] != FOLDER:
            host.warnings.append(
                f"The backup timer keeps writing to {params['folder']}, but the playbooks look for backups in {FOLDER}. "
                "Set ovn_central_backup_dir, or the module's option folder, to the directory that you want."
            )
        schedule = params["schedule"]
        validate(params)
        findings += timer.findings()
        if backup_deadline(params["folder"], schedule) < time.time():
            findings.append(
                Finding("backup-age", f"the scheduled backup ({schedule}) in {params['folder']} is overdue", timer.remedy, ERROR)
            )
        timer.install(
            create_backup,
            {**{name: params[name] for name in SETTINGS}, "schedule": schedule},
            [f"OnCalendar={schedule}", "Persistent=yes", f"RandomizedDelaySec={SPREAD_SECONDS}"],
            # If memory runs out, the kernel must kill the backup instead of the larger OVN daemons.
            [f"TimeoutStartSec={run_limit}", "OOMScoreAdjust=1000", *RETRIES],
        )
        if findings:
            _run_now(timer, is_requested)
    return {**host.result(), "findings": [each._asdict() for each in findings]}


def completed(params: dict[str, Any], installed: dict[str, Any]) -> dict[str, Any]:
    """Return the options with a value for each omitted one. Another inventory or playbook may have installed the timer."""
    if params["schedule"] is not None:
        installed = {**installed, "folder": FOLDER}
    omitted = {name: installed.get(name, value) for name, value in INITIAL.items() if params[name] is None}
    whole = {**params, **omitted}
    return {**whole, "schedule": " ".join(whole["schedule"].split())}


def _run_now(timer: Timer, is_requested: bool) -> None:
    """Create a backup. A backup that nobody requested must not stop the repair of a site."""
    try:
        timer.run_now()
    except Refused as exc:
        if is_requested:
            raise
        timer.host.warnings.append(str(exc))


def validate(params: dict[str, Any]) -> None:
    faults = folder_faults(params)
    try:
        next_elapse(params["schedule"], time.time())
    except ValueError as exc:
        faults.append(Fault("schedule", f"{exc}. Use a backup schedule such as daily, hourly or '*-*-* 02:30', in quotes."))
    if params["keep"] < 1:
        faults.append(Fault("keep", f"keeping {params['keep']} backups would delete every backup. Use 1 or more."))
    if faults:
        raise InvalidInput(faults)
