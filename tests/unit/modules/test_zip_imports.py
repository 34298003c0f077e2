# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Ansible sends a module as a zip file. What it imports is compiled once there: each time costs every host a third of the task again."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path
from zipfile import ZipFile

import pytest

SOURCE = Path(__file__).parents[3] / "plugins" / "module_utils" / "runtime" / "zip_imports.py"


@pytest.mark.once
def test_a_file_of_a_module_is_compiled_once(tmp_path):
    payload = tmp_path / "payload.zip"
    with ZipFile(payload, "w") as archive:
        archive.write(SOURCE, "zip_imports.py")
        archive.writestr("warned.py", r'"\d"')  # the compiler warns of that, each time it sees it
    command = [sys.executable, "-W", "always", "-c", f"import sys; sys.path.insert(0, {str(payload)!r}); import zip_imports, warned"]
    done = subprocess.run(command, capture_output=True, text=True, check=True)
    assert done.stderr.count("invalid escape sequence") == 1, done.stderr
