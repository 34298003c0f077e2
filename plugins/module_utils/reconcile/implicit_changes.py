# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the server's implicit changes that accompany a plan, so that they can be rolled back too."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from ..ovsdb import operations as op
from ..ovsdb.database import Database
from .planning.holes import referring, weak_columns
from .state.change import ColumnChange, Plan, RowChange
from .state.have import Existing, Have, members
from .state.owner import foreign_sign
from .state.size import PASSES


def implicit_changes(plan: Plan, have: Have, database: Database) -> list[RowChange]:
    """Return the weak references that the server will clear and the rows that it may garbage-collect."""
    return [*_cleared_references(plan, have, database), *_inline_deletions(plan.changes, have, database)]


def _cleared_references(plan: Plan, have: Have, database: Database) -> Iterator[RowChange]:
    """Yield an update for each remaining row that references a deleted row, except rows of other systems."""
    going = {change.uuid: change for change in plan.changes if change.action == "delete"}
    weak = {name: weak_columns(have.schema, name) for name in have.schema.tables}

    def columns(table: str) -> list[str]:
        marks = have.schema[table].columns.keys() & {"name", "external_ids"}
        return ["_uuid", *sorted(marks), *(column.name for column in weak[table])]

    queries = referring(have.schema, going, columns)
    found = {
        row["_uuid"]: Existing(query["table"], row["_uuid"], row)
        for query, rows in zip(queries, database.read_in_pieces(queries, PASSES))
        for row in rows
    }
    for each in found.values():
        lost = {
            column.name: _without(each.columns[column.name], going.keys())
            for column in weak[each.table]
            if not members(each.columns[column.name]).isdisjoint(going)
        }
        if lost and each.uuid not in going and not foreign_sign(each):
            yield RowChange("update", each.table, each.uuid, each.label, lost, implied=True)


def _without(held: object, going: Iterable[str]) -> ColumnChange:
    return ColumnChange(held, held.difference(going) if isinstance(held, frozenset) else None)


def _inline_deletions(changes: Iterable[RowChange], have: Have, database: Database) -> Iterator[RowChange]:
    """Yield a deletion for each inline row that loses a reference. Only the server knows whether it was the last one."""
    inline_tables = {
        each.old: option.refers
        for change in changes
        for option in have.tables[change.table].options
        if option.inline and (each := change.columns.get(option.target)) and each.old
    }
    queries = [op.select(table, [op.by_uuid(uuid)], [*have.schema[table].columns]) for uuid, table in inline_tables.items()]
    for (uuid, table), rows in zip(inline_tables.items(), database.read_in_pieces(queries)):
        for row in rows:
            defaults = have.schema[table].defaults
            columns = {name: ColumnChange(value, defaults[name]) for name, value in row.items() if value != defaults[name]}
            yield RowChange("delete", table, uuid, uuid, columns, implied=True)
