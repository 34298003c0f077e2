# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A module runs with the system Python if only that one has its libraries."""

from __future__ import annotations

import json
import shutil
import sys
import venv
from pathlib import Path

import pytest

from . import test_versions

pytestmark = pytest.mark.integration
ROOT = Path(__file__).parents[2]


def test_a_python_without_the_libraries_hands_over(northbound, tmp_path, monkeypatch):
    copy = tmp_path / "ansible_collections/overlay/ovn"
    for name in ("plugins", "meta"):
        shutil.copytree(ROOT / name, copy / name)
    source = copy / "plugins/module_utils/system/interpreter.py"
    source.write_text(source.read_text().replace("/usr/bin/python3", sys.executable))
    monkeypatch.setattr(test_versions, "COLLECTIONS", str(tmp_path))
    venv.create(tmp_path / "bare", symlinks=True)
    # Waiting needs ovsdbapp, and a module that lacks it writes nothing. The wait itself fails, because there is no ovn-northd.
    tasks = [
        {
            "overlay.ovn.logical_switch": {"name": f"sw-{launcher}", "nb_connection": [northbound.endpoint], **options},
            "vars": {"ovn_module_launcher": launcher},
            "register": "result",
            "failed_when": failed,
        }
        for launcher in (True, False)
        for options, failed in (
            ({"wait": "sb", "wait_timeout": 1}, "'ovn-northd' not in result.msg"),
            ({}, "result.changed or result.failed"),
        )
    ]
    (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
    output = test_versions.ansible(
        tmp_path,
        "ansible-playbook",
        "-i",
        "localhost,",
        "-c",
        "elsewhere",
        "-e",
        f"ansible_python_interpreter={tmp_path}/bare/bin/python",
        tmp_path / "play.yml",
    )
    assert "ok=4" in output
