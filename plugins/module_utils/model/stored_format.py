# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Recognize rows that a later release of the collection wrote. This release would revert them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from .marks import ACL_LAYOUT, FORMAT

VERSIONS = (FORMAT, ACL_LAYOUT)
# An environment variable of the modules. In lower case, it is a variable of the playbooks.
ALLOW_DOWNGRADE = "OVN_ALLOW_DOWNGRADE"
REMEDY = (
    "Update the collection on this controller or in its execution environment. To revert the later release's changes, including its "
    f"security fixes, add -e {ALLOW_DOWNGRADE.lower()}=true (for a module, set the environment variable {ALLOW_DOWNGRADE}=true)."
)


def format_of(marks: Mapping[str, str]) -> int:
    """Return the format of a stored resource, or 0 if its release recorded none."""
    stored = marks.get(FORMAT[0], "")
    return int(stored) if stored.isdecimal() else 0


def newer_format(rows: Iterable[Mapping[str, str]]) -> str:
    """Describe the first unsupported version in the external_ids of some rows, or return an empty string."""
    for marks in rows:
        for key, supported in VERSIONS:
            if (stored := marks.get(key, "")).isdecimal() and int(stored) > int(supported):
                return f"A later release of overlay.ovn wrote the northbound database: {key} is {stored}, and this release supports up to {supported}."
    return ""
