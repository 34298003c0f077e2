# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A topology at a glance: of which tables it speaks and how often, found in a fraction of the time that reading it takes."""

from __future__ import annotations

from .builder import ROOTS
from .entry_schema import entry_schema
from .hint import Hint
from .rows import Link, Ref
from .table import Table

# Up to so many entries of a table, it is said which rows they are.
FEW = 50


def outline(topology: dict) -> dict[Table, Hint]:
    """What a topology speaks of. Whether it is right is for others to say: what is not, is passed over."""
    hints: dict[Table, Hint] = {}
    for plural, entries in topology.items():
        if plural in ROOTS:
            _look(ROOTS[plural], _maps(entries), hints)
    return hints


def _look(table: Table, entries: list[dict], hints: dict[Table, Hint]) -> None:
    seen = hints.setdefault(table, Hint())
    keys = set().union(*entries)
    seen.count += len(entries)
    seen.keys |= keys
    children = {column: child for column, (child, _parent) in entry_schema(table).children.items() if column in keys}
    named = _named(table, entries) if children or len(entries) <= FEW else []
    seen.refs += [ref for ref, _entry in named]
    for column, child in children.items():
        _look(child, [each for entry in entries for each in _maps(entry.get(column))], hints)
        hints[child].places += [Link(ref, column) for ref, entry in named if column in entry]


def _named(table: Table, entries: list[dict]) -> list[tuple[Ref, dict]]:
    """The entries of which a name says which row they are, wherever it hangs."""
    if table.key_within_parent or not (table.key == ("name",) or table.is_named_by_mark):
        return []
    return [(Ref(table, (name,)), entry) for entry in entries if isinstance(name := entry.get("name"), str)]


def _maps(entries) -> list[dict]:
    return [entry for entry in entries if isinstance(entry, dict)] if isinstance(entries, (list, tuple)) else []
