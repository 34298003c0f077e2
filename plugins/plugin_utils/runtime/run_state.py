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
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from pathlib import Path
from typing import Any, Generic, TypeVar, overload
from urllib.parse import quote

from ansible import constants as C

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError

T = TypeVar("T")
T_co = TypeVar("T_co", covariant=True)


class _Readable(str, Generic[T_co]):
    """A value can be read as a wider type, but must be written as its own."""


class Key(_Readable[T]):
    """The name of a value of type T, in the form SCOPE/NAME."""

    def of(self, *parts: str) -> Key[T]:
        """Return the key of a separate value, for example for one host."""
        return Key("/".join((self, *parts)))


class Log(str, Generic[T]):
    """The name of a list to which concurrent tasks append items of type T. Tuples are read back as lists."""


UNREACHABLE: Log[str] = Log("run/unreachable")
# By host: the fact subsets that this playbook has gathered.
GATHERED: Key[list[str]] = Key("run/facts-gathered")
_SAVING = ContextVar("saving", default=True)


def _path(key: str) -> Path:
    scope, _slash, name = key.partition("/")
    return Path(C.DEFAULT_LOCAL_TMP, "overlay.ovn", scope, quote(name, safe=""))


@contextmanager
def without_saving() -> Iterator[None]:
    """Ignore save() inside this context, so that a query does not influence later tasks."""
    token = _SAVING.set(False)
    try:
        yield
    finally:
        _SAVING.reset(token)


def save(key: Key[T], value: T) -> None:
    """Replace the value of a key atomically."""
    if not _SAVING.get():
        return
    path = _path(key)
    path.parent.mkdir(parents=True, exist_ok=True)
    temporary = path.with_name(f".{os.getpid()}")
    temporary.write_text(json.dumps(value, default=str), encoding="utf-8")
    temporary.replace(path)


@overload
def load(key: _Readable[T]) -> T | None: ...


@overload
def load(key: _Readable[T], default: T) -> T: ...


def load(key: _Readable[T], default: T | None = None) -> T | None:
    """Return the saved value of a key, or `default`."""
    try:
        return json.loads(_path(key).read_bytes())
    except FileNotFoundError:
        return default


def require(key: _Readable[T]) -> T:
    """Return a value that an earlier task has saved."""
    if (value := load(key)) is None:
        raise OvnError(f"The task that provides {key} did not run. Run the whole playbook or role.")
    return value


def append(key: Log[T], item: T) -> None:
    """Add an item to a list with a single write, so that concurrent tasks do not mix their items."""
    path = _path(key)
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("ab", buffering=0) as file:
        file.write(f"{json.dumps(item, default=str)}\n".encode())


def items(key: Log[T]) -> list[T]:
    """Return the items that were appended to a list."""
    try:
        return [json.loads(line) for line in _path(key).read_bytes().split(b"\n")[:-1]]
    except FileNotFoundError:
        return []


def discard(key: Key[Any] | Log[Any]) -> None:
    """Delete a value or list, if it exists."""
    _path(key).unlink(missing_ok=True)


def start_playbook() -> None:
    """Discard what an earlier playbook of this process recorded."""
    shutil.rmtree(_path("run/"), ignore_errors=True)
