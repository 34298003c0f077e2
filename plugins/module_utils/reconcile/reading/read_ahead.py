# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read rows ahead of time when a large task runs again. This is only an optimisation: missed rows are read normally."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import chain

from ...model.rows import Link, Row, Want
from ...model.table import Table, Tables
from ...ovsdb import operations as op
from ...ovsdb.database import Database
from ...ovsdb.session import PIECE
from ..state.have import Existing, Have, members
from .fetch import MARKS, readable
from .unchanged import Sieve, may_be_plain


class ReadAhead:
    """Base class of Prefetch (for topologies) and UuidReadAhead (for compiled networks)."""

    def __init__(self, database: Database, tables: Tables):
        self._database = database
        self._schema = database.schema
        self._tables = tables
        # The child UUIDs in each parent column.
        self.children: dict[Link, frozenset] = {}
        # The rows read, by table and UUID, and the columns read from each table.
        self.rows: dict[str, dict[str, Existing]] = {}
        self.columns: dict[str, list[str]] = {}

    def left(self, want: Want, have: Have) -> tuple[Want, Have]:
        """Return C(want) without its unchanged rows, and C(have) with them."""
        raise NotImplementedError

    def _readable(self, table: Table, columns: Iterable[str]) -> list[str]:
        return readable(self._schema, self._tables, table.name, {*MARKS, *columns})

    def _known(self, links: Iterable[Link]) -> list[Link]:
        """Return the parent columns that exist in this server's schema."""
        return [link for link in links if self._schema.column(link.parent.table.name, link.column)]

    def _plain(self, want: Want) -> dict[Table, list[Row]]:
        """Return the rows that qualify for the quick comparison, by table."""
        found: dict[Table, list[Row]] = {}
        for row in filter(may_be_plain, want.rows):
            found.setdefault(row.ref.table, []).append(row)
        return {table: rows for table, rows in found.items() if table.name in self._schema.tables}

    def _read_children(self, links: list[Link]) -> None:
        self._store_children(links, self._database.read_in_pieces(list(map(children_query, links))))

    def _store_children(self, links: list[Link], answers: list[list[dict]]) -> None:
        self.children |= {link: members(rows[0][link.column]) for link, rows in zip(links, answers) if rows}

    def _read_and_compare(self, table: Table, rows: list[Row], sieve: Sieve) -> None:
        """Read rows in batches, comparing one batch while the server sends the next."""
        name, named = table.name, set().union(*(row.columns for row in rows))
        _uuid, *columns = self.columns[name] = self._readable(table, named.union(column for column, _name in table.key_parts))
        pieces = (rows[start : start + PIECE] for start in range(0, len(rows), PIECE))
        answers = self._database.read_each([op.select(name, [op.by_uuid(row.ref.uuid)], columns) for row in piece] for piece in pieces)
        kept = self.rows[name] = {}
        for found, row in zip(chain.from_iterable(answers), rows):
            if found:
                uuid = row.ref.uuid
                existing = kept[uuid] = Existing(name, uuid, found[0])
                sieve.look(row, existing)


def children_query(link: Link) -> dict:
    """Return the query for a parent's children, assuming that the parent has the UUID derived from its name."""
    return op.select(link.parent.table.name, [op.by_uuid(link.parent.uuid)], [link.column])
