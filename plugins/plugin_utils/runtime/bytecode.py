# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Import the collection's shared code on the controller with Python's standard loader, which caches bytecode in __pycache__.

Ansible's collection loader compiles every file at each start. Nothing is cached if the collection is read-only or
PYTHONDONTWRITEBYTECODE is set, and nothing is stored on managed hosts.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from importlib.machinery import ModuleSpec
from importlib.util import spec_from_file_location
from pathlib import Path

PACKAGES = tuple(f"ansible_collections.overlay.ovn.plugins.{name}." for name in ("module_utils", "plugin_utils"))


class Finder:
    """Finds plain files only. Packages keep Ansible's loader, through which Ansible reads their files when it packs a module."""

    @staticmethod
    def find_spec(name: str, path: Sequence[str] | None, _target: object = None) -> ModuleSpec | None:
        if path and name.startswith(PACKAGES) and (file := Path(path[0], f"{name.rpartition('.')[2]}.py")).is_file():
            return spec_from_file_location(name, file)
        return None


@contextmanager
def cached_imports() -> Iterator[None]:
    """Use the standard loader for the imports inside this context."""
    sys.meta_path.insert(0, finder := Finder())
    try:
        yield
    finally:
        sys.meta_path.remove(finder)
