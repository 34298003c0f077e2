# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Task files read only the keys that a planning step declares in its result type."""

import re
from importlib import import_module
from pathlib import Path
from typing import get_type_hints

import pytest

pytest.importorskip("ansible.cli")
pytestmark = pytest.mark.once
ROOT = Path(__file__).parents[3]
# These steps pass on the result of a module or of a larger planner.
UNDECLARED = {"plan.networks.compare", "features.lxd.feature.convert", "features.interconnect.feature.plan_changes"}


def test_registered_results_have_the_keys_that_tasks_read():
    text = "\n".join(file.read_text() for folder in ("roles", "playbooks") for file in (ROOT / folder).rglob("*.yml"))
    declared = {}
    for module, function, register in re.findall(r"\bstep: ([\w.]+)\.(\w+)\n(?:.+\n)*? +register: (\w+)", text):
        if f"{module}.{function}" not in UNDECLARED:
            step = getattr(import_module(f"ansible_collections.overlay.ovn.plugins.plugin_utils.{module}"), function)
            declared.setdefault(register, set()).update(get_type_hints(get_type_hints(step)["return"]))
    read = {(register, key) for register, key in re.findall(r"\b(__\w+)\.(\w+)", text) if register in declared}
    assert read and not {(register, key) for register, key in read if key not in declared[register]}
