# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Every filter of the collection is protected against returning a template."""

from __future__ import annotations

from pathlib import Path


def test_filter_files_register_their_filters_through_text_filters():
    files = list((Path(__file__).parents[3] / "plugins/filter").glob("*.py"))
    assert files and not [file.name for file in files if "return text_filters(" not in file.read_text()]
