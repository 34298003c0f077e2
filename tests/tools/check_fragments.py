# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Fail if a changelog fragment announces a break that the compatibility promise does not allow, or a feature in a patch release.

The arguments are the directory of the fragments and, for a release, its version.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Iterator
from pathlib import Path

import yaml

# A component such as "ansible-core 2.16", "OVN 22.03" or "Debian 12".
PLATFORM = re.compile(r"(ansible-core|[A-Z][A-Za-z ]*) \d+(\.\d+)*")


def breaks(directory: Path, is_patch: bool = False) -> Iterator[Path]:
    """Yield the fragments that announce a break or removal, except for a security fix or the announced end of a platform's support."""
    ended = set() if is_patch else _deprecated_platforms(directory.parent / "changelog.yaml")
    for file in sorted(directory.glob("[!.]*")):
        sections = yaml.safe_load(file.read_text(encoding="utf-8")) or {}
        fixed = set(map(_component, sections.get("security_fixes") or ()))
        notes = [*(sections.get("breaking_changes") or ()), *(sections.get("removed_features") or ())]
        if not (fixed | ended).issuperset(map(_component, notes)):
            yield file


def features(directory: Path) -> Iterator[Path]:
    """Yield the fragments that need a minor or major release."""
    for file in sorted(directory.glob("[!.]*")):
        sections = yaml.safe_load(file.read_text(encoding="utf-8")) or {}
        if any(map(sections.get, ("major_changes", "minor_changes", "deprecated_features"))):
            yield file


def _deprecated_platforms(changelog: Path) -> set[str]:
    """Return the platforms whose end of support a published release has announced."""
    releases = yaml.safe_load(changelog.read_text(encoding="utf-8"))["releases"].values() if changelog.exists() else ()
    notes = [note for release in releases for note in release.get("changes", {}).get("deprecated_features", ())]
    return set(filter(PLATFORM.fullmatch, map(_component, notes)))


def _component(entry: str) -> str:
    return entry.partition(" - ")[0]


def main() -> None:
    directory, is_patch = Path(sys.argv[1]), any(not version.endswith(".0") for version in sys.argv[2:])
    if files := list(breaks(directory, is_patch)):
        sys.exit(
            f"{', '.join(map(str, files))}: only a security fix may break a working site. Restore the former behavior, or describe the "
            "vulnerability under security_fixes in the same fragment, for the same component. A minor release may also drop a platform, "
            "such as 'Debian 12', that an earlier release listed under deprecated_features. Nothing was changed."
        )
    if is_patch and (files := list(features(directory))):
        sys.exit(
            f"{', '.join(map(str, files))}: a patch release contains only fixes. Choose a version that ends in .0, or start a branch at "
            "the previous release. Nothing was changed."
        )


if __name__ == "__main__":
    main()
