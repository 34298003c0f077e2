# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What docs/docsite/rst/guide_lxd_differences.rst says is what is tested."""

from __future__ import annotations

from pathlib import Path

from .table import table

FILE = Path(__file__).parents[2] / "docs/docsite/rst/guide_lxd_differences.rst"


def test_the_file_says_what_is_tested():
    assert FILE.read_text() == table(), "Regenerate the page with the command at the top of tests/oracle/table.py."
