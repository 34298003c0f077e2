# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the rows that a task may delete, their parents, and the rows that depend on them."""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property

from ...errors import Conflict
from ...model.keys import key_of
from ...model.marks import OWNER_MARK
from ...model.rows import Scope, Want
from ...model.table import Table
from ...ovsdb import operations as op
from ...ovsdb.schema import Schema
from ..state.change import Place
from ..state.have import Existing, Have, members
from ..state.size import PASSES, is_many
from .descendants import Descendants
from .fetch import Rows
from .find import Finder
from .scoped import scoped


class Leftovers:
    """Reads the rows in a task's scopes and exact child lists, and the dependents of the unwanted ones."""

    def __init__(self, rows: Rows, finder: Finder, want: Want, have: Have):
        self.rows = rows
        self.finder = finder
        self.database = rows.database
        self.schema: Schema = rows.schema
        self.want = want
        self.have = have
        self.scoped: list[tuple[Table, Existing]] = []
        self.pools: dict[Scope, frozenset] = {}
        self.holders: dict[str, tuple[Existing, str]] = {}

    def find(self) -> Have:
        self._scopes()
        self._refuse_torn()
        self._holders()
        self._spare()
        self._refuse_torn_places()
        have = replace(self.have, scoped=list({each.uuid: each for _table, each in self.scoped}.values()), pools=self.pools, holders=self.holders)
        doomed = [each for _table, each in self._doomed()]
        return Descendants(self.rows, optimistic=self.finder.optimistic).find(doomed, have) if doomed else have

    def _scopes(self) -> None:
        self.scoped += scoped(self.finder, self.want.scopes)
        self.pools = {scope: frozenset(each.uuid for table, each in self.scoped if table is scope.table and _bears(each, scope))
                      for scope in self.want.scopes if scope.is_owners and self.schema.column(scope.table.name, "external_ids")}
        exact = {link: table for link, table in self.want.exact if self.schema.column(link.parent.table.name, link.column)}
        self.finder.load(exact)
        self.rows.fetch((table.name, uuid) for link, table in exact.items() for uuid in self.finder.hanging[link])
        for link, table in exact.items():
            self.scoped += [(table, each) for each in self.rows.read(self.finder.hanging[link])]
        self.scoped = [(table, each) for table, each in self.scoped if not (each.uuid in self.have.unchanged or self._is_spared(each))]

    def _is_spared(self, existing: Existing | None) -> bool:
        return existing is not None and not self.want.spared.marks.isdisjoint(existing.columns.get("external_ids", ()))

    def _spare(self) -> None:
        """Exclude rows that are protected from deletion by their parent."""
        if self.want.spared.tables:
            self.scoped = [(table, each) for table, each in self.scoped if table not in self.want.spared.tables
                           or not self._is_spared(self.holders.get(each.uuid, (None, ""))[0])]

    def _unwanted(self) -> list[tuple[Table, Existing]]:
        """Return the rows in the task's scopes that the task does not list."""
        return [(table, each) for table, each in self.scoped if each.uuid not in self._wanted]

    def _doomed(self) -> list[tuple[Table, Existing]]:
        named = [(row.ref.table, hit) for row in self.want.rows if row.state == "absent" for hit in self.have.found.get(row.ref, ())]
        return named + self._unwanted()

    @cached_property
    def _wanted(self) -> set[str]:
        return self.have.wanted(self.want)

    def _refuse_torn(self) -> None:
        """Raise Conflict if a desired row was created between two reads; it must not be deleted as unwanted."""
        if not self.scoped:
            return
        missing = [row.ref for row in self.want.rows if row.state == "present" and not self.have.found.get(row.ref)
                   and not self.have.is_ambiguous(row.ref.scope)]
        uuids = {ref.uuid for ref in missing}
        keys = {(ref.table, ref.key) for ref in missing if ref.scope is None and ref.table.key and not ref.pinned}
        for table, existing in self.scoped if missing else ():
            if existing.uuid in uuids or (table, key_of(table, existing.columns)) in keys:
                raise Conflict(f"{table} {existing.uuid} was created concurrently")

    def _holders(self) -> None:
        """Find the parents of misplaced rows, and of rows that are deleted without a given parent."""
        there = [(row, hit.uuid) for row in self.want.rows if row.ref.table.parents and (hit := self.have.get(row.ref))]
        in_place = self.finder.hang_in_place([(row.link, uuid) for row, uuid in there if row.link])
        lost = [(row.ref.table, uuid) for row, uuid in there if uuid not in in_place]
        lost += [(table, each.uuid) for table, each in self._unwanted() if table.parents]
        near = self._holders_at_hand({uuid for _table, uuid in lost}) if lost and self.finder.optimistic and self.want.closed else {}
        lost = [(table, uuid) for table, uuid in lost if uuid not in near]
        # Sort, so that the parent chosen for a row with two parents does not depend on the read strategy.
        found = sorted([*near.items(), *(self._holders_in_one_pass(lost) if is_many(len(lost)) else self._holders_of_each(lost))])
        holders = {each.uuid: each for each in self.rows.fetch({place[:2] for _uuid, place in found})}
        self.holders = {uuid: (holders[at], column) for uuid, (_table, at, column) in found if at in holders}

    def _holders_at_hand(self, lost: set[str]) -> dict[str, Place]:
        """Look for the parents of a few deleted rows among the rows that the task lists, to avoid a table scan.

        If a row has a second parent, the server rejects the deletion, unless that parent is deleted too. That case is excluded, as are
        rows without an owner, whose parent decides whether they are deleted.
        """
        doomed = list({each.uuid: (table, each) for table, each in self._doomed()}.values())
        tables = {parent.table for table, _each in doomed for parent in table.parents}
        named = [each for some in self.have.found.values() for each in some if each.table in tables]
        if is_many(len(doomed) * len(named)) or any(table.name in tables for table, _each in doomed):
            return {}
        owned = {each.uuid: table for table, each in doomed if each.uuid in lost and OWNER_MARK in each.columns.get("external_ids", ())}
        places = sorted((uuid, (at.table, at.uuid, parent.column))
                        for uuid, table in owned.items() for parent in table.parents for at in named if at.table == parent.table)
        queries = [self.finder.who_holds(table, column, uuid, [op.by_uuid(at)]) for uuid, (table, at, column) in places]
        return dict(place for place, rows in zip(places, self.database.read_in_pieces(queries)) if rows)

    def _holders_of_each(self, lost: list[tuple[Table, str]]) -> list[tuple[str, Place]]:
        places = [(uuid, parent) for table, uuid in lost for parent in table.parents]
        queries = [self.finder.who_holds(parent.table, parent.column, uuid, [], self.rows.columns(parent.table)) for uuid, parent in places]
        return [(uuid, (parent.table, self.rows.existing(parent.table, row).uuid, parent.column))
                for (uuid, parent), rows in zip(places, self.database.read_in_pieces(queries, PASSES)) for row in rows]

    def _holders_in_one_pass(self, lost: list[tuple[Table, str]]) -> list[tuple[str, Place]]:
        wanted = {uuid for _table, uuid in lost}
        places = list({(parent.table, parent.column) for table, _uuid in lost for parent in table.parents})
        replies = self.database.read_each([[op.select(table, [], ["_uuid", column])] for table, column in places])
        return [(uuid, (table, row["_uuid"], column)) for (table, column), (rows,) in zip(places, replies)
                for row in rows for uuid in members(row[column]) & wanted]

    def _refuse_torn_places(self) -> None:
        """Raise Conflict if a row was attached to its desired parent between two reads."""
        for row in self.want.rows if self.holders else ():
            hit = self.have.get(row.ref) if row.link else None
            holder, column = self.holders.get(hit.uuid, (None, None)) if hit else (None, None)
            if holder is None or column != row.place.column or holder.table != row.place.parent.table.name:
                continue
            parent = row.place.parent
            if holder.uuid == self.have.uuid_of(parent) and not (self.have.is_ambiguous(parent) or parent in self.have.renamed):
                raise Conflict(f"{row.ref} was created concurrently")


def _bears(existing: Existing, scope: Scope) -> bool:
    return set(scope.marks) <= existing.columns.get("external_ids", {}).items()
