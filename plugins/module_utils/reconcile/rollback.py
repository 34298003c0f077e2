# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compute the topology that rolls back a plan. No I/O."""

from __future__ import annotations

from ..model.entry_schema import entry_schema
from ..model.keys import canonical
from ..model.marks import OWNER_MARK
from ..model.table import Option, Table
from .state.change import ColumnChange, Plan, RowChange
from .state.have import Have

# The key of Want.dangling in rollback data.
DANGLING = "dangling_references"


def rollback_topology(plan: Plan, have: Have, implicit: list[RowChange]) -> dict[str, list[dict]]:
    """Return the rollback topology for C(plan) and the server's implicit changes (C(implicit)).

    Created rows are deleted by UUID, updated rows list only the changed values, and deleted rows are recreated under their parents.
    """
    return _Rollback(plan, have, implicit).topology()


class _Rollback:
    def __init__(self, plan: Plan, have: Have, implicit: list[RowChange]):
        self.changes = plan.changes
        self.implicit = implicit
        self.have = have
        self.gone = {change.uuid: change for change in plan.changes if change.action == "delete"}
        self.made = {change.uuid for change in plan.changes if change.action == "create" and not self._table(change).is_only_row}
        self.described = {change.uuid: change for change in implicit if change.action == "delete"}
        # Children of deleted rows, which are restored together with their parents.
        self.children = {uuid for holder in self.gone for uuids in have.held.get(holder, {}).values() for uuid in uuids}
        self.result: dict[str, list[dict]] = {}
        # The rollback entries of existing rows, by UUID.
        self.entries: dict[str, dict] = {}

    def topology(self) -> dict[str, list[dict]]:
        for change in (*self.implicit, *self.changes):
            if change.uuid in self.described:
                continue  # the row is recreated from the configuration that described it
            if change.action == "delete":
                self._remake(change)
            elif change.uuid in self.made:
                self._remove(change)
            else:
                self._change(change)
        return dict(sorted(self.result.items()))

    def _table(self, change: RowChange) -> Table:
        return self.have.tables[change.table]

    def _entry(self, table: str, uuid: str) -> dict:
        """Return the rollback entry of an existing row, adding it if necessary."""
        if uuid not in self.entries:
            self.entries[uuid] = {"uuid": uuid}
            self.result.setdefault(table, []).append(self.entries[uuid])
        return self.entries[uuid]

    def _remove(self, change: RowChange) -> None:
        """Delete a created row, unless it disappears with its parent or its last reference."""
        lives_by_itself = self.have.schema[change.table].is_root
        if lives_by_itself or change.holder and change.holder[1] not in self.made:
            self._entry(change.table, change.uuid)["state"] = "absent"

    def _change(self, change: RowChange) -> None:
        values = self._values(change)
        if values:
            self._entry(change.table, change.uuid).update(values)

    def _remake(self, change: RowChange) -> None:
        """Recreate a deleted row, unless it is recreated as part of its parent."""
        table = self._table(change)
        if self.have.schema[change.table].is_root:
            self.result.setdefault(table.plural, []).append(self._whole(change))
        elif change.holder and change.uuid not in self.children:
            holder, uuid, column = change.holder
            entry = self._entry(holder, uuid)
            if table.key:
                entry.setdefault(column, []).append(self._whole(change))
            else:
                entry[column] = self._whole(change)

    def _whole(self, change: RowChange) -> dict:
        """Return the entry that recreates a deleted row and its children."""
        table, schema = self._table(change), self.have.schema[change.table]
        # Include the options that are required to create the row, even if their value is 0.
        zeros = {option.name: 0 for option in table.options if option.needed and schema.defaults.get(option.target) == 0}
        entry = {"uuid": change.uuid, **zeros, **self._values(change)}
        if "external_ids" in schema.columns:
            # A row that had no owner is restored without one.
            entry["external_ids"] = {OWNER_MARK: None, **entry.get("external_ids", {})}
        for column, uuids in self.have.held.get(change.uuid, {}).items():
            children = [self._whole(self.gone[uuid]) for uuid in sorted(uuids) if uuid in self.gone]
            if children:
                entry[column] = children if entry_schema(table).children[column][0].key else children[0]
        return entry

    def _values(self, change: RowChange) -> dict:
        """Return the options that restore a row's previous values."""
        table = self._table(change)
        values = {
            option.name: self._value(table, option, each)
            for option in table.options
            if (each := change.columns.get(option.target)) and _is_meant(change, option)
        }
        for column, source in table.copied_from.items():
            if source in change.columns:
                self._follow(values, change, column, was_filled=change.columns[source].old is not None)
        return {name: value for name, value in values.items() if value != {}}

    def _value(self, table: Table, option: Option, each: ColumnChange) -> object:
        """Return an option's previous value. For maps and appendable lists, return only the changed items."""
        old, new = each.old, each.new
        if option.inline:
            return self._whole(self.described[old]) if old in self.described else ""
        if isinstance(old, dict):
            old, new = (canonical(table, option.target, items) for items in (old, new))
            return {key: old.get(key) for key in sorted({**old, **new}) if old.get(key) != new.get(key)}
        if isinstance(old, frozenset):
            moves = {**dict.fromkeys(old - new, "present"), **dict.fromkeys(new - old, "absent")}
            return dict(sorted(moves.items())) if option.appends else sorted(old)
        return "" if old is None else old

    def _follow(self, values: dict, change: RowChange, column: str, *, was_filled: bool) -> None:
        """Handle a column that OVN copies from another: let OVN fill it again, or restore its previous value."""
        if was_filled:
            values.pop(column, None)
        elif change.action == "update":
            held = self.have.full_rows[change.uuid][column]
            values[column] = "" if held is None else held


def _is_meant(change: RowChange, option: Option) -> bool:
    """Return false for the cleanup of a dangling reference, which is not rolled back."""
    return (
        change.action != "update" or change.implied or not option.refers or change.row is not None and option.target in change.row.columns
    )
