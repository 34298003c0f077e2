# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare versions of OVN, whose changes can be backported to older branches."""

from __future__ import annotations

Version = tuple[int, ...]


def parse_version(text: str) -> Version:
    """Return the numbers of a version such as 25.03.0."""
    return tuple(map(int, text.split(".")))


def is_on_branches(version: Version, first: str, last: str) -> bool:
    """Return whether a version belongs to a range of branches, such as 24.03 to 25.09.

    Use this for a bug of ovn-controller. The databases show only the version of ovn-northd, whose point release can differ.
    """
    return parse_version(first) <= version[:2] <= parse_version(last)


def includes(version: Version, since: str) -> bool:
    """Return whether a version has a change. See prerequisites/introduced.py for the format of `since`."""
    *backports, first = map(parse_version, since.split())
    return version >= first or any(each[:2] == version[:2] and version >= each for each in backports)
