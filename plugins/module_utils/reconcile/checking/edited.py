# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check rows that are identified by content, such as ACLs, for duplicates and for old versions left behind by an edit."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from ...errors import Fault, sure
from ...model.keys import key_of
from ...model.marks import ID_MARK, OUR_KEYS, OWNER_MARK
from ...model.rows import Link, Ref, Want
from ...model.table import Table
from ..state.change import Plan, RowChange
from ..state.have import Existing, Have
from ..state.size import MANY


def check_edited(plan: Plan, want: Want, have: Have, owner: str) -> list[Fault]:
    """Return errors for duplicates, and add warnings for old versions to the plan. Uses only rows that are already read."""
    places: dict[Link, list[RowChange]] = {}
    for change in () if want.closed else plan.changes:
        if _is_new_somehow(change):
            places.setdefault(change.wanted.place, []).append(change)
    if not places:
        return []
    gone = {change.uuid for change in plan.changes if change.action == "delete"}
    named = have.wanted(want) if have.beside else set()
    faults: list[Fault] = []
    for link, changes in places.items():
        coming = {change.uuid for change in changes}
        others = [each for each in have.beside.get(link, ()) if each.uuid not in gone | coming]
        faults += _duplicates(changes, others)
        if len(changes) <= MANY:
            plan.doubts += _left_behind(changes, [each for each in others if each.uuid not in named and _is_plainly(each, owner)])
    return faults


def _is_new_somehow(change: RowChange) -> bool:
    """Return whether the row is created, or its key or id may change."""
    row = change.row
    if not (row and row.link and row.ref.table.edited) or row.ref.pinned or change.action == "delete":
        return False
    return change.action == "create" or not change.columns.keys().isdisjoint(("external_ids", *row.ref.table.key))


def _duplicates(changes: list[RowChange], others: Iterable[Existing]) -> Iterator[Fault]:
    """Yield an error for each row that would exist twice with different ids."""
    if not any(change.wanted.ref.id for change in changes):
        return
    table = changes[0].wanted.ref.table
    ids = {key_of(table, each.columns): each.columns["external_ids"].get(ID_MARK) for each in others}
    for change in changes:
        ref = change.wanted.ref
        if ref.key in ids:
            other = f"the id {ids[ref.key]!r}" if ids[ref.key] else "no id"
            yield change.wanted.fault(
                "id",
                (
                    f"{ref} already exists with {other}. "
                    "Make the id option match the existing row, or delete the existing row in the same task."
                ),
            )
        ids[ref.key] = ref.id


def _left_behind(changes: list[RowChange], others: list[Existing]) -> Iterator[Fault]:
    for change in changes:
        ref = change.wanted.ref
        new = _by_column(ref.table, ref.key)
        for each in others:
            key = key_of(ref.table, each.columns)
            if sure(ref.table.edited)(new, _by_column(ref.table, key)):
                yield change.wanted.fault(
                    "",
                    (
                        f"{ref} looks like an edited version of {Ref(ref.table, key)}, which still exists. "
                        "Delete the old row if it is obsolete. To update a row in place when you edit it later, set its id option."
                    ),
                )


def _is_plainly(existing: Existing, owner: str) -> bool:
    """Return whether a row belongs to C(owner), has no id and is not part of a network."""
    marks = {key: value for key, value in existing.columns["external_ids"].items() if key.startswith(OUR_KEYS)}
    return marks == {OWNER_MARK: owner}


def _by_column(table: Table, key: tuple) -> dict:
    return dict(zip(table.key, key))
