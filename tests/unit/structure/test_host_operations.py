# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keep one implementation each for running a command, writing a file and managing a unit."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

pytestmark = pytest.mark.once
UTILS = Path(__file__).parents[3] / "plugins" / "module_utils"


@pytest.mark.parametrize(
    ("pattern", "allowed"),
    [
        pytest.param(r"subprocess\.\w+\(|from subprocess|os\.(system|popen)\(|\.run_command\(", {"system/commands.py"}, id="commands"),
        pytest.param(r"""["']systemctl["']""", {"system/units.py"}, id="units"),
        pytest.param(r"os\.(replace|rename|fsync)\(|\.(replace|rename)\([\w.]+\)|shutil\.move\(", {"system/files.py"}, id="renames"),
        pytest.param(
            r"""\.write_(text|bytes)\(|open\((.*, )?["'][wxa]b?["']""",
            {
                "system/files.py",
                "system/commands.py",
                "cluster/files.py",
                "pki/authority.py",  # files in temporary directories
                "cluster/live_copy.py",  # likewise
                "host/links/links.py",  # kernel settings
                "features/containers/docker_state.py",  # files that are bind-mounted into containers
            },
            id="writes",
        ),
    ],
)
def test_only_the_system_package_operates_on_the_host(pattern: str, allowed: set[str]) -> None:
    found = {path.relative_to(UTILS).as_posix() for path in UTILS.rglob("*.py") if re.search(pattern, path.read_text())}
    assert found == allowed, "Use the functions in module_utils/system."
