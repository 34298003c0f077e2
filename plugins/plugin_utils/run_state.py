# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Data that the tasks of one ansible-playbook process share.

Every task runs in a process of its own, so the data is kept as JSON in Ansible's private temporary directory on the controller, which
Ansible deletes on exit. Unlike a fact, it is visible in every play, is never templated, and reaches neither the log nor the fact cache.
Keys that begin with "run/" are cleared whenever one of the collection's playbooks starts.
"""

from __future__ import annotations

import json
import os
import shutil
from pathlib import Path
from typing import Any
from urllib.parse import quote

from ansible import constants as C

UNREACHABLE = "run/unreachable"
# The prefix of the keys that list the fact subsets that this playbook has gathered from a host.
GATHERED = "run/facts-gathered"


def _path(key: str) -> Path:
    scope, _slash, name = key.partition("/")
    return Path(C.DEFAULT_LOCAL_TMP, "overlay.ovn", scope, quote(name, safe=""))


def save(key: str, value: Any) -> None:
    """Replace the value of a key of the form SCOPE/NAME atomically."""
    path = _path(key)
    path.parent.mkdir(parents=True, exist_ok=True)
    temporary = path.with_name(f".{os.getpid()}")
    temporary.write_text(json.dumps(value, default=str), encoding="utf-8")
    temporary.replace(path)


def load(key: str, default: Any = None) -> Any:
    """Return the saved value of a key, or `default`."""
    try:
        return json.loads(_path(key).read_bytes())
    except FileNotFoundError:
        return default


def append(key: str, item: Any) -> None:
    """Add an item to a list with a single write, so that concurrent tasks do not mix their items."""
    path = _path(key)
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("ab", buffering=0) as file:
        file.write(f"{json.dumps(item, default=str)}\n".encode())


def items(key: str) -> list[Any]:
    """Return the items that were appended to a list."""
    try:
        return [json.loads(line) for line in _path(key).read_bytes().split(b"\n")[:-1]]
    except FileNotFoundError:
        return []


def discard(key: str) -> None:
    """Delete a value or list, if it exists."""
    _path(key).unlink(missing_ok=True)


def start_playbook() -> None:
    """Discard what an earlier playbook of this process recorded."""
    shutil.rmtree(_path("run/"), ignore_errors=True)
