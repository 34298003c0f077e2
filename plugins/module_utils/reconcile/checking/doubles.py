# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn about values that should be unique among sibling rows, such as the IP addresses of a switch's ports."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from ...errors import Fault, sure
from ...model.rows import Link, Want
from ...ovsdb import operations as op
from ...ovsdb.database import Database
from ..state.change import Plan, RowChange
from ..state.have import Have, members
from ..state.size import is_many, is_small
from .after import After


@dataclass(frozen=True, eq=False)
class _Owner:
    """A planned row and its values that should be unique."""

    change: RowChange
    texts: frozenset[str]

    @property
    def link(self) -> Link:
        return self.change.wanted.place

    def doubts(self, texts: Iterable[str], label: str) -> Iterator[Fault]:
        own, shared = sure(self.change.wanted.ref.table.own), sorted(self.texts.intersection(texts))
        if shared:
            yield self.change.wanted.fault(own.option, own.message.format(text=" and ".join(shared), row=label))


def note_doubles(want: Want, plan: Plan, after: After, have: Have, database: Database, *, strict: bool) -> None:
    """Add warnings for values shared with existing rows. Those rows are read only if that is cheap, or with C(strict)."""
    if want.closed:
        return
    changes = [change for change in plan.changes if change.row and change.row.ref.table.own and have.holder_of(change.row)]
    owners = list(_owners(changes, after))
    if owners and (strict or is_many(len(owners)) or all(is_small(database, table) for table in {each.change.table for each in owners})):
        plan.doubts += _with_others(owners, after, have, database)


def doubles(plan: Plan, after: After) -> Iterator[Fault]:
    """Yield warnings for values that planned rows share with each other."""
    first: dict[tuple[Link, str], _Owner] = {}
    for each in _owners(plan.changes, after):
        for text in sorted(each.texts):
            other = first.setdefault((each.link, text), each)
            if other is not each:
                yield from each.doubts([text], other.change.label)


def _owners(changes: Iterable[RowChange], after: After) -> Iterator[_Owner]:
    for change in changes:
        own = change.row.ref.table.own if change.row and change.row.link else None
        if own and change.action != "delete" and not own.columns.isdisjoint(change.columns) and (texts := own.read(after.of(change))):
            yield _Owner(change, texts)


def _with_others(owners: list[_Owner], after: After, have: Have, database: Database) -> Iterator[Fault]:
    """Yield warnings for values shared with existing siblings."""
    planned = {uuid for uuid, change in after.changes.items() if change.action == "delete"} | {each.change.uuid for each in owners}
    places: dict[Link, list[_Owner]] = {}
    for each in owners:
        places.setdefault(each.link, []).append(each)
    holders = database.read_in_pieces(
        [op.select(link.parent.table.name, [op.by_uuid(have.uuid_of(link.parent))], [link.column]) for link in places])
    beside = {uuid: some for some, rows in zip(places.values(), holders) for row in rows for uuid in members(row[some[0].link.column]) - planned}
    for other in _rows({uuid: some[0].change for uuid, some in beside.items()}, have, database):
        some = beside[other["_uuid"]]
        texts = sure(some[0].change.wanted.ref.table.own).read(other)
        yield from (doubt for each in some for doubt in each.doubts(texts, f"{each.change.table} {other['name']}"))


def _rows(uuids: dict[str, RowChange], have: Have, database: Database) -> list[dict]:
    """Read rows by UUID, with one table scan if there are many. Each value of C(uuids) identifies the table."""
    tables = {change.table: change.wanted.ref.table for change in uuids.values()}
    columns = {name: ["_uuid", "name", *sorted(have.schema[name].columns.keys() & sure(table.own).columns)] for name, table in tables.items()}
    looks = [op.select(change.table, [op.by_uuid(uuid)], columns[change.table]) for uuid, change in sorted(uuids.items())]
    queries = [op.select(name, [], some) for name, some in columns.items()] if is_many(len(looks)) else looks
    return [row for rows in database.read(queries) for row in rows if row["_uuid"] in uuids]
