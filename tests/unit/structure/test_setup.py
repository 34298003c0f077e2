# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What "make demo" and "make test" begin with on a bare machine."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path

import pytest

pytestmark = pytest.mark.once

TOOLS = Path(__file__).parents[2] / "tools"


@pytest.mark.long
def test_packages_that_are_there_first_wait_for_the_virtual_environment(tmp_path):
    """Else a second one is made in the same folder, and a newcomer's first command fails."""
    tools = tmp_path / "tests/tools"
    tools.mkdir(parents=True)
    for name in ("setup", "common.sh"):
        shutil.copy(TOOLS / name, tools)
    for name in ("preflight", "apt-get"):  # a package is missing, and is there at once
        (tools / name).write_text("#!/bin/sh\necho podman\n")
        (tools / name).chmod(0o755)
    (tmp_path / "requirements-dev.txt").touch()
    bare = {"PATH": f"{tools}:{os.environ['PATH']}"}
    done = subprocess.run([tools / "setup"], env=bare, capture_output=True, text=True, check=True)
    assert "waiting for the virtual environment" in done.stdout and "creating the virtual environment" not in done.stdout
    assert (tmp_path / ".venv/bin/pip").exists()
