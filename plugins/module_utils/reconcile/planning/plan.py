# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The difference between what is wanted and what is there: pure, and at once the diff, the answer to "changed?" and
the list of what to write."""

from __future__ import annotations

from contextlib import closing

from ...errors import Fault, InvalidInput, sure
from ...model.edits import Edit, Members
from ...model.keys import canonical, has_key, key_of
from ...model.marks import ID_MARK, OWNER_MARK
from ...model.rows import UNSET, Guard, Link, Row, Want
from ...model.table import Table
from ...ovsdb.schema import TableSchema
from ..state.change import ColumnChange, Place, Plan, RowChange
from ..state.have import Existing, Have
from ..state.owner import Owner
from .cross_checks import CrossChecks
from .proof import is_proven, proofs
from .removal import Removal, once
from .resolve import Cache, Resolver, merged

# A guard is a pass over the table: beyond this many, the UUIDs that follow from the names guard against rivals alone.
MOST_NAME_GUARDS = 100


def make_plan(want: Want, have: Have, *, owner: str, adopt: bool = False, foresee: bool = False) -> Plan:
    """Raises InvalidInput with every fault of the input at once. With C(foresee), rows that are named and not there are no fault."""
    with closing(_Planner(want, have, Owner(owner, adopt, want.co_owners), foresee=foresee)) as planner:
        return planner.plan()


def _alike(table: Table, column: str, new, old) -> bool:
    """Whether two values mean the same: written otherwise, or empty and unset."""
    return (new is None and old == "") or canonical(table, column, new) == canonical(table, column, old)


def _applied(table: Table, column: str, value, old):
    """What a column will hold, in its canonical form as far as it changes.

    Of a map whose keys may be written in several ways, an edit begins with the one that tasks write.
    """
    if isinstance(value, str):
        return value
    option = table.by_column.get(column)
    if isinstance(value, Edit):
        if isinstance(value, Members) and option and option.check:
            value = _spelt_as_there(table, column, value, old)
        value = value.apply(canonical(table, column, old) if option and option.entry else old)
    return option.keys.tidy(value, old) if option and option.keys and value != old else value


def _spelt_as_there(table: Table, column: str, edit: Members, old: frozenset) -> Members:
    """The same edit of a set that may hold members in other spellings than a task's own."""
    if edit.add <= old and edit.remove.isdisjoint(old):
        return edit
    spelt = {each: canonical(table, column, each) for each in old}
    there = set(spelt.values())
    return Members(edit.add - there | edit.add & old, edit.remove | {each for each, form in spelt.items() if form in edit.remove})


