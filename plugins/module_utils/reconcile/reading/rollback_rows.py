# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Resolve rows that a rollback identifies only by UUID: find their parents, and skip those that no longer exist."""

from __future__ import annotations

from dataclasses import replace

from ...model.edits import Members
from ...model.keys import key_of
from ...model.rows import EXISTING, Link, Ref, Row, Want
from ..state.have import Existing, Have


def without_missing_rows(want: Want, have: Have) -> tuple[Want, Have]:
    """Return C(want) and C(have) without missing rows, their children and memberships."""
    missing: set[Ref] = set()
    for row in want.rows:
        if row.link and row.link.parent in missing or _is_missing(row, have):
            missing.add(row.ref)
    rows = [row for row in want.rows if row.ref not in missing]
    known = {row.ref.pinned: row for row in rows if row.ref.pinned}
    coming = {uuid for uuid, row in known.items() if row.state == "present"}
    placed = {row.ref.uuid: have.holders[row.ref.uuid] for row in rows if row.state == EXISTING and row.ref.uuid in have.holders}
    links = {uuid: Link(_parent(holder, have, known), column) for uuid, (holder, column) in placed.items()}
    left = [replace(_placed(row, links), columns={name: _left(value, have, coming) for name, value in row.columns.items()}) for row in rows]
    parents = {links[uuid].parent: [holder] for uuid, (holder, _column) in placed.items()}
    return (
        replace(want, rows=left, exact=[(link, table) for link, table in want.exact if link.parent not in missing]),
        replace(have, found={**parents, **have.found}, holders={uuid: at for uuid, at in have.holders.items() if uuid not in placed}),
    )


def _is_missing(row: Row, have: Have) -> bool:
    """Return whether the row with the pinned UUID is missing. A single-row table may hold a different row by now."""
    existing = have.get(row.ref)
    return row.state != "present" and bool(row.ref.pinned) and (existing is None or existing.uuid != row.ref.pinned)


def _left(value: object, have: Have, coming: set[str]) -> object:
    """Return C(value) without additions of members that no longer exist."""
    if not isinstance(value, Members):
        return value
    return replace(
        value,
        add=frozenset(
            each for each in value.add if not (isinstance(each, Ref) and each.is_uuid) or have.found.get(each) or each.key[0] in coming
        ),
    )


def _placed(row: Row, links: dict[str, Link]) -> Row:
    """Turn a reference to an existing row into a desired row under its current parent."""
    return replace(row, state="present", link=links.get(row.ref.uuid, row.link)) if row.state == EXISTING else row


def _parent(holder: Existing, have: Have, known: dict[str, Row]) -> Ref:
    table = have.tables[holder.table]
    return known[holder.uuid].ref if holder.uuid in known else Ref(table, key_of(table, holder.columns), None, holder.uuid)
