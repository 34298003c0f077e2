# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Replace a database file atomically, and keep the old file as a backup."""

from __future__ import annotations

import fcntl
import os
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import count
from pathlib import Path

from ..errors import UNTOUCHED, Refused
from ..system.commands import CommandError, run
from ..system.files import move_into_place
from .places import Places

BECOME = "Root privileges are required: use --become (-b) or set ansible_become: true."
STOPPED = "The database was not changed, but its server is stopped. Start it with the overlay.ovn.site playbook or with systemctl."


@contextmanager
def locked(folder: Path, left: str = "") -> Iterator[None]:
    """Lock the directory against concurrent tasks, and convert OSError to Refused. C(left) describes the state after a failure."""
    handle = None
    try:
        if folder.is_dir():
            handle = os.open(folder, os.O_RDONLY)
            fcntl.flock(handle, fcntl.LOCK_EX)
        yield
    except OSError as exc:
        remedy = BECOME if isinstance(exc, PermissionError) and os.geteuid() else "Fix the cause and run the task again."
        raise Refused(f"{exc.filename or folder}: {exc.strerror or exc}. {remedy}", left) from exc
    finally:
        if handle is not None:
            os.close(handle)


@contextmanager
def draft(place: Places) -> Iterator[Path]:
    """Yield a path for the new database file in a temporary directory on the same file system."""
    with tempfile.TemporaryDirectory(prefix=".new-", dir=place.file.parent) as folder:
        yield Path(folder, place.file.name)


def aside(place: Places) -> Path | None:
    """Return an unused backup path for the current database file, or None if there is no file."""
    stamp = f"{place.file}.backup-{time.strftime('%Y%m%dT%H%M%S')}"
    names = (Path(f"{stamp}-{number}" if number else stamp) for number in count())
    return next(name for name in names if not name.exists()) if place.file.exists() else None


def exchange(place: Places, new: Path, backup: Path | None) -> None:
    new.chmod(0o640)
    if backup:
        os.link(place.file, backup)
    move_into_place(new, place.file)


def tool(*words: object, left: str = UNTOUCHED) -> str:
    """Run ovsdb-tool(1) and return its output. Raise Refused with its error message if it fails."""
    try:
        return run("ovsdb-tool", "-vconsole:err", *words)
    except CommandError as exc:
        raise Refused(f"{exc.output[-300:]}." if exc.output else exc.reason, left) from exc


def result(done: str = "", backup: Path | None = None) -> dict:
    """Return a module result. C(done) describes the change, and is empty if nothing changed."""
    return {"changed": bool(done), "diff": [{"prepared": f"{done}\n"}] if done else [], "msg": done, "backup": backup and str(backup)}
