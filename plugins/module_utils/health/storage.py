# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the free disk space and the time of the newest backup."""

from __future__ import annotations

import calendar
import shutil
import time
from collections.abc import Iterable
from pathlib import Path
from typing import Any

from ..cluster.backup import STAMP, STAMPED


def read_disks(folders: Iterable[str]) -> list[dict[str, Any]]:
    """Return the size and free space, in bytes, of each file system that holds one of the existing directories."""
    disks: dict[int, dict[str, Any]] = {}
    for folder in filter(Path.exists, map(Path, folders)):
        usage = shutil.disk_usage(folder)
        disks.setdefault(folder.stat().st_dev, {"path": str(folder), "size": usage.total, "free": usage.free})
    return list(disks.values())


def newest_backup(folder: str) -> tuple[float, str] | None:
    """Return the time and name of the newest backup that has both files. A timestamp in the name counts, because it survives copying."""
    return max(((_created(file), file.parent.name) for file in Path(folder).glob("[!.]*/ovnnb_db.db") if file.with_name("ovnsb_db.db").exists()),
               default=None)


def _created(file: Path) -> float:
    name = file.parent.name
    return calendar.timegm(time.strptime(name, STAMP)) if STAMPED.fullmatch(name) else file.stat().st_mtime
