# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which way rows are looked for and read is chosen here, by how many they are and how large their tables are: guide_decisions.rst."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from enum import Enum

from ...model.rows import Link
from ...model.table import Table
from ...ovsdb import operations as op
from ...ovsdb.database import Database

# From this many on, one pass over a table costs the server less than a question for each row.
MANY = 50
# What the server does for a question, and for a row that a pass goes by, in terms of a row that it puts into words.
QUESTION, PASSED = 1.5, 1 / 15
# So many passes make a request.
PASSES = 10
# So many rows are read for the few among them that are looked for, where that spares a pass: it takes as long as one over 20,000.
BESIDE = 400
# So many rows a search may be expected to find, which have to be read anyway.
FOUND = 3
# So many rows can be gone by for one.
SMALL = 1000
# The schema of OVN 24.09.
COUNTED = (7, 6, 0)
# So many rows a server puts into words in about a second, and does nothing else meanwhile: more are asked for one by one, in pieces.
MOST = 10_000


@dataclass(frozen=True)
class Size:
    """About how many rows a table has, and how many of them bear the owner's mark."""

    total: int
    marked: int

    def way(self, wanted: int, can_be_marked: bool) -> str:
        """How to read so many rows: by a pass over the C(whole) table, over its C(marked) rows, or by C(questions)."""
        costs: dict[str, float] = {"questions": wanted * QUESTION}
        if self.total <= MOST:
            costs["whole"] = self.total
        if can_be_marked and self.marked <= MOST:
            costs["marked"] = self.marked + self.total * PASSED
        return min(costs, key=costs.__getitem__)


def is_many(count: int) -> bool:
    """Whether so many rows are looked for together, and not each by itself. All that reads in two ways asks here."""
    return count > MANY


def is_large_task(rows: int) -> bool:
    """Whether a task has more rows than are asked for, and proven, one by one."""
    return rows > 10 * MANY


class Lookup(Enum):
    """How it is found out which rows of a table a task means."""

    ONLY_ROW = "all of the table, which has one row at most"
    ONE_BY_ONE = "by the UUID that follows from its identity, else by its key"
    TOGETHER = "among what hangs where they are wanted, or in one pass over the keys"


def lookup(table: Table, count: int) -> Lookup:
    """For so many rows of a table."""
    if not table.key:
        return Lookup.ONLY_ROW
    return Lookup.TOGETHER if is_many(count) else Lookup.ONE_BY_ONE


def is_small(database: Database, table: str) -> bool:
    """Whether a pass over a table costs next to nothing."""
    count = _count(database, table)
    return count is not None and count <= SMALL


def is_large(database: Database, table: str) -> bool:
    """Whether a server would be kept busy too long by putting all rows of a table into words."""
    return (_count(database, table) or 0) > MOST


def sizes_of(database: Database, tables: Iterable[str], marked: list) -> dict[str, Size]:
    """Counted, with the rows that meet the condition C(marked) where a table's rows can."""
    return {table: Size(_counted(database, table, []), _counted(database, table, marks)) for table in tables
            for marks in [marked if database.schema.column(table, "external_ids") else []]}


def total_of(database: Database, table: str) -> int:
    """How many rows a table has."""
    return _counted(database, table, [])


def _counted(database: Database, table: str, where: list) -> int:
    """A server that only lets itself be read knows no shorter answer than the rows."""
    count = _count(database, table, where)
    return len(database.read([op.select(table, where, ["_uuid"])])[0]) if count is None else count


def _count(database: Database, table: str, where: Iterable = ()) -> int | None:
    """How many rows there are. The servers of OVN 24.09 and newer know that of a whole table without going by its rows."""
    knows = not where and tuple(int(part) for part in database.schema.version.split(".") if part.isdecimal()) >= COUNTED
    return database.count(op.mutate(table, [], []) if knows else op.update(table, list(where), {}))


def guess(places: dict[Link, Table], hanging: dict[Link, frozenset], count: Callable[[Iterable[str]], dict]) -> dict[str, Size]:
    """The sizes of tables of which many rows hang at these places: others like them hold about as many.

    C(hanging) is what hangs there, C(count) says the sizes of the tables they are in.
    """
    by_table: dict[Table, list[Link]] = {}
    for link, table in places.items():
        by_table.setdefault(table, []).append(link)
    held = {table: sum(len(hanging[link]) for link in links) for table, links in by_table.items()}
    parents = {table: {link.parent.table.name for link in links} for table, links in by_table.items() if is_many(held[table])}
    sizes = count({name for names in parents.values() for name in names})
    return {table.name: _scaled([sizes[name] for name in names], held[table] / len(by_table[table]))
            for table, names in parents.items()}


def _scaled(sizes: list[Size], by: float) -> Size:
    return Size(round(by * sum(size.total for size in sizes)), round(by * sum(size.marked for size in sizes)))
