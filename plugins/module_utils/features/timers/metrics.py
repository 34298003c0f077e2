# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The metrics_timer module."""

from __future__ import annotations

import time
from pathlib import Path
from typing import Any

from ...cluster.places import ARGUMENTS as PLACES
from ...errors import Fault, InvalidInput
from ...finding import ERROR, Finding
from ...system.files import create_directory
from ...system.host_changes import Host
from ..metrics.collect import TEXTFILE, write_metrics
from .timer import Timer, folder_faults

SETTINGS = {
    **PLACES,
    "folder": {"type": "path", "default": "/var/lib/prometheus/node-exporter"},
    "interval": {"type": "int", "default": 60},
    "central": {"type": "bool", "default": False},
    "chassis": {"type": "bool", "default": False},
    "backup_schedule": {"type": "str"},
    "backup_folder": {"type": "path", "default": "/var/backups/ovn"},
    "certificate_folder": {"type": "path", "default": "/etc/ovn/pki"},
    "ovs_run_folder": {"type": "path", "default": "/var/run/openvswitch"},
}
ARGUMENTS = {
    **SETTINGS,
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}
SHORTEST_INTERVAL, RUN_LIMIT = 5, 180
# The textfile is stale after this many intervals. The alert OVNMetricsStale uses the same number.
STALE_INTERVALS = 4


def run_metrics_timer(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the module and return its result."""
    host = Host(check_mode, RUN_LIMIT)
    timer = Timer("metrics", "Collect OVN metrics for node_exporter", host)
    previous = timer.installed_settings().get("folder")
    findings: list[Finding] = []
    if params["state"] == "absent":
        timer.remove()
        _delete_textfile(host, previous)
    else:
        validate(params)
        folder, interval = Path(params["folder"]), params["interval"]
        findings += timer.findings()
        if not (file := folder / TEXTFILE).exists() or time.time() - file.stat().st_mtime > STALE_INTERVALS * interval:
            findings.append(Finding("metrics-stale", f"{file} is missing or out of date", timer.remedy, ERROR))
        if not folder.exists() and host.announce(f"Create {folder}."):
            create_directory(folder)
        timer.install(
            write_metrics,
            {name: params[name] for name in SETTINGS},
            [f"OnActiveSec={interval}", f"OnUnitActiveSec={interval}"],
            [f"TimeoutStartSec={RUN_LIMIT}", "LogLevelMax=notice"],
        )
        if host.diff or findings:
            timer.run_now()
        if previous and Path(previous).resolve() != folder.resolve():
            _delete_textfile(host, previous)
    return {**host.result(), "findings": [each._asdict() for each in findings]}


def validate(params: dict[str, Any]) -> None:
    faults = folder_faults(params)
    if params["interval"] < SHORTEST_INTERVAL:
        faults.append(
            Fault("interval", f"{params['interval']} is too short an interval for metrics. Use {SHORTEST_INTERVAL} seconds or more.")
        )
    if faults:
        raise InvalidInput(faults)


def _delete_textfile(host: Host, folder: str | None) -> None:
    """Delete a textfile that is no longer updated, which node_exporter would otherwise keep serving."""
    if folder and (file := Path(folder, TEXTFILE)).exists() and host.announce(f"Delete {file}."):
        file.unlink()
