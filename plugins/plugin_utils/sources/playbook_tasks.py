# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""List the tasks that a user's playbooks contain, before Ansible reaches them. Conditions and tags are not evaluated."""

from __future__ import annotations

import os
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path
from typing import Any

import yaml
from ansible import constants as C
from ansible import context
from ansible.module_utils.common.yaml import SafeLoader
from ansible.parsing.splitter import parse_kv

from .files import UNREADABLE, Definition

OURS = "overlay.ovn."
TASK_LISTS = ("pre_tasks", "tasks", "post_tasks", "handlers", "block", "rescue", "always")
# A module's short name, and its arguments. Task keywords appear as modules too.
Call = tuple[str, dict[str, Any]]


class UnknownTasks(Exception):
    """A file or role is missing, encrypted or named by a template."""


def calls() -> Iterator[Call]:
    """Yield the calls of the playbooks of this run, without entering this collection. Raises UnknownTasks."""
    reader = _Reader()
    for name in context.CLIARGS.get("args") or ():
        yield "import_playbook", {"_raw_params": name}
        if not name.startswith(OURS):
            yield from reader.include(name, [Path.cwd()])


class _Reader:
    def __init__(self) -> None:
        self._seen: set[Path] = set()

    def include(self, name: str, directories: list[Path]) -> Iterator[Call]:
        candidates = [directory / folder / name for directory in directories for folder in (".", "tasks")]
        yield from self._file(_first_existing(name, candidates), directories)

    def _file(self, path: Path, directories: list[Path]) -> Iterator[Call]:
        if path in self._seen:
            return
        self._seen.add(path)
        try:
            node = yaml.compose(path.read_text(encoding="utf-8"), SafeLoader) if path.is_file() else False
        except UNREADABLE:
            node = False
        if node is False or (isinstance(node, yaml.ScalarNode) and node.value):
            raise UnknownTasks(path.name)
        content = Definition(str(path), 1, node).value if node else []
        yield from self._entries([content] if isinstance(content, dict) else content, [path.parent, *directories])

    def _entries(self, entries: Any, directories: list[Path]) -> Iterator[Call]:
        """Read a list of plays or tasks, or a role's metadata."""
        items = [item for entry in entries or () if isinstance(entry, dict) for item in _items(entry)]
        for key, value in items:
            if key in TASK_LISTS:
                yield from self._entries(value, directories)
            elif key in ("roles", "dependencies"):
                for role in value or ():
                    yield from self._role(str(role.get("role", role.get("name")) if isinstance(role, dict) else role), directories)
            else:
                yield key, value
                yield from self._follow(key, value, directories)

    def _follow(self, module: str, arguments: dict[str, Any], directories: list[Path]) -> Iterator[Call]:
        if module in ("include_role", "import_role"):
            yield from self._role(str(arguments.get("name", arguments.get("role"))), directories)
        elif module in ("import_playbook", "include_tasks", "import_tasks"):
            name = str(arguments.get("file", arguments.get("_raw_params")))
            # All task files of a role are read anyway.
            within_role = "{{" in name and any(directory.parent in self._seen for directory in directories)
            if not name.startswith(OURS) and not within_role:
                yield from self.include(name, directories)

    def _role(self, name: str, directories: list[Path]) -> Iterator[Call]:
        if name.startswith(OURS):
            return
        parents = [*(each / "roles" for each in directories), *map(Path, C.config.get_config_value("DEFAULT_ROLES_PATH")), *directories]
        role = _first_existing(name, [*_collection_roles(name), *(parent / name for parent in parents)])
        self._seen.add(role)
        for folder in ("tasks", "handlers", "meta"):
            for path in sorted((role / folder).rglob("*.y*ml")):
                yield from self._file(path, [role, role.parent, *directories])


def _items(entry: dict[Any, Any]) -> Iterator[tuple[str, Any]]:
    """Yield the lists of a play or block unchanged, and the other keys as calls."""
    for key, value in entry.items():
        if key in (*TASK_LISTS, "roles", "dependencies"):
            yield key, value if isinstance(value, list) else []
        elif key in ("action", "local_action"):
            arguments = _arguments(value)
            yield str(arguments.get("module", arguments.get("_raw_params"))).rpartition(".")[2], arguments
        else:
            yield str(key).rpartition(".")[2], {**_arguments(entry.get("args")), **_arguments(value)}


def _arguments(value: Any) -> dict[str, Any]:
    try:
        return value if isinstance(value, dict) else parse_kv(value) if isinstance(value, str) else {}
    except UNREADABLE:
        return {}


def _collection_roles(name: str) -> list[Path]:
    collection, _dot, role = name.rpartition(".")
    if collection.count(".") != 1 or not collection.replace(".", "").isidentifier():
        return []
    try:
        return [Path(path) / "roles" / role for path in import_module(f"ansible_collections.{collection}").__path__]
    except ImportError:
        return []


def _first_existing(name: str, candidates: list[Path]) -> Path:
    for path in candidates:
        if os.path.exists(path):
            return path.resolve()
    raise UnknownTasks(name)
