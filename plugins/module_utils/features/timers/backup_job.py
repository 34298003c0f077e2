# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The program of the backup timer."""

from __future__ import annotations

import os
import shutil
import sys
import time
from pathlib import Path
from typing import Any

from ...cluster.backup import NONE_MADE, SCHEDULED, STAMP, STAMPED, others_in_series, rotate_backups, run_database_backup
from ...cluster.configuration import RESTORE_MARKER
from ...cluster.places import DATABASES, places
from ...errors import Refused
from ...health.storage import created, next_elapse
from ...system.files import write_file

# systemd keeps this directory while it restarts the unit, and deletes it after a successful run.
RUNTIME_DIRECTORY = "overlay-ovn-backup"


def create_backup(settings: dict[str, Any]) -> None:
    """Create a timestamped backup, unless it would displace a better one.

    Half-restored data must not displace the backup being restored. And the unit can fail after its backup, for example in a command of a
    drop-in. Its next attempts then reuse that backup until another one is scheduled, so that they do not displace the earlier days.
    """
    if Path(settings["database_folder"], RESTORE_MARKER).exists():
        raise Refused(
            "A database restore is in progress or was interrupted. Complete it with the overlay.ovn.central_restore playbook.", NONE_MADE
        )
    record = _attempt_record()
    earlier = Path(settings["folder"], record.read_text(encoding="utf-8")) if record and record.exists() else None
    if earlier and _is_current(earlier, settings.get("schedule", "daily")):
        sys.stderr.write(f"The unit failed after it had created {earlier}. This attempt reuses that backup.\n")
        rotate_backups({**settings, "keep": _affordable(earlier, settings["keep"])}, earlier)
        return
    backup = Path(settings["folder"], time.strftime(STAMP, time.gmtime()) + SCHEDULED)
    _require_space(backup, settings)
    if record:
        write_file(record, backup.name, 0o644)
    run_database_backup({**settings, "name": backup.name, "compact": False}, False)
    rotate_backups({**settings, "keep": _affordable(backup, settings["keep"])}, backup)


def _require_space(backup: Path, settings: dict[str, Any]) -> None:
    """Raise Refused unless the backup leaves room for another copy of the databases, which their servers write to compact them."""
    files = [places(settings, name).file for name in DATABASES]
    needed = 2 * sum(file.stat().st_size for file in files if file.exists())
    free = shutil.disk_usage(next(each for each in backup.parents if each.exists())).free
    if free < needed:
        raise Refused(f"A backup in {backup.parent} needs {needed >> 20} MiB, but {free >> 20} MiB are free. Free disk space.", NONE_MADE)


def _affordable(backup: Path, keep: int) -> int:
    """Return how many scheduled backups to keep, so that they take no more space than they leave free."""
    sizes = [_size(each) for each in (backup, *others_in_series(backup))]
    allowed = (shutil.disk_usage(backup).free + sum(sizes)) / 2
    kept = sizes[:keep]
    while len(kept) > 1 and sum(kept) > allowed:
        kept.pop()
    if len(kept) < min(keep, len(sizes)):
        sys.stderr.write(f"Disk space is low, so {backup.parent} keeps {len(kept)} scheduled backups instead of {keep}.\n")
    return len(kept)


def _size(backup: Path) -> int:
    return sum(file.stat().st_size for file in backup.glob("*.db"))


def _attempt_record() -> Path | None:
    """Return the file that names the backup of the last attempt, or None outside the unit. A drop-in can add other directories."""
    directories = map(Path, os.environ.get("RUNTIME_DIRECTORY", "").split(":"))
    return next((each / "backup" for each in directories if each.name == RUNTIME_DIRECTORY), None)


def _is_current(backup: Path, schedule: str) -> bool:
    """Return whether a backup exists and the next one is not yet due."""
    if not (STAMPED.fullmatch(backup.name) and backup.is_dir()):
        return False
    try:
        return time.time() < next_elapse(schedule, created(backup))
    except ValueError:  # the schedule has ended
        return True
