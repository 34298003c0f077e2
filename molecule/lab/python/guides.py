# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Extract code blocks from the guides."""

from __future__ import annotations

import re
import textwrap

from lab import PROJECT

GUIDES = PROJECT / "docs" / "docsite" / "rst"


def blocks(text: str, kind: str) -> list[str]:
    """The code of one language in a part of a guide."""
    return [textwrap.dedent(each).strip() for each in re.findall(rf"^\.\. code-block:: {kind}\n((?:\n| {{4}}.*\n)+)", text, re.MULTILINE)]


def commands(text: str) -> list[str]:
    """The commands in a part of a guide, with their prompts."""
    return [re.sub(r"  +#.*", "", line) for block in blocks(text, "console") for line in block.splitlines()]
