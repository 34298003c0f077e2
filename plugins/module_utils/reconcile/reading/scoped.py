# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the rows in a task's scopes.

A scope costs a table scan unless it names the parents of its rows. Many scopes of one table share a single scan, which reads the
external_ids of the rows that are not yet known.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator

from ...model.rows import Link, Scope
from ...model.table import Table
from ...ovsdb import operations as op
from ..state.have import Existing
from ..state.size import PASSES, is_many
from .fetch import Rows
from .find import Finder

# The UUIDs of the rows that have an external_ids item, by table and item.
Bearers = dict[tuple[str, tuple[str, str]], set[str]]


def scoped(finder: Finder, scopes: list[Scope]) -> list[tuple[Table, Existing]]:
    """Return the rows in the scopes, with their tables. A row in several scopes may be repeated."""
    unplaced = [scope for scope in scopes if scope.at is None]
    found = _anywhere(finder.rows, unplaced)
    bearers = _bearers(unplaced, found)
    placed: list[Scope] = []
    scattered: list[Scope] = []
    for scope in scopes:
        if scope.at is not None:
            (scattered if _has_other_places(scope, finder, bearers) else placed).append(scope)
    return [*found, *_at_places(finder, placed), *_anywhere(finder.rows, scattered)]


def _bearers(scopes: list[Scope], found: list[tuple[Table, Existing]]) -> Bearers:
    """Return the row UUIDs of each scope that has exactly one external_ids item."""
    bearers: Bearers = {(scope.table.name, scope.marks[0]): set() for scope in scopes if len(scope.marks) == 1}
    for table, existing in found:
        for mark in existing.columns["external_ids"].items():
            if (table.name, mark) in bearers:
                bearers[table.name, mark].add(existing.uuid)
    return bearers


def _has_other_places(scope: Scope, finder: Finder, bearers: Bearers) -> bool:
    """Return whether the scope's rows may have parents that it does not list.

    That is so if an unlisted parent has the scope's external_ids item, or a listed parent is ambiguous or may have been renamed.
    """
    have, mark = finder.have, scope.marks[0]
    named: set[str] = set()
    for link in scope.at or ():
        there = have.found.get(link.parent, ())
        if len(there) > 1 or not there and (link.parent.table.name, mark) not in bearers:
            return True
        named.update(each.uuid for each in there)
    return any(not named.issuperset(bearers.get((parent.table, mark), ())) for parent in scope.table.parents)


def _at_places(finder: Finder, scopes: list[Scope]) -> Iterator[tuple[Table, Existing]]:
    places: dict[Link, list[Scope]] = {}
    for scope in scopes:
        for link in scope.at or ():
            places.setdefault(link, []).append(scope)
    if not finder.read_if_few({link: some[0].table for link, some in places.items()}, len(scopes)):
        _anywhere(finder.rows, scopes)
    for link, some in places.items():
        if uuids := finder.open_at(link):
            is_held = _holding(some)
            yield from ((some[0].table, each) for each in finder.rows.read(sorted(uuids)) if is_held(each.columns["external_ids"]))


def _anywhere(rows: Rows, scopes: list[Scope]) -> list[tuple[Table, Existing]]:
    by_table: dict[Table, list[Scope]] = {}
    for scope in scopes:
        if rows.schema.column(scope.table.name, "external_ids"):
            by_table.setdefault(scope.table, []).append(scope)
    few = [scope for some in by_table.values() if not is_many(len(some)) for scope in some]
    found = list(_by_passes(rows, few))
    for table, some in by_table.items():
        if is_many(len(some)):
            found += [(table, existing) for existing in _in_one_pass(rows, table.name, some)]
    return found


def _by_passes(rows: Rows, scopes: list[Scope]) -> Iterator[tuple[Table, Existing]]:
    queries = [op.select(scope.table.name, [["external_ids", "includes", ["map", [list(mark) for mark in scope.marks]]]],
                         rows.columns(scope.table.name)) for scope in scopes]
    for scope, answer in zip(scopes, rows.database.read_in_pieces(queries, PASSES)):
        yield from ((scope.table, rows.existing(scope.table.name, row)) for row in answer)


def _in_one_pass(rows: Rows, table: str, scopes: list[Scope]) -> list[Existing]:
    is_held = _holding(scopes)
    return rows.fetch([(table, uuid) for uuid, notes in rows.notes(table).items() if is_held(notes)])


def _holding(scopes: list[Scope]) -> Callable[[dict[str, str]], bool]:
    """Return a predicate that tests whether external_ids match any of the scopes."""
    by_first: dict[tuple[str, str], list[set]] = {}
    for scope in scopes:
        by_first.setdefault(scope.marks[0], []).append(set(scope.marks))
    keys = {key for key, _value in by_first}
    return lambda notes: any(notes.items() >= marks for key in keys & notes.keys() for marks in by_first.get((key, notes[key]), ()))
