# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The program of the metrics timer: collect the metrics of this host and write the textfile."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any

from ...errors import OvnError
from ...health.storage import backup_deadline, installed_timer, newest_backup, read_disks
from ...ovsdb.transport import RpcError
from ...pki.generations import AUTHORITY, CERTIFICATE, CURRENT, TRUSTED
from ...pki.openssl import certificates, own_files, read_certificate
from ...system.files import write_file
from .daemons import controller_metrics, northd_metrics, switch_metrics
from .databases import database_metrics
from .exposition import Sample, render, sample
from .networks import network_metrics

TEXTFILE = "ovn.prom"
Collector = Callable[[dict[str, Any]], Iterator[Sample]]


def _certificates(settings: dict[str, Any]) -> Iterator[Sample]:
    for folder in sorted(Path(settings["certificate_folder"]).glob(f"*/{CURRENT}")):
        for kind, files in (("certificate", [CERTIFICATE]), ("ca", [AUTHORITY, TRUSTED])):
            pems = certificates(*((folder / file).read_text(encoding="utf-8") for file in files if (folder / file).exists()))
            with own_files(settings["timeout"]):
                expiries = [read_certificate(pem).ends for pem in pems]
            if expiries:
                yield sample(
                    "certificate_expiry_timestamp_seconds",
                    "Unix time at which a host certificate expires, or the earliest expiry of its CAs.",
                    min(expiries),
                    identity=folder.parent.name,
                    kind=kind,
                )


def _storage(settings: dict[str, Any]) -> Iterator[Sample]:
    for disk in read_disks([settings["database_folder"], settings["backup_folder"]]):
        yield sample("disk_free_bytes", "Free space on a file system that holds databases or backups.", disk["free"], path=disk["path"])
        yield sample("disk_size_bytes", "Size of a file system that holds databases or backups.", disk["size"], path=disk["path"])
    if newest := newest_backup(settings["backup_folder"]):
        yield sample("backup_timestamp_seconds", "Unix time at which the newest backup was created.", newest[0])
    requested = {"folder": settings["backup_folder"], "schedule": settings["backup_schedule"]}
    timer = requested if requested["schedule"] else installed_timer()
    if timer.get("schedule"):
        yield sample(
            "backup_deadline_timestamp_seconds",
            "Unix time at which the next scheduled backup becomes overdue.",
            backup_deadline(timer["folder"], timer["schedule"]),
        )


CENTRAL: dict[str, Collector] = {
    "northbound": partial(database_metrics, "OVN_Northbound"),
    "southbound": partial(database_metrics, "OVN_Southbound"),
    "northd": northd_metrics,
    "networks": network_metrics,
    "storage": _storage,
}
CHASSIS: dict[str, Collector] = {"controller": controller_metrics, "switch": switch_metrics}


def collect(settings: dict[str, Any]) -> Iterator[Sample]:
    """Yield all samples. A collector that fails is reported in a metric and does not stop the others."""
    collectors = {**(CENTRAL if settings["central"] else {}), **(CHASSIS if settings["chassis"] else {}), "certificates": _certificates}
    for name, collector in collectors.items():
        succeeded = True
        try:
            yield from collector(settings)
        except (OSError, ValueError, LookupError, RpcError, OvnError) as exc:
            sys.stderr.write(f"Cannot collect the {name} metrics: {type(exc).__name__}: {exc}\n")
            succeeded = False
        yield sample("metrics_collector_success", "Whether a collector read all of its metrics.", succeeded, collector=name)
    yield sample("metrics_interval_seconds", "Configured time between collections.", settings["interval"])
    yield sample("metrics_timestamp_seconds", "Unix time at which the metrics were collected.", int(time.time()))


def write_metrics(settings: dict[str, Any]) -> None:
    """Replace the textfile atomically, so that node_exporter never reads a partial file."""
    write_file(Path(settings["folder"], TEXTFILE), render(collect(settings)), 0o644)
