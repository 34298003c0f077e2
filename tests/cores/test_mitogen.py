# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Modules find the libraries of ovn_pypi_libraries, also under the real Mitogen, which runs all of them in one process."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
import sysconfig
import venv
from pathlib import Path

import pytest

from . import test_versions

pytestmark = pytest.mark.long
ROOT = Path(__file__).parents[2]
MITOGEN = "mitogen==0.3.54"


@pytest.mark.parametrize("strategy", ["linear", "mitogen_linear"])
def test_private_libraries_are_found_after_their_installation(strategy, northbound, tmp_path, monkeypatch):
    copy, private = tmp_path / "ansible_collections/overlay/ovn", tmp_path / "private"
    for name in ("plugins", "meta"):
        shutil.copytree(ROOT / name, copy / name)
    source = copy / "plugins/module_utils/system/interpreter.py"
    source.write_text(source.read_text().replace("/usr/local/lib/overlay-ovn/python", str(private)).replace("/usr/bin/python3", "/missing"))
    # Mitogen does not support the connection `elsewhere`, and a local task would run in the controller's process.
    source = copy / "plugins/action/northbound.py"
    source.write_text(source.read_text().replace('transport != "local"', 'transport != ""'))
    monkeypatch.setattr(test_versions, "COLLECTIONS", str(tmp_path))
    venv.create(tmp_path / "bare", symlinks=True)
    if strategy != "linear":
        subprocess.run([sys.executable, "-m", "pip", "install", "--quiet", "--target", tmp_path / "mitogen", MITOGEN], check=True)
        monkeypatch.setenv("ANSIBLE_STRATEGY_PLUGINS", str(tmp_path / "mitogen/ansible_mitogen/plugins/strategy"))
        monkeypatch.setenv("ANSIBLE_STRATEGY", strategy)
        monkeypatch.setenv("ANSIBLE_DEPRECATION_WARNINGS", "false")  # Ansible deprecates all strategies of other projects

    def wait(expected):
        """Waiting needs ovsdbapp. With the library, it times out, because there is no ovn-northd."""
        options = {"name": "sw", "nb_connection": [northbound.endpoint], "wait": "sb", "wait_timeout": 1}
        return {"overlay.ovn.logical_switch": options, "register": "result", "failed_when": f"'{expected}' not in result.msg"}

    tasks = [
        wait("ovsdbapp"),
        {"ansible.builtin.file": {"path": str(private), "src": sysconfig.get_path("purelib"), "state": "link"}},
        wait("ovn-northd"),
        {"ansible.builtin.shell": "echo process=$PPID", "loop": [1, 2]},
    ]
    (tmp_path / "play.yml").write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]))
    python = f"ansible_python_interpreter={tmp_path}/bare/bin/python"
    output = test_versions.ansible(tmp_path, "ansible-playbook", "-vvv", "-i", "host,", "-c", "local", "-e", python, tmp_path / "play.yml")
    assert "ok=4" in output and "runs in the controller's process" not in output
    assert len(set(re.findall(r"process=(\d+)", output))) == (2 if strategy == "linear" else 1)
