# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the free disk space and the times of the newest and the next backup."""

from __future__ import annotations

import calendar
import json
import re
import shutil
import time
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from ..cluster.backup import STAMP, STAMPED
from ..system.commands import CommandError, run

# A scheduled backup is overdue this long after its scheduled time.
GRACE_SECONDS = 3600
TIMER_SETTINGS = Path("/usr/local/lib/overlay-ovn/backup.json")


def read_disks(folders: Iterable[str]) -> list[dict[str, Any]]:
    """Return the size and free space, in bytes, of each file system that holds one of the existing directories."""
    disks: dict[int, dict[str, Any]] = {}
    for folder in filter(Path.exists, map(Path, folders)):
        usage = shutil.disk_usage(folder)
        disks.setdefault(folder.stat().st_dev, {"path": str(folder), "size": usage.total, "free": usage.free})
    return list(disks.values())


def newest_backup(folder: str) -> tuple[float, str] | None:
    """Return the time and name of the newest backup that has both files. A timestamp in the name counts, because it survives copying."""
    files = Path(folder).glob("[!.]*/ovnnb_db.db")
    return max(
        ((created(file.parent), file.parent.name) for file in files if file.with_name("ovnsb_db.db").exists()),
        default=None,
    )


def installed_timer() -> dict[str, Any]:
    """Return the settings of this host's backup timer, or an empty dictionary."""
    return json.loads(TIMER_SETTINGS.read_bytes()) if TIMER_SETTINGS.exists() else {}


def backup_deadline(folder: str, schedule: str) -> float:
    """Return the time at which the backup that follows the newest one is overdue, or 0 if there is no backup."""
    newest = newest_backup(folder)
    return next_elapse(schedule, newest[0]) + GRACE_SECONDS if newest else 0


def next_elapse(schedule: str, after: float) -> float:
    """Return the first time after C(after) that matches a systemd calendar expression. Raise ValueError if there is none."""
    try:
        output = run("systemd-analyze", "calendar", f"--base-time=@{int(after)}", "--", schedule)
    except CommandError as exc:
        raise ValueError(f"{schedule!r} is not a valid systemd calendar expression" if exc.output else exc.reason) from exc
    found = re.search(r"(?:Next elapse|\(in UTC\)): \w+ (\S+ \S+) (?:UTC|GMT)$", output, re.MULTILINE)
    if not found:
        raise ValueError(f"{schedule!r} matches no future time")
    return calendar.timegm(time.strptime(found[1], "%Y-%m-%d %H:%M:%S"))


def created(backup: Path) -> float:
    """Return the time at which a backup was created."""
    stamped = STAMPED.fullmatch(backup.name)
    return calendar.timegm(time.strptime(stamped["time"], STAMP)) if stamped else (backup / "ovnnb_db.db").stat().st_mtime
