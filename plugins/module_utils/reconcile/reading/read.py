# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the rows that a plan needs, in few requests."""

from __future__ import annotations

from dataclasses import replace

from ...errors import Conflict
from ...model.rows import Want
from ...model.table import Tables
from ...ovsdb import operations as op
from ...ovsdb.database import Database
from ..state.have import Have, mentioned
from ..state.size import is_large_task
from .by_uuid import UuidReadAhead
from .fetch import Rows
from .find import Finder
from .leftovers import Leftovers
from .read_ahead import ReadAhead
from .rollback_rows import without_missing_rows
from .schema_check import require_valid_schema
from .set_members import joined_columns, read_joined
from .unchanged import is_borne_out


def read(database: Database, tables: Tables, want: Want, *, owner: str, adopt: bool, optimistic: bool, early: ReadAhead | None) -> tuple[Want, Have]:
    """Return the part of C(want) that needs planning, and its current state. See Finder for C(optimistic).

    Rows that C(early) shows to be unchanged are skipped, except with C(adopt), which must also check their owner.
    """
    require_valid_schema(database.schema, tables)
    nothing = Have(database.schema, tables, joined=joined_columns(want, database.schema))
    if not (early or adopt) and want.closed and is_large_task(len(want.rows)):
        early = UuidReadAhead(database, tables)
    left, have = early.left(want, nothing) if early else (want, nothing)
    if have.unchanged and not adopt:
        left, have = _read(database, left, have, early, owner, optimistic=optimistic)
        if is_borne_out(have):
            return left, have
    return _read(database, want, nothing, early, owner, optimistic=optimistic)


def _read(database: Database, want: Want, have: Have, early: ReadAhead | None, owner: str, *, optimistic: bool) -> tuple[Want, Have]:
    refs = [ref for ref in dict.fromkeys([*mentioned(want, database.schema), *have.named.values()]) if ref not in have.found]
    rows = Rows(database, have.tables, want, refs, owner, have.joined)
    finder = Finder(rows, want, have, optimistic=optimistic)
    if early:
        rows.take_in(early.rows, early.columns)
        finder.hanging.update(early.children)
    have = finder.find(refs)
    read_joined(want, have, database)
    have = Leftovers(rows, finder, want, have).find()
    if want.may_have_gone:
        want, have = without_missing_rows(want, have)
    return want, finder.beside(want, have)


def with_full_rows(have: Have, changed: list[tuple[str, str]], database: Database) -> Have:
    """Return C(have) with all columns of the C(changed) rows, which validation needs."""
    queries = [op.select(table, [op.by_uuid(uuid)], ["_uuid", *have.schema[table].columns]) for table, uuid in changed]
    found = {row["_uuid"]: row for rows in database.read_in_pieces(queries) for row in rows}
    for table, uuid in changed:
        if uuid not in found:
            raise Conflict(f"{table} {uuid} was deleted concurrently")
    return replace(have, full_rows=found)
