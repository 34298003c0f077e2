# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Every planning step, setting and task file that a string names exists. Ansible would notice a mistake only when the task runs."""

from __future__ import annotations

import ast
import re
from importlib import import_module
from pathlib import Path

import pytest

pytest.importorskip("ansible.cli")
pytestmark = pytest.mark.once
ROOT = Path(__file__).parents[3]
PACKAGE = "ansible_collections.overlay.ovn.plugins.plugin_utils"


def references(pattern):
    found = {
        (file, match)
        for folder in ("roles", "playbooks")
        for file in (ROOT / folder).rglob("*.yml")
        for match in re.findall(pattern, file.read_text())
    }
    assert found
    return found


def test_planning_steps_exist():
    for file, (module, function) in references(r"\bstep: ([\w.]+)\.(\w+)"):
        assert callable(getattr(import_module(f"{PACKAGE}.{module}"), function, None)), f"{file}: {module}.{function}"


def test_settings_exist():
    settings = import_module(f"{PACKAGE}.settings.site")
    for file, (module, path) in references(r"overlay\.ovn\._settings',\s+'(?:([\w.]+):)?([\w.]+)'"):
        first, *attributes = path.split(".")
        owner = getattr(import_module(f"{PACKAGE}.{module}") if module else settings.Site(settings.Variables({})), first)
        assert set(attributes[:1]) <= set(dir(owner)), f"{file}: {path}"


def test_included_task_files_exist():
    for file, name in references(r"(?:include|import)_tasks:\s+(?:file: )?(\w+\.yml)"):
        assert file.with_name(name).is_file(), f"{file}: {name}"
    for file, (role, entry) in references(r"name: overlay\.ovn\.(\w+)\n +tasks_from: (\w+)\n"):
        assert (ROOT / f"roles/{role}/tasks/{entry}.yml").is_file(), f"{file}: {role}/{entry}"


def test_planned_task_files_exist():
    calls = [
        node.args[:2]
        for file in (ROOT / "plugins/plugin_utils").rglob("*.py")
        for node in ast.walk(ast.parse(file.read_text()))
        if isinstance(node, ast.Call) and getattr(node.func, "id", "") == "Step"
    ]
    steps = [
        [*(each.value for each in call), "main"][:2] for call in calls if call and all(isinstance(each, ast.Constant) for each in call)
    ]
    assert steps and not [(role, entry) for role, entry in steps if not (ROOT / f"roles/{role}/tasks/{entry}.yml").is_file()]
