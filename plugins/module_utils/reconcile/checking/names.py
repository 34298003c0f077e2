# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The names of rows that others may name by a text: which come and go with a plan, and which are in the database."""

from __future__ import annotations

from collections.abc import Iterable

from ...errors import sure
from ...model.mentions import Mentions
from ...model.rows import Ref
from ...model.table import Table
from ...ovsdb import operations as op
from ...ovsdb.database import Database
from ..state.change import Plan, RowChange
from ..state.have import Have
from ..state.size import PASSES, is_many

# A row by its table and its name.
Name = tuple[str, str]


class Names:
    """Which names come and go with a plan, with the change that brings or takes each."""

    def __init__(self, plan: Plan, have: Have, database: Database):
        self.plan = plan
        self.have = have
        self.database = database
        self.schema = have.schema
        self.coming: dict[Name, RowChange] = {}
        self.going: dict[Name, RowChange] = {}
        for change in plan.changes:
            name = change.columns.get("name")
            if name and change.table in have.tables.mentions:
                self._note(change, name.old, name.new)
        self.going = {name: change for name, change in self.going.items() if name not in self.coming}

    def _note(self, change: RowChange, old: str, new: str) -> None:
        if old:
            self.going[change.table, old] = change
        if new and change.action != "delete":
            self.coming[change.table, new] = change

    def table(self, name: str) -> Table:
        return self.have.tables[name]

    def can_name(self, table: str, mentions: Mentions) -> bool:
        """Whether this server knows the columns, and what the other one must hold for the names to count."""
        columns = self.schema[table].columns if table in self.schema.tables else {}
        if not mentions.columns <= columns.keys():
            return False
        known = mentions.only and columns[mentions.only[0]].key.enum
        return not known or sure(mentions.only)[1] in known

    def find(self, names: Iterable[Name]) -> dict[Name, str]:
        """The UUIDs of rows in the database with these names: under those that follow from the names first, an index."""
        names = [each for each in names if each[0] in self.schema.tables]
        own = {each: Ref(self.table(each[0]), (each[1],)).uuid for each in names}
        answers = self.database.read_in_pieces([op.select(table, [op.by_uuid(own[table, name])], ["name"]) for table, name in names])
        found = {each: own[each] for each, rows in zip(names, answers) if rows and rows[0]["name"] == each[1]}
        return {**found, **self._find_by_name([each for each in names if each not in found])}

    def _find_by_name(self, names: list[Name]) -> dict[Name, str]:
        tables: dict[str, list[str]] = {}
        for table, name in names:
            tables.setdefault(table, []).append(name)
        queries = [op.select(table, where, ["_uuid", "name"]) for table, some in tables.items()
                   for where in ([[]] if is_many(len(some)) else [[["name", "==", name]] for name in some])]
        answers = self.database.read_in_pieces(queries, PASSES)
        found = {(query["table"], row["name"]): row["_uuid"] for query, rows in zip(queries, answers) for row in rows}
        return {each: found[each] for each in names if each in found}
