# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What OVN does not see although it is there: rows that hang at one which is switched off."""

from __future__ import annotations

from ...errors import sure
from ...model.rows import Guard
from ...model.table import Parent, Table
from ...ovsdb import operations as op
from ..state.change import RowChange
from ..state.have import members
from .names import Name, Names


class Sight:
    """Looks after the names that are vital."""

    def __init__(self, names: Names):
        self.names = names
        self.database = names.database
        self.changes = {change.uuid: change for change in names.plan.changes}
        self.tables = names.have.tables

    def is_hidden(self, name: Name, uuid: str | None) -> bool:
        """Whether OVN passes over a row, once the plan is written: C(uuid) is the one it has in the database, if it is there."""
        return any(self._is_off(holder, parent) for parent in self._parents(name[0]) for holder in self._holders(name, uuid, parent))

    def guards(self, name: Name, uuid: str) -> list[Guard]:
        """What must hold when the plan is written, so that a row in the database is still there and seen."""
        guards = [Guard(name[0], (op.by_uuid(uuid), ["name", "==", name[1]]), frozenset([uuid]))]
        for parent in self._parents(name[0]):
            column, value = sure(self.names.table(parent.table).unseen)
            off = {holder["_uuid"] for holder in self._holders(name, uuid, parent) if holder[column] == value}
            guards.append(Guard(parent.table, (_holds(parent, uuid), [column, "==", value]), frozenset(off)))
        return guards

    def _parents(self, table: str) -> list[Parent]:
        return [parent for parent in self.names.table(table).parents if self.names.table(parent.table).unseen]

    def _holders(self, name: Name, uuid: str | None, parent: Parent) -> list[dict]:
        """The row that one hangs at, or will, as it is in the database."""
        column, coming = sure(self.names.table(parent.table).unseen)[0], self.names.coming.get(name)
        if uuid is None and sure(coming).action == "create":
            at = sure(self.names.coming[name].holder)[1]
            rows = self.database.read([op.select(parent.table, [op.by_uuid(at)], ["_uuid", column])])[0]
            return rows or [{"_uuid": at, column: None}]
        return self.database.read([op.select(parent.table, [_holds(parent, uuid or sure(coming).uuid)], ["_uuid", column])])[0]

    def _is_off(self, holder: dict, parent: Parent) -> bool:
        """Whether a row will be switched off."""
        column, value = sure(self.names.table(parent.table).unseen)
        change = self.changes.get(holder["_uuid"])
        planned = change.columns.get(column) if change else None
        return (planned.new if planned else holder[column]) == value

    def vanishing(self) -> dict[Name, RowChange]:
        """The rows that a plan takes out of sight, by what it switches off."""
        return {(child.name, row["name"]): change for change in self.names.plan.changes if self._switches_off(change)
                for child, parent in self._children(change.wanted.ref.table) for row in self._hanging(change, child, parent)}

    @staticmethod
    def _switches_off(change: RowChange) -> bool:
        unseen = change.row.ref.table.unseen if change.row and change.action == "update" else None
        return unseen is not None and unseen[0] in change.columns and change.columns[unseen[0]].new == unseen[1]

    def _children(self, table: Table) -> list[tuple[Table, Parent]]:
        return [(child, parent) for child in self.tables.values() for parent in child.parents if parent.table == table.name
                and any(mentions.vital for _by, mentions in self.tables.mentions.get(child.name, ()))]

    def _hanging(self, change: RowChange, child: Table, parent: Parent) -> list[dict]:
        rows = self.database.read([op.select(change.table, [op.by_uuid(change.uuid)], [parent.column])])[0]
        uuids = [uuid for row in rows for uuid in sorted(members(row[parent.column]))]
        return [row for found in self.database.read([op.select(child.name, [op.by_uuid(uuid)], ["name"]) for uuid in uuids]) for row in found]


def _holds(parent: Parent, uuid: str) -> list:
    return [parent.column, "includes", ["uuid", uuid]]
