# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect that a new unnamed row (an ACL, route or policy) is probably an edited version of an existing row."""

from __future__ import annotations

from collections.abc import Callable

from ..match import are_alike


def with_same(*columns: str) -> Callable[[dict, dict], bool]:
    """Return a predicate that treats two rows as versions of each other when C(columns) are equal."""

    def edited(new: dict, old: dict) -> bool:
        return all(new[name] == old[name] for name in columns)

    return edited


def rule_with_same(*columns: str) -> Callable[[dict, dict], bool]:
    """Return a predicate for rules: C(columns) are equal, and either the match is equal or the priority is and the matches overlap."""

    def edited(new: dict, old: dict) -> bool:
        if any(new[name] != old[name] for name in columns):
            return False
        return new["match"] == old["match"] or new["priority"] == old["priority"] and are_alike(new["match"], old["match"])

    return edited