class _Planner:
    def __init__(self, want: Want, have: Have, owner: Owner, *, foresee: bool):
        self.want = want
        self.have = have
        self.owner = owner
        self.faults: list[Fault] = []
        self.resolver = Resolver(want, have, self.faults, foresee=foresee)
        self.removal = Removal(want, have, owner, self.faults)
        self.cross_checks = CrossChecks(want, have, self.faults)
        self.places: dict[Link, tuple[Place, Existing | None]] = Cache(self._place)
        self.resolved: dict[str, dict] = {}
        self.is_proven = is_proven(want)
        self.partial: set[str] = set()

    def plan(self) -> Plan:
        self.cross_checks.before()
        leftovers = self.removal.leftovers()
        self.resolver.going.update(change.uuid for change in leftovers)
        named = [change for row in self.want.rows for change in self._row(row)]
        changes = once(named + leftovers)
        self.cross_checks.check(changes)
        if self.faults:
            raise InvalidInput(list(dict.fromkeys(self.faults)))
        return Plan(changes, self._guards(changes), foreseen=self.resolver.foreseen, partial=self.partial, labels=self.resolver.labels)

    def close(self) -> None:
        """Caches refer back to those who have them: all that was read would stay until Python searches for cycles, which takes long."""
        del self.places
        self.resolver.close()

    def _guards(self, changes: list[RowChange]) -> list[Guard]:
        if not changes:
            return list(self.want.guards)
        return [*self.want.guards, *self._name_guards(changes), *proofs(self.want, self.have, self.resolved, self.resolver.relied)]

    def _row(self, row: Row) -> list[RowChange]:
        if row.ref.table.name not in self.have.schema.tables:
            since = f" It needs OVN {row.ref.table.since} or newer." if row.ref.table.since else ""
            self._fault(row, "", f"this server has no table {row.ref.table.name} ({self._server()}).{since} Remove the row from the task.")
            return []
        hits = self.have.found.get(row.ref, [])
        if len(hits) > 1:
            self._fault(row, "name", self.resolver.unknown(row.ref))
            return []
        existing = hits[0] if hits else None
        if row.state == "absent":
            return self.removal.of(existing, row) if existing and not self._is_elsewhere(row, existing) else []
        columns = self.resolver.columns(row, existing)
        if existing and self.is_proven:
            self.resolved[existing.uuid] = dict(columns)
        if not self._has_parent(row):
            return []
        changes = self._update(row, existing, columns) if existing else self._create(row, columns)
        if row.ref.table.conflicts:
            new = {name: each.new for change in changes for name, each in change.columns.items()}
            before = existing.columns if existing else {}
            self.cross_checks.after.append((row, {**before, **new}, any(change.matters for change in changes)))
        return changes

    def _has_parent(self, row: Row) -> bool:
        if row.link is None:
            return True
        parent = row.link.parent
        if self.resolver.uuids[parent]:
            return True
        option = next(each.option for each in row.ref.table.parents if each.table == parent.table.name)
        self._fault(row, option or "", self.resolver.unknown(parent))
        return False

    def _place(self, link: Link) -> tuple[Place, Existing | None]:
        """Where rows come to hang, and the row that holds them if it is there."""
        return (link.parent.table.name, self.resolver.uuids[link.parent] or "", link.column), self.have.get(link.parent)

    def _create(self, row: Row, columns: dict) -> list[RowChange]:
        place, holder = self.places[row.link] if row.link else (None, None)
        refusal = holder and self.owner.refusal(row, None, holder, "make")
        if refusal:
            self.faults.append(refusal)
            return []
        schema = self.have.schema[row.ref.table.name]
        columns = self.resolver.with_key(row, columns)
        if row.ref.table.derived and row.link:
            columns = {**self._derived(row, schema), **columns}
        if "external_ids" in schema.columns:
            mark, notes = {OWNER_MARK: self.owner.name}, columns.get("external_ids")
            columns["external_ids"] = merged(mark, notes) if notes else mark
        changes = {}
        for name, value in columns.items():
            old = schema.defaults[name]
            new = _applied(row.ref.table, name, value, old) if isinstance(value, (Edit, dict)) else value
            if new != old:
                changes[name] = ColumnChange(old, new)
        self._check_complete(row, schema, changes)
        return [RowChange("create", schema.name, row.ref.uuid, row.ref, changes, place, row=row)]

    def _derived(self, row: Row, schema: TableSchema) -> dict:
        parent, holder = row.place.parent, self.have.holder_of(row)
        derived = sure(row.ref.table.derived)(key_of(parent.table, holder.columns) if holder else parent.key, row.ref.key)
        return {name: schema[name].coerce(value) for name, value in derived.items()}

    def _check_complete(self, row: Row, schema: TableSchema, changes: dict) -> None:
        """A new row has what the server, or its use, demands: in its columns, or as rows that come with it."""
        if changes.keys() >= schema.demanded and changes.keys() >= row.ref.table.needed:
            return
        lacking = (schema.demanded | row.ref.table.needed) - changes.keys()
        unset = {name for name in schema.demanded if row.columns.get(name) is UNSET}
        missing = [name for name in sorted(lacking) if (name not in row.columns or name in unset) and Link(row.ref, name) not in self.cross_checks.hung]
        if missing and self.resolver.foreseen is not None and not unset:
            self.resolver.foresee(row.ref)
            self.partial.add(row.ref.uuid)
            return
        for name in missing:
            option = row.ref.table.option(name)
            self._fault(row, option.name if option else name, f"is required to create a new {schema.name}.")

    def _update(self, row: Row, existing: Existing, columns: dict) -> list[RowChange]:
        if not self._in_place(row, existing):
            return []
        wanted = columns if has_key(row.ref.table, existing.columns, row.ref.key) else self.resolver.with_key(row, columns)
        if self.owner.adopt and "external_ids" in existing.columns:
            wanted["external_ids"] = merged({OWNER_MARK: self.owner.name}, wanted.get("external_ids"))
        changes, spared = {}, self._spared_sources(row, existing, wanted)
        for name, value in wanted.items():
            if name in spared:
                continue
            old = existing.columns[name]
            new = _applied(row.ref.table, name, value, old)
            if new != old and not _alike(row.ref.table, name, new, old):
                column = self.have.schema[existing.table][name]
                if column.is_set and len(new) < column.least:
                    self._fault(row, name, f"must contain at least {column.least} item.")
                if not column.mutable:
                    self._fault(row, name, (
                        f"cannot be changed once the row exists (the current value is {old!r}). Delete the row first, or keep the value."
                    ))
                changes[name] = ColumnChange(old, new, value if isinstance(value, Members) else None)
        if not changes:
            return []
        refusal = self.owner.refusal(row, existing, self.have.holder_of(row), "change")
        if refusal:
            self.faults.append(refusal)
            return []
        return [RowChange("update", existing.table, existing.uuid, existing.called(row.ref), changes, row=row)]

    def _spared_sources(self, row: Row, existing: Existing, wanted: dict) -> list[str]:
        """Return the columns that only repeat an unchanged value of another's row, so that applying its export changes nothing."""
        copies = row.ref.table.copied_from
        if not copies or (not self.owner.adopt and existing.columns["external_ids"].get(OWNER_MARK) == self.owner.name):
            return []
        unchanged = [column for column in copies if column in wanted and wanted[column] == existing.columns[column]]
        return [copies[column] for column in unchanged if existing.columns.get(copies[column]) is None]

    def _in_place(self, row: Row, existing: Existing) -> bool:
        """The row hangs where it is wanted, and it still has the name it was made with."""
        renamed = row.ref.table.key == ("name",) and existing.columns.get("name") != row.ref.key[0]
        if renamed and not (row.ref.pinned or row.ref.is_uuid):
            present = existing.columns.get("name")
            self._fault(row, "name", (
                f"{row.ref} (UUID {existing.uuid}) was renamed to {present!r} in the database. "
                f"Rename it back, or delete it by its current name (name: {present}, state: absent)."
            ))
            return False
        own = existing.columns["external_ids"].get(ID_MARK) if row.ref.table.edited and not (row.ref.id or row.ref.pinned) else None
        if own and not has_key(row.ref.table, existing.columns, row.ref.key):
            self._fault(row, "id", (
                f"the new row conflicts with a row that was created as {row.ref}, has the id {own!r} and has since been edited. "
                "Set a different id for the new row."
            ))
            return False
        if self._is_elsewhere(row, existing):
            parent = self.have.holders[existing.uuid][0]
            self._fault(row, "name", (
                f"{row.ref} already exists in {parent.table} {parent.columns.get('name', parent.uuid)}. "
                f"Delete the existing row before creating it in {row.place.parent}."
            ))
            return False
        return True

    def _is_elsewhere(self, row: Row, existing: Existing) -> bool:
        return row.link is not None and existing.uuid in self.have.holders

    def _name_guards(self, changes: list[RowChange]) -> list[Guard]:
        """Names that no index of the server guards must still be free when the rows are made."""
        fresh = [change.row.ref for change in changes if change.row and change.row.ref.table.ambiguous and change.action == "create"]
        names = [Guard(ref.table.name, (("name", "==", ref.key[0]),)) for ref in fresh if ref.scope is None and not ref.pinned]
        return names if len(names) <= MOST_NAME_GUARDS else []

    def _server(self) -> str:
        return f"{self.have.schema.name} schema {self.have.schema.version}"

    def _fault(self, row: Row, option: str, message: str) -> None:
        self.faults.append(row.fault(option, message))
