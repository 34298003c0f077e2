# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Quickly identify the rows that are already in the desired state, so that they need no lookup, validation or planning.

A row is unchanged if it has its derived UUID, the desired parent, its key and all desired values. The test may miss an unchanged row,
but must never accept one that the planner would change or reject. is_borne_out() later verifies the parents and referenced rows.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ...model.edits import Members, Merge, Replace
from ...model.keys import has_key
from ...model.rows import Link, Ref, Row, Want
from ..state.have import Existing, Have


def may_be_plain(row: Row) -> bool:
    """Return whether the row can be compared without considering other rows."""
    ref = row.ref
    return row.state == "present" and not (ref.table.ambiguous or ref.table.conflicts or ref.pinned)


class Sieve:
    """Separates unchanged rows from the rest. C(hanging) maps parent columns to child UUIDs."""

    def __init__(self, hanging: Mapping[Link, frozenset]):
        self._hanging = hanging
        self._found: dict[Ref, list[Existing]] = {}
        self._unchanged: dict[str, Row] = {}
        self._named: dict[str, Ref] = {}
        # The references of the row being compared.
        self._naming: dict[str, Ref] = {}

    def look(self, row: Row, existing: Existing) -> None:
        """Record the row if it is unchanged. A duplicate of a recorded row is left to the planner."""
        self._naming.clear()
        if existing.uuid not in self._unchanged and self._is_plain(row, existing):
            self._named |= self._naming
            self._found[row.ref] = [existing]
            self._unchanged[existing.uuid] = row

    def left(self, want: Want, have: Have) -> tuple[Want, Have]:
        """Return C(want) without its unchanged rows, and C(have) with them."""
        unchanged = self._unchanged
        if not unchanged:
            return want, have
        passed = set(map(id, unchanged.values()))
        named = {link.parent.uuid: link.parent for link in self._hanging} | self._named
        return (replace(want, rows=[row for row in want.rows if id(row) not in passed]),
                replace(have, found=self._found, unchanged=unchanged, named={uuid: named[uuid] for uuid in named if uuid not in unchanged}))

    def _is_plain(self, row: Row, existing: Existing) -> bool:
        held = existing.columns
        if row.link and existing.uuid not in self._hanging.get(row.link, ()):
            return False
        for name, value in row.columns.items():
            if name not in held or not self._holds(held[name], value):
                return False
        return has_key(row.ref.table, held, row.ref.key)

    def _holds(self, old: Any, value: Any) -> bool:
        """Return whether a column's current value satisfies the desired value or edit."""
        kind = type(value)
        if kind is type(old) and value == old:  # pylint: disable=unidiomatic-typecheck
            return True
        if kind is Merge:
            return value.items.items() <= old.items() or value.apply(old) == old
        if kind is Ref:
            return self._uuid(value) == old
        if kind is list or kind is frozenset:
            return self._members(value) == old
        if kind is Members:
            return not value.remove and self._members(value.add) <= old
        return kind is Replace and value.apply(old) == old

    def _members(self, values: list | frozenset) -> frozenset:
        return frozenset(map(self._uuid, values) if Ref in map(type, values) else values)

    def _uuid(self, value: Ref | str) -> str:
        if isinstance(value, str):
            return value
        uuid = value.uuid
        self._naming[uuid] = value
        return uuid


def is_borne_out(have: Have) -> bool:
    """Return whether the rows that unchanged rows depend on have the assumed UUIDs, and none of them is being deleted."""
    going = {*have.descendants, *(each.uuid for below in have.descendants.values() for each in below)}
    return (all([each.uuid for each in have.found.get(ref, ())] == [uuid] for uuid, ref in have.named.items())
            and not any(uuid in have.named or uuid in have.unchanged for uuid in going))
