# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The file of a database is exchanged for another. The old one stays in place until the new one is whole, and beside it afterwards."""

from __future__ import annotations

import fcntl
import os
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import count
from pathlib import Path

from ..errors import UNTOUCHED, Refused
from .places import Places

STOPPED = "The database is as it was, and its server is stopped: it starts with the next run, or with systemctl."


@contextmanager
def locked(folder: Path, left: str = "") -> Iterator[None]:
    """While this lasts, no other task works in the folder: who comes second finds what the first has made. Raises Refused for what the
    file system, or a daemon, does not allow; C(left) is what that leaves behind."""
    handle = None
    try:
        if folder.is_dir():
            handle = os.open(folder, os.O_RDONLY)
            fcntl.flock(handle, fcntl.LOCK_EX)
        yield
    except OSError as exc:
        raise Refused(f"{exc.filename or folder}: {exc.strerror or exc}. Correct that, and run the task again.", left) from exc
    finally:
        if handle is not None:
            os.close(handle)


@contextmanager
def draft(place: Places) -> Iterator[Path]:
    """Where a new file is made, with room beside it."""
    with tempfile.TemporaryDirectory(prefix=".new-", dir=place.file.parent) as folder:
        yield Path(folder, place.file.name)


def aside(place: Places) -> Path | None:
    """Where the file that is there will be kept."""
    stamp = f"{place.file}.backup-{time.strftime('%Y%m%dT%H%M%S')}"
    names = (Path(f"{stamp}-{number}" if number else stamp) for number in count())
    return next(name for name in names if not name.exists()) if place.file.exists() else None


def exchange(place: Places, new: Path, backup: Path | None) -> None:
    new.chmod(0o640)
    flush(new)
    if backup:
        os.link(place.file, backup)
    new.replace(place.file)


def flush(path: Path) -> None:
    with path.open("rb") as file:
        os.fsync(file.fileno())


def tool(*words: object, left: str = UNTOUCHED) -> None:
    """Run ovsdb-tool(1). Raises Refused with what it says of a failure."""
    done = subprocess.run(["ovsdb-tool", "-vconsole:err", *map(str, words)], capture_output=True, text=True, check=False)
    if done.returncode:
        raise Refused(f"{done.stderr.strip()[-300:]}.", left)


def result(done: str = "", backup: Path | None = None) -> dict:
    """That of a module, which says in a sentence what it has C(done)."""
    return {"changed": bool(done), "diff": [{"prepared": f"{done}\n"}] if done else [], "msg": done, "backup": backup and str(backup)}
