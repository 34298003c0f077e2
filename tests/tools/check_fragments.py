# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Fail if a changelog fragment of a patch release announces more than fixes.

The arguments are the directory of the fragments and the version of the release.
"""

from __future__ import annotations

import sys
from pathlib import Path

import yaml

FEATURES = {"major_changes", "minor_changes", "deprecated_features"}
BREAKS = {"breaking_changes", "removed_features"}


def suits_patch(fragment: Path) -> bool:
    """Return whether a fragment has only fixes. A security fix may include a break."""
    content = yaml.safe_load(fragment.read_text(encoding="utf-8")) or {}
    sections = {name for name, entries in content.items() if entries}
    forbidden = FEATURES if "security_fixes" in sections else FEATURES | BREAKS
    return sections.isdisjoint(forbidden)


def main() -> None:
    directory, version = Path(sys.argv[1]), sys.argv[2]
    if version.endswith(".0"):
        return
    if files := [str(file) for file in sorted(directory.glob("[!.]*")) if not suits_patch(file)]:
        sys.exit(
            f"{', '.join(files)}: a patch release contains only fixes. Choose a version that ends in .0, or start a branch at "
            "the previous release. Nothing was changed."
        )


if __name__ == "__main__":
    main()
