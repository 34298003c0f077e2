# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The setup that "make demo" and "make test" run on a bare machine."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.once

TOOLS = Path(__file__).parents[2] / "tools"


def test_each_need_installs_only_its_own_packages_and_only_once(tmp_path):
    tools, programs = tmp_path / "tests/tools", tmp_path / ".venv/bin"
    for directory in (tools, programs):
        directory.mkdir(parents=True)
    for name in ("setup", "common.sh"):
        shutil.copy(TOOLS / name, tools)
    shutil.copy(TOOLS.parents[1] / "requirements-dev.txt", tmp_path)
    for path, script in ((tools / "preflight", ""), (programs / "python", ""), (programs / "pip", f'echo "$@" >> {tmp_path}/calls')):
        path.write_text(f"#!/bin/sh\n{script}\n")
        path.chmod(0o755)
    for needs in (["unit"], ["unit", "lint"], ["lint"], ["unit"]):
        subprocess.run([tools / "setup", *needs], env={"PATH": os.environ["PATH"]}, capture_output=True, check=True)
    unit, lint = (tmp_path / "calls").read_text().splitlines()
    assert "pytest==" in unit and "ansible-lint" not in unit
    assert "ansible-lint==" in lint and "pytest==" not in lint and "molecule==" not in unit + lint
