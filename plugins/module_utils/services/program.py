# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Package a function of this collection as a Python zip application, so that a host can run it without Ansible."""

from __future__ import annotations

import ast
import inspect
import io
import sys
import zipfile
from collections.abc import Callable
from importlib.util import resolve_name
from pathlib import Path, PurePosixPath

MODULE_UTILS, PACKAGE = __name__.rsplit(".", 2)[0], "overlay_ovn"
MAIN = """\
import json
import sys

from {package}.errors import OvnError
from {module} import {function}

try:
    with open(sys.argv[1], encoding="utf-8") as settings:
        {function}(json.load(settings))
except (OSError, OvnError) as error:
    sys.exit(str(error))
"""


def build_program(function: Callable[..., object], main: str = MAIN) -> bytes:
    """Return an application that calls the function with the content of a JSON file. The same source always gives the same bytes.

    The function's file, and the files that it imports, must not import Ansible. `main` is the template of the entry point.
    """
    files = {
        name.replace(MODULE_UTILS, PACKAGE).replace(".", "/") + ".py": source for name, source in _sources(function.__module__).items()
    }
    files |= {f"{parent}/__init__.py": "" for path in files for parent in PurePosixPath(path).parents if parent.name}
    files["__main__.py"] = main.format(
        package=PACKAGE, module=function.__module__.replace(MODULE_UTILS, PACKAGE), function=function.__name__
    )
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        for path, source in sorted(files.items()):
            archive.writestr(zipfile.ZipInfo(path), source)
    return data.getvalue()


def interpreter() -> str:
    """Return the running Python, if possible by its unversioned name, which survives an upgrade of the operating system."""
    unversioned = Path(sys.executable).with_name("python3")
    return str(unversioned) if unversioned.exists() and unversioned.samefile(sys.executable) else sys.executable


def _sources(first: str) -> dict[str, str]:
    """Return the source code of a Python module and of all modules that it reaches through relative imports."""
    sources: dict[str, str] = {}
    pending = [first, f"{MODULE_UTILS}.errors"]
    while pending:
        name = pending.pop()
        if name in sources:
            continue
        sources[name] = inspect.getsource(sys.modules[name])
        for node in ast.parse(sources[name]).body:
            if isinstance(node, ast.ImportFrom) and node.level:
                imported = resolve_name("." * node.level + (node.module or ""), name.rpartition(".")[0])
                pending += (
                    [f"{imported}.{alias.name}" for alias in node.names] if hasattr(sys.modules[imported], "__path__") else [imported]
                )
    return sources
