# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read only the set members that a task adds or removes. A port group may contain every NIC of a site."""

from __future__ import annotations

from ...model.edits import Members
from ...model.rows import Ref, Want
from ...ovsdb import operations as op
from ...ovsdb.database import Database
from ...ovsdb.schema import Schema
from ..state.have import Have
from ..state.size import MANY, is_large_task


def joined_columns(want: Want, schema: Schema) -> dict[str, set[str]]:
    """Return the columns to read this way, by table. Topologies and rows that may be deleted are read in full."""
    if not want.closed or is_large_task(len(want.rows)):
        return {}
    whole = {scope.table.name for scope in want.scopes} | {row.ref.table.name for row in want.rows if row.state == "absent"}
    desired: dict[tuple[str, str], list] = {}
    for row in want.rows:
        for name, value in row.columns.items() if row.ref.table.name not in whole else ():
            desired.setdefault((row.ref.table.name, name), []).append(value)
    found: dict[str, set[str]] = {}
    for (table, name), values in desired.items():
        if all(isinstance(each, Members) for each in values) and _refers(schema, table, name) and _is_few(values):
            found.setdefault(table, set()).add(name)
    return found


def _is_few(edits: list[Members]) -> bool:
    return sum(len(each.add | each.remove) for each in edits) <= MANY


def _refers(schema: Schema, table: str, name: str) -> bool:
    column = schema.column(table, name)
    return column is not None and bool(column.key.ref_table)


def read_joined(want: Want, have: Have, database: Database) -> None:
    """Record in C(have) which of the edited members are currently in their sets."""
    asked = []
    for row in want.rows if have.joined else ():
        existing = have.get(row.ref)
        if existing is None:
            continue
        for name in have.joined.get(row.ref.table.name, set()) & row.columns.keys():
            existing.columns[name] = frozenset()
            edit = row.columns[name]
            asked += [(existing, name, have.uuid_of(each) if isinstance(each, Ref) else each) for each in edit.add | edit.remove]
    queries = [
        op.select(existing.table, [op.by_uuid(existing.uuid), [name, "includes", ["set", [["uuid", uuid]]]]], ["_uuid"])
        for existing, name, uuid in asked
    ]
    for (existing, name, uuid), rows in zip(asked, database.read_in_pieces(queries)):
        if rows:
            existing.columns[name] |= {uuid}
