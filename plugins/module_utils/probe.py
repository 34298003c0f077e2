# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run read-only commands for checks that can only produce a warning."""

from __future__ import annotations

import os
import subprocess

TIMEOUT = 10


def command_output(*command: str) -> str:
    """Return the untranslated output of a command, or an empty string if it is missing, fails or times out."""
    environment = {**os.environ, "LC_ALL": "C"}
    try:
        return subprocess.run(command, capture_output=True, text=True, errors="replace", check=True, timeout=TIMEOUT, env=environment).stdout
    except (OSError, subprocess.SubprocessError):
        return ""
