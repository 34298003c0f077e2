# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Request the rows of a large topology early, so that the server serialises them while the task parses its input."""

from __future__ import annotations

from collections.abc import Iterator

from ...model.hint import Hint
from ...model.rows import Link, Row, Want
from ...model.table import Table, Tables
from ...ovsdb import operations as op
from ...ovsdb.database import Database
from ...ovsdb.session import PIECE
from ..state.have import Existing, Have
from ..state.size import Size, is_many, sizes_of, total_of
from .fetch import marked_by
from .read_ahead import ReadAhead, children_query
from .unchanged import Sieve

# The approximate number of parent columns sampled to detect whether the task has run before.
SAMPLE = 5


class Prefetch(ReadAhead):
    """Scans the tables in which the topology has many rows (all rows, or those of C(owner)), and reads its other rows by UUID."""

    def __init__(self, database: Database, tables: Tables, hints: dict[Table, Hint], owner: str):
        super().__init__(database, tables)
        self._hints = hints
        self._marked = marked_by(owner)
        # The parent columns outside the sample, grouped into query batches.
        self._unread: list[list[Link]] = []
        self._requests: list[list[dict]] = []
        self._answers: Iterator[list[list[dict]]] = iter(())
        self._many = [table for table, some in hints.items() if is_many(some.count) and self._can_be_marked(table)]
        if self._many:
            self._ask()

    def left(self, want: Want, have: Have) -> tuple[Want, Have]:
        if not self._requests:
            return want, have
        plain, sieve = {} if want.may_remove else self._plain(want), Sieve(self.children)
        # Compute the UUIDs while the server is still answering the query for the first table.
        uuids = {table.name: [(row.ref.uuid, row) for row in rows] for table, rows in plain.items()}
        for places in self._unread:
            self._store_children(places, next(self._answers))
        for queries, answers in zip(self._requests, self._answers):
            for query, found in zip(queries, answers):
                self._keep(query, found)
            for name in uuids.keys() & self.rows.keys():
                _look(uuids.pop(name), self.rows[name], sieve)
        for table, rows in plain.items():
            if table.name in uuids and table in self._many and 2 * self._count_hanging(table) > len(rows):
                self._read_and_compare(table, rows, sieve)
        return sieve.left(want, have)

    def _count_hanging(self, table: Table) -> int:
        return sum(len(self.children.get(link, ())) for link in self._places(table))

    def _ask(self) -> None:
        self._read_children([link for places in map(self._places, self._many) for link in places[::1 + len(places) // SAMPLE]])
        self._requests = [[op.select(table.name, where, self._columns(table))] for table, where in self._passes().items()]
        if self._requests or self.children:
            self._requests.append(self._few())
            unread = [link for table in self._many for link in self._places(table) if link not in self.children]
            self._unread = [unread[start:start + PIECE] for start in range(0, len(unread), PIECE)]
            self._answers = self._database.read_each([*(list(map(children_query, places)) for places in self._unread), *self._requests])

    def _few(self) -> list[dict]:
        """Return queries by UUID for the tables in which the topology has few rows."""
        few = [table for table, some in self._hints.items() if not is_many(some.count) and table.name in self._schema.tables]
        return [op.select(table.name, [op.by_uuid(ref.uuid)], columns)
                for table in few for columns in [self._columns(table)] for ref in self._hints[table].refs]

    def _columns(self, table: Table) -> list[str]:
        return self._readable(table, self._hints[table].columns(table))

    def _keep(self, query: dict, rows: list[dict]) -> None:
        table = query["table"]
        self.columns[table] = query["columns"]
        kept = self.rows.setdefault(table, {})
        for row in rows:
            uuid = row.pop("_uuid")
            kept[uuid] = Existing(table, uuid, row)

    def _can_be_marked(self, table: Table) -> bool:
        return self._schema.column(table.name, "external_ids") is not None

    def _places(self, table: Table) -> list[Link]:
        return self._known(self._hints[table].places)

    def _passes(self) -> dict[Table, list]:
        """Return the tables that are worth scanning, each with its query condition."""
        roots = [table for table in self._many if not self._hints[table].places]
        sizes = sizes_of(self._database, [table.name for table in roots], self._marked)
        found = {table: sizes[table.name] for table in roots if sizes[table.name].marked}
        for table in self._many:
            if self._count_hanging(table):
                total = total_of(self._database, table.name)
                found[table] = Size(total, total)
        ways = {table: size.way(self._hints[table].count, can_be_marked=True) for table, size in found.items()}
        return {table: [] if way == "whole" else self._marked for table, way in ways.items() if way != "questions"}


def _look(rows: list[tuple[str, Row]], there: dict[str, Existing], sieve: Sieve) -> None:
    for uuid, row in rows:
        if uuid in there:
            sieve.look(row, there[uuid])
