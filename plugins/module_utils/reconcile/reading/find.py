# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Finding the rows that a task speaks of: under the UUIDs that follow from their identities first (an index, 0.1 ms each
in a table of any size), then by their keys, then among what hangs at their parents.

Where a task looks for many keys in a table, one pass over the table takes the place of one for each.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import replace

from ...model.keys import has_key, key_of
from ...model.marks import ID_MARK
from ...model.rows import Link, Ref, Want
from ...model.table import Table
from ...ovsdb import operations as op
from ...ovsdb.schema import Schema
from ..state.have import Existing, Have, members
from ..state.size import BESIDE, FOUND, PASSES, Lookup, Size, guess, is_many, lookup
from .fetch import Rows


class Finder:
    """Finds the rows that are wanted, and what hangs where they are wanted.

    An C(optimistic) finder takes a row that is not found under its own UUID for new where the server guards its name: looking
    for the name is a pass over the table, and if the row is there after all, the server refuses to make it twice. Where
    rows may go, that would not hold. Nor does it look for what hangs at a parent that is not there: the server refuses a UUID twice.
    """

    def __init__(self, rows: Rows, want: Want, have: Have, *, optimistic: bool):
        self.rows = rows
        self.database = rows.database
        self.schema: Schema = rows.schema
        self.want = want
        self.found = dict(have.found)
        self.renamed: dict[Ref, Existing] = {}
        self.siblings: dict[Link, list[Existing]] = {}
        self.have = replace(have, found=self.found, renamed=self.renamed)
        self.optimistic = optimistic
        # What hangs at places, as far as it was read.
        self.hanging: dict[Link, frozenset] = {}
        # Where rows are wanted, and of which table.
        self.links = {row.link: row.ref.table for row in want.rows if row.link}
        self.among = {row.ref: row.among for row in want.rows if row.among and not row.ref.pinned}
        tables = {row.ref.table for row in want.rows}
        guarded = {table for table in tables if self._is_guarded(table)} if optimistic and not want.may_remove else set()
        coming = [row for row in want.rows if row.state == "present"]
        self.guarded = {row.ref: row.link for row in coming if row.ref.table in guarded}
        # What is to be put right, or refused, should it bear another name by now than the one it was made under.
        self.present = {row.ref for row in coming}

    def find(self, refs: list[Ref]) -> Have:
        self.found.update({ref: [] for ref in refs})
        tables = _by_table(ref for ref in refs if ref.scope is None)
        ways = {table: lookup(table, len(some)) for table, some in tables.items()}
        single, few, many = ([table for table in tables if ways[table] is way] for way in Lookup)
        for table in single:
            self._locate_single(table, tables[table])
        self._locate_few([ref for table in few for ref in tables[table]])
        if is_many(len(self.want.rows)):
            self.load([link for link in self.links if self.have.get(link.parent)])
            self._fetch_in_place({ref.uuid for ref in refs})
        for table in sorted(many, key=lambda each: bool(each.parents)):
            self._locate_many(table, tables[table])
        self._by_key(self._let_go_of_renamed([ref for refs in tables.values() for ref in refs]))
        self._locate_among()
        self._by_uuid_for_name(refs)
        self._locate_children([ref for ref in refs if ref.scope is not None])
        return self.have

    def _is_guarded(self, table: Table) -> bool:
        """Whether the server lets no two rows have the same key."""
        return table.name in self.schema.tables and table.key in self.schema[table.name].indexes

    def _locate_single(self, table: Table, refs: list[Ref]) -> None:
        rows = self.database.read([op.select(table.name, [], self.rows.columns(table.name))])[0]
        for ref in refs:
            self.found[ref] += [self.rows.existing(table.name, row) for row in rows]

    def _locate_many(self, table: Table, refs: list[Ref]) -> None:
        links = {ref: self.guarded.get(ref) for ref in refs}
        self._locate_in_place(table, {ref: link for ref, link in links.items() if link})
        others = [ref for ref, link in links.items() if not link]
        if table.ambiguous:
            self._locate_in_one_pass(table, others)
        else:
            self._by_identity(others)
            self._search(table, [ref for ref in others if not (self.found[ref] or ref.pinned or ref in self.guarded or ref in self.among)])

    def _locate_few(self, refs: list[Ref]) -> None:
        """Rows of tables of which few are spoken of."""
        self._by_identity(refs)
        lost = [ref for ref in refs if not ref.pinned and (ref.table.ambiguous or not self.found[ref])]
        self._by_key([ref for ref in lost if ref not in self.guarded and ref not in self.among])

    def _locate_among(self) -> None:
        """Rows that are not under their own UUIDs and would be in a certain set: worth a pass where that has their keys, or is large."""
        lost = [ref for ref in self.among if self.found.get(ref) == [] and self.have.get(self.among[ref].parent)]
        links = {self.among[ref]: ref.table for ref in lost}
        if self.read_if_few(links, len(lost)):
            keys = {(table, key_of(table, each.columns)) for link, table in links.items() for each in self.rows.read(self.hanging[link])}
            lost = [ref for ref in lost if (ref.table, ref.key) in keys]
        for table, refs in _by_table(lost).items():
            self._search(table, refs)

    def _search(self, table: Table, refs: list[Ref]) -> None:
        if is_many(len(refs)):
            self._locate_in_one_pass(table, refs)
        else:
            self._by_key(refs)

    def _by_identity(self, refs: list[Ref]) -> None:
        self.rows.fetch((ref.table.name, ref.uuid) for ref in refs)
        for ref in refs:
            self.found[ref] += self._own(ref)

    def _let_go_of_renamed(self, refs: list[Ref]) -> list[Ref]:
        """A row that was made under this key and has another by now is not the one that is meant. Returns whose rows these were."""
        renamed = [ref for ref in refs if not (ref in self.present or ref.pinned or ref.id or ref.is_uuid) and self._is_renamed(ref)]
        self.renamed.update({ref: each for ref in renamed for each in self.found[ref] if each.uuid == ref.uuid})
        self.found.update({ref: [each for each in self.found[ref] if each.uuid != ref.uuid] for ref in renamed})
        if renamed:
            self.hanging = {link: uuids for link, uuids in self.hanging.items() if link.parent not in self.renamed}
        return renamed

    def _is_renamed(self, ref: Ref) -> bool:
        return any(each.uuid == ref.uuid and not has_key(ref.table, each.columns, ref.key) for each in self.found[ref])

    def _by_key(self, refs: list[Ref]) -> None:
        refs = [ref for ref in refs if self._can_be(ref)]
        queries = [op.select(ref.table.name, self._key_is(ref.table, ref.key), ["_uuid"]) for ref in refs]
        for ref, rows in zip(refs, self.database.read_in_pieces(queries, PASSES)):
            known = {existing.uuid for existing in self.found[ref]}
            self.found[ref] += self.rows.fetch((ref.table.name, row["_uuid"]) for row in rows if row["_uuid"] not in known)

    def _can_be(self, ref: Ref) -> bool:
        """Whether the server can hold such a key; of one that it cannot, the plan says why."""
        columns = self.schema[ref.table.name].columns
        try:
            for (column, name), value in zip(ref.table.key_parts, ref.key):
                if column in columns and not name and value is not None:
                    columns[column].coerce(value)
        except ValueError:
            return False
        return True

    def _locate_in_place(self, table: Table, links: dict[Ref, Link]) -> None:
        """Rows that the server lets nobody make twice are looked for where they are wanted only."""
        places = [link for link in set(links.values()) if self.have.get(link.parent)]
        self.load(places)
        there = [ref for ref, link in links.items() if ref.uuid in self.hanging.get(link, ())] if places else []
        self._fetch_at(dict.fromkeys(places, table), {ref.uuid for ref in there})
        for ref in there:
            self.found[ref] += self._own(ref)

    def _fetch_in_place(self, uuids: set[str]) -> None:
        """Of all tables at once what hangs where it is wanted."""
        self._fetch_at({link: table for link, table in self.links.items() if self.hanging.get(link)}, uuids)

    def _fetch_at(self, places: dict[Link, Table], uuids: Iterable[str]) -> None:
        """Read those of these rows that hang at these places."""
        unread = set(uuids) - self.rows.known.keys()
        rows = [(table.name, uuid) for link, table in places.items() for uuid in self.hanging[link] & unread]
        self.rows.fetch(rows, guess(places, self.hanging, self.rows.sizes) if is_many(len(rows)) else None)

    def _locate_in_one_pass(self, table: Table, refs: list[Ref]) -> None:
        if not refs:
            return
        nameless = all(ref.pinned for ref in refs)
        columns = set() if nameless else {spec.partition(":")[0] for spec in table.key}
        columns &= self.schema[table.name].columns.keys()
        rows = self.database.read([op.select(table.name, [], ["_uuid", *sorted(columns)])])[0]
        if not rows:
            return
        known = {row["_uuid"] for row in rows}
        wanted = set() if nameless else {ref.key for ref in refs if not ref.pinned}
        by_key: dict[tuple, list[str]] = {}
        for row in rows if wanted else ():
            key = key_of(table, row)
            if key in wanted:
                by_key.setdefault(key, []).append(row["_uuid"])
        places: dict[Ref, list[str]] = {}
        for ref in refs:
            own = [ref.uuid] if ref.uuid in known else []
            named = by_key.get(ref.key, []) if not ref.pinned and (table.ambiguous or not own) else []
            places[ref] = list(dict.fromkeys(own + named))
        size = Size(len(rows), len(rows))
        self.rows.fetch(((table.name, uuid) for uuids in places.values() for uuid in uuids), {table.name: size})
        for ref, uuids in places.items():
            self.found[ref] += [self.rows.known[uuid] for uuid in uuids if uuid in self.rows.known]

    def _key_is(self, table: Table, key: tuple) -> list:
        where = []
        for spec, value in zip(table.key, key):
            column, _colon, name = spec.partition(":")
            if column not in self.schema[table.name].columns:
                continue
            schema = self.schema[table.name][column]
            if name:
                where.append([column, "includes", ["map", [[name, value or ""]]]])
            else:
                where.append([column, "==", schema.wire(schema.default if value is None else value)])
        return where

    def _by_uuid_for_name(self, refs: list[Ref]) -> None:
        """A UUID may stand for a name, for rows that have none."""
        lost = [ref for ref in refs if ref.is_uuid and not ref.pinned and not self.found[ref]]
        for existing in self.rows.fetch((ref.table.name, ref.key[0]) for ref in lost):
            for ref in lost:
                if ref.key[0] == existing.uuid and ref.table.name == existing.table:
                    self.found[ref].append(existing)

    def _locate_children(self, refs: list[Ref]) -> None:
        """Rows whose keys say who they are at one parent only. Somebody may have hung them elsewhere, and removed that parent too."""
        placed = [ref for ref in refs if ref.scope and self.have.get(ref.scope)]
        refs = placed if self.optimistic else [ref for ref in refs if not (self.have.is_ambiguous(ref.scope) or ref.scope in self.renamed)]
        self._by_identity(refs)
        self._let_go_of_renamed(refs)
        links = {row.ref: row.link for row in self.want.rows if row.link and row.ref.scope} if placed else {}
        missing = [ref for ref in placed if not (self.found[ref] or ref.pinned) and ref in links]
        edited = [ref for ref in placed if ref.id and ref in links and self._is_renamed(ref)]
        keys = self._keys_at({links[ref]: ref.table for ref in missing + edited})
        for ref in missing:
            self.found[ref] += _named(ref, keys[links[ref]])

    def _own(self, ref: Ref) -> list[Existing]:
        """A row by its identity, if it was read."""
        known = self.rows.known.get(ref.uuid)
        return [known] if known else []

    def _keys_at(self, links: dict[Link, Table]) -> dict[Link, dict[tuple, list[Existing]]]:
        """All that hangs at these places, by its keys."""
        self.load(links)
        self._fetch_at(links, frozenset().union(*(self.hanging[link] for link in links)))
        keys: dict[Link, dict[tuple, list[Existing]]] = {link: {} for link in links}
        for link, table in links.items():
            self.siblings[link] = self.rows.read(self.hanging[link])
            for existing in self.siblings[link]:
                keys[link].setdefault(key_of(table, existing.columns), []).append(existing)
                if table.edited and (own := existing.columns["external_ids"].get(ID_MARK)):
                    keys[link].setdefault((ID_MARK, own), []).append(existing)
        return keys

    def read_if_few(self, links: dict[Link, Table], searches: int = 1) -> bool:
        """Read all that is at these places, of these tables, for so many searches, unless passes cost less. Returns whether it was read."""
        self.load(links)
        unread = [(table.name, uuid) for link, table in links.items() for uuid in self.open_at(link) if uuid not in self.rows.known]
        if len(unread) > BESIDE + FOUND * searches:
            return False
        if len(unread) > BESIDE:
            self.rows.fetch(unread)
        else:
            self.rows.ask(unread)
        return True

    def open_at(self, link: Link) -> list[str]:
        """What hangs at a place and is not known to be as it is wanted."""
        unchanged = self.have.unchanged
        return [uuid for uuid in self.hanging[link] if uuid not in unchanged]

    def beside(self, want: Want, have: Have) -> Have:
        """With the whole of what hangs beside rows that must differ from it, or were looked for by their keys."""
        self.have = have
        links = {row.link: row.ref.table for row in want.rows if row.link and row.ref.table.conflicts}
        self.load(links)
        self.rows.fetch((table.name, uuid) for link, table in links.items() for uuid in self.hanging[link])
        conflicts = {link: self.rows.read(sorted(self.hanging[link])) for link in links}
        return replace(have, beside={**self.siblings, **conflicts})

    def load(self, links: Iterable[Link]) -> None:
        """Find out what hangs at these places."""
        missing = [link for link in links if link not in self.hanging and self.have.get(link.parent)]
        queries = [op.select(link.parent.table.name, [op.by_uuid(self.have.uuid_of(link.parent))], [link.column])
                   for link in missing]
        for link, rows in zip(missing, self.database.read_in_pieces(queries)):
            self.hanging[link] = members(rows[0][link.column]) if rows else frozenset()
        for link in links:
            self.hanging.setdefault(link, frozenset())

    def hang_in_place(self, rows: list[tuple[Link, str]]) -> set[str]:
        """Of UUIDs, each with the place at which its row is wanted, those that hang there."""
        if is_many(len(rows)):
            self.load({link for link, _uuid in rows})
        asked = [(link, uuid) for link, uuid in rows if link not in self.hanging and self.have.get(link.parent)]
        queries = [self.who_holds(link.parent.table.name, link.column, uuid, [op.by_uuid(self.have.uuid_of(link.parent))])
                   for link, uuid in asked]
        there = {uuid for (_link, uuid), found in zip(asked, self.database.read_in_pieces(queries)) if found}
        return there | {uuid for link, uuid in rows if uuid in self.hanging.get(link, ())}

    def who_holds(self, table: str, column: str, uuid: str, where: list, columns: Iterable[str] = ("_uuid",)) -> dict:
        return op.select(table, [*where, [column, "includes", ["set", [["uuid", uuid]]]]], list(columns))


def _named(ref: Ref, keys: dict[tuple, list[Existing]]) -> list[Existing]:
    """A row among those at its place: by its id; else by its key, where it has no id yet."""
    hits = keys.get(ref.who, [])
    return hits if hits or not ref.id else [hit for hit in keys.get(ref.key, ()) if ID_MARK not in hit.columns["external_ids"]]


def _by_table(refs: Iterable[Ref]) -> dict[Table, list[Ref]]:
    result: dict[Table, list[Ref]] = {}
    for ref in refs:
        result.setdefault(ref.table, []).append(ref)
    return result
