# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Commands in the guides use real playbooks and variables, including those in numbered steps, which molecule/guides does not run."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

pytestmark = pytest.mark.once

ROOT = Path(__file__).parents[3]


def read_all(*patterns: str) -> str:
    return "\n".join(path.read_text() for pattern in patterns for path in ROOT.glob(pattern))


def test_documented_playbooks_exist() -> None:
    used = set(re.findall(r"ansible-playbook .*?overlay\.ovn\.([a-z_]+)", read_all("docs/docsite/rst/*.rst")))
    assert used and used <= {path.stem for path in ROOT.glob("playbooks/*.yml")}


def test_documented_extra_variables_exist() -> None:
    used = set(re.findall(r"-e (ovn_\w+)=", read_all("docs/docsite/rst/*.rst")))
    assert used and used <= set(re.findall(r"\bovn_\w+", read_all("playbooks/*.yml", "roles/**/*.yml")))
