# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the YAML examples of the manual."""

from __future__ import annotations

import re
import textwrap
from pathlib import Path
from typing import Any

import yaml

GUIDES = Path(__file__).parents[2] / "docs/docsite/rst"


def yaml_blocks(path: Path) -> list[str]:
    """Return the YAML blocks of a page, including those nested in numbered steps."""
    blocks = re.findall(r"^( *)\.\. code-block:: yaml\n((?:\n|\1 +.*\n)+)", path.read_text(), re.MULTILINE)
    return [textwrap.dedent(block) for _indent, block in blocks]


def examples(page: str) -> list[Any]:
    """Return the parsed YAML blocks of a guide, except the rolling update, which only the scenario "roles" can run."""
    blocks = yaml_blocks(GUIDES / f"guide_{page}.rst")
    assert blocks, page
    return [yaml.safe_load(each) for each in blocks if "overlay.ovn.network_backend:" not in each]
