# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Fail if a changelog fragment announces a break that is no security fix. The argument is the directory of the fragments."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from pathlib import Path

import yaml


def breaks(directory: Path) -> Iterator[Path]:
    """Yield the fragments that announce a break or removal without a security fix for the same component."""
    for file in sorted(directory.glob("[!.]*")):
        sections = yaml.safe_load(file.read_text(encoding="utf-8")) or {}
        fixed = set(map(_component, sections.get("security_fixes") or ()))
        notes = [*(sections.get("breaking_changes") or ()), *(sections.get("removed_features") or ())]
        if not fixed.issuperset(map(_component, notes)):
            yield file


def _component(entry: str) -> str:
    return entry.partition(" - ")[0]


if __name__ == "__main__":
    if files := list(breaks(Path(sys.argv[1]))):
        sys.exit(
            f"{', '.join(map(str, files))}: only a security fix may break a working site. Restore the former behavior, or describe the "
            "vulnerability under security_fixes in the same fragment, for the same component. Nothing was changed."
        )
