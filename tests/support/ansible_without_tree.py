# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Imitate ansible-core 2.23, whose ansible command has no option --tree."""

from __future__ import annotations

import os
import shutil
from pathlib import Path

REJECTION = "unrecognized arguments: --tree"


def path_without_tree(directory: Path) -> str:
    """Create `directory` with such a command, and return a value for PATH that selects it."""
    directory.mkdir()
    script = directory / "ansible"
    script.write_text(
        f'#!/bin/sh\ncase " $* " in *" --tree "*) echo "{REJECTION}" >&2; exit 2; esac\nexec {shutil.which("ansible")} "$@"\n'
    )
    script.chmod(0o755)
    return f"{directory}:{os.environ['PATH']}"
