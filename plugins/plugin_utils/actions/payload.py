# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Select and pack the files of module_utils that a module can import."""

from __future__ import annotations

import base64
import inspect
import io
import re
import zipfile
import zlib
from collections.abc import Iterable, Mapping
from functools import cache
from importlib.util import resolve_name
from pathlib import Path
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.survey.registry import LOADERS

PLUGINS = Path(__file__).parents[2]
PREFIX = "ansible_collections.overlay.ovn.plugins."
SURVEY_REGISTRY = "module_utils.survey.registry"
# Parsing all files would add seconds to every run. A test compares the result with that of Python's parser.
IMPORT = re.compile(r"from ([\w.]+) import (\([^)]*|.*)")


@cache
def _files() -> dict[str, tuple[str, bytes]]:
    """Return the path and content of each file, by its Python name below `plugins`."""
    paths = (file.relative_to(PLUGINS).as_posix() for file in (PLUGINS / "module_utils").rglob("[!.]*.py"))
    return {path.removesuffix(".py").removesuffix("/__init__").replace("/", "."): (path, (PLUGINS / path).read_bytes()) for path in paths}


def _imports(source: str, package: str) -> set[str]:
    """Return the files that the import statements in `source` name."""
    names = set()
    for origin, members in IMPORT.findall(source):
        if origin.startswith((".", PREFIX)):
            base = resolve_name(origin, PREFIX + package).removeprefix(PREFIX)
            names |= {base, *(f"{base}.{member}" for member in re.findall(r"\w+", members))}
    return {name for name in names if name in _files()}


@cache
def dependencies() -> dict[str, set[str]]:
    """Return the package and the imports of each file. The imports of the survey's checks are left out."""
    graph = {}
    for name, (path, content) in _files().items():
        source = content.decode()
        if name == SURVEY_REGISTRY:
            source = source.partition("\ndef ")[0]
        graph[name] = _imports(source, path.rpartition("/")[0].replace("/", ".")) | {name.rpartition(".")[0] or name}
    return graph


def _check_types(arguments: Mapping[str, Any]) -> Iterable[str]:
    """Return the types of a survey's checks, or all types if the host still has to convert or reject the option."""
    checks = arguments.get("checks")
    if isinstance(checks, list) and all(isinstance(check, dict) and str(check.get("type")) in LOADERS for check in checks):
        return {str(check["type"]) for check in checks}
    return LOADERS


def needed_files(source: str, arguments: Mapping[str, Any]) -> set[str]:
    """Return the Python names of all files that the module with this source code can import."""
    needed: set[str] = set()
    pending = _imports(source, "modules")
    while pending:
        needed.add(name := pending.pop())
        pending |= dependencies()[name] - needed
        if name == SURVEY_REGISTRY:
            for loader in {LOADERS[check_type] for check_type in _check_types(arguments)}:
                pending |= _imports(inspect.getsource(loader), name.rpartition(".")[0]) - needed
    return needed


def pack(name: str, arguments: Mapping[str, Any]) -> str:
    """Return the module and its imports as a zip archive, compressed as a whole and encoded in Base64."""
    source = (PLUGINS / "modules" / f"{name}.py").read_text(encoding="utf-8")
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        archive.writestr(zipfile.ZipInfo(f"modules/{name}.py"), source)
        for path, content in sorted(_files()[needed] for needed in needed_files(source, arguments)):
            archive.writestr(zipfile.ZipInfo(path), content)
    return base64.b64encode(zlib.compress(data.getvalue(), 5)).decode()
