# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The launcher sends each module all files that it can import, and few others."""

from __future__ import annotations

import ast
import base64
import io
import subprocess
import sys
import zipfile
import zlib
from functools import cache
from importlib.util import resolve_name

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.survey.registry import LOADERS
from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.payload import PLUGINS, PREFIX, needed_files, pack

REGISTRY = "module_utils.survey.registry"


def file_of(name):
    path = PLUGINS / name.replace(".", "/")
    return next((file for file in (path / "__init__.py", path.with_suffix(".py")) if file.exists()), None)


@cache
def parsed(name):
    return ast.parse(file_of(name).read_text(encoding="utf-8"))


@cache
def imports(name, tree):
    """Return the collection's files and packages that any import statement in the syntax tree loads."""
    package = PREFIX + ".".join(file_of(name).parent.relative_to(PLUGINS).parts)
    names = set()
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            names |= {alias.name for alias in node.names}
        elif isinstance(node, ast.ImportFrom):
            names |= {f"{resolve_name('.' * node.level + (node.module or ''), package)}.{alias.name}" for alias in node.names}
        elif isinstance(node, ast.Call):
            assert getattr(node.func, "attr", getattr(node.func, "id", "")) not in ("import_module", "__import__"), (
                f"{name} imports by name"
            )
    ours = [each.removeprefix(PREFIX).split(".") for each in names if each.startswith(PREFIX)]
    return {each for parts in ours for length in range(len(parts)) if file_of(each := ".".join(parts[: length + 1]))}


def sent(module, **arguments):
    return needed_files(file_of(f"modules.{module}").read_text(encoding="utf-8"), arguments)


def test_every_module_gets_all_files_that_it_can_import():
    modules = [file.stem for file in (PLUGINS / "modules").glob("*.py")]
    assert len(modules) > 100
    for module in modules:
        files = sent(module)
        for name in (f"modules.{module}", *files):
            assert not imports(name, parsed(name)) - files, f"{module} lacks imports of {name}"


def test_every_check_of_the_survey_gets_all_files_that_it_can_import():
    functions = {node.name: node for node in parsed(REGISTRY).body if isinstance(node, ast.FunctionDef)}
    shared = [node for node in parsed(REGISTRY).body if node not in functions.values()]
    for check_type, loader in LOADERS.items():
        files, function = sent("survey", checks=[{"type": check_type}]), functions[loader.__name__]
        assert not {node.id for node in ast.walk(function) if isinstance(node, ast.Name)} & set(functions)
        for name, tree in [*((REGISTRY, node) for node in (function, *shared)), *((name, parsed(name)) for name in files - {REGISTRY})]:
            assert not imports(name, tree) - files, f"{check_type} lacks imports of {name}"


@pytest.mark.parametrize("checks", [None, '[{"type": "nics"}]', ["type=nics"], [{"type": "NICS"}], [{"type": ["nics"]}]])
def test_a_survey_with_unusual_arguments_gets_all_checks(checks):
    assert sent("survey", checks=checks) == sent("survey", checks=[{"type": each} for each in LOADERS])


def test_a_small_survey_runs_from_its_archive_without_the_engine(tmp_path):
    data = zlib.decompress(base64.b64decode(pack("survey", {"checks": [{"type": "cluster_info"}]})))
    assert not [
        name
        for name in zipfile.ZipFile(io.BytesIO(data)).namelist()
        if name.startswith(("module_utils/reconcile", "module_utils/features"))
    ]
    (tmp_path / "payload.zip").write_bytes(data)
    program = f"import sys; sys.path.insert(0, sys.argv[1]); from {REGISTRY} import LOADERS; print(*LOADERS['cluster_info']())"
    assert subprocess.check_output([sys.executable, "-c", program, tmp_path / "payload.zip"], text=True) == "cluster_info\n"
