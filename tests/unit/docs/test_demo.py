# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The demo's inventory belongs to the user, and has the edit that the README shows."""

from __future__ import annotations

import os
import re
import subprocess
from pathlib import Path

import pytest
import yaml

pytestmark = pytest.mark.once

ROOT = Path(__file__).parents[3]


def write_inventory(directory: Path, centrals: int = 3) -> Path:
    environment = {"PATH": os.environ["PATH"], "LAB_STATE": str(directory), "LAB_CENTRALS": str(centrals)}
    subprocess.run([ROOT / "tests/tools/demo", "inventory"], env=environment, capture_output=True, check=True)
    return directory / "inventory.yml"


def test_a_second_run_keeps_the_edits(tmp_path: Path) -> None:
    inventory = write_inventory(tmp_path)
    edited = inventory.read_text().replace("net2", "mine")
    inventory.write_text(edited)
    assert write_inventory(tmp_path).read_text() == edited


@pytest.mark.parametrize("centrals", [1, 3])
def test_the_number_of_central_hosts(tmp_path: Path, centrals: int) -> None:
    groups = yaml.safe_load(write_inventory(tmp_path, centrals).read_text())["all"]["children"]
    assert len(groups["ovn_central"]["hosts"]) == centrals


def test_the_readme_shows_the_suggested_edit(tmp_path: Path) -> None:
    (line,) = re.findall(r"# (- \{name: .*)", write_inventory(tmp_path).read_text())
    assert line in (ROOT / "README.md").read_text()
