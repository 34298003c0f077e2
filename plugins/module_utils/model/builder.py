# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""From what a user writes to wanted rows: the options of a module, or a topology with rows nested in rows. Pure."""

from __future__ import annotations

import difflib

from ..errors import Fault, InvalidInput, path_to
from .coerce import is_nothing, items_of, key_value, kind, reference, values_of
from .edits import Members, Merge, Replace
from .entry_schema import EntrySchema, entry_schema, is_named, preserved
from .marks import ID_MARK
from .northbound import TABLES
from .rows import EXISTING, UNSET, UUID, Link, Ref, Row, Want
from .spelling import canonical_choice
from .table import Option, Table

ROOTS = {table.plural: table for table in TABLES.values() if table.plural}
STATES = ("present", "absent")


def topology_want(topology: dict, state: str) -> Want:
    """What a whole topology wants; C(state) is the module's. Raises InvalidInput with every fault of its form."""
    builder = WantBuilder(exact=state in ("replaced", "overridden"), absent=state == "absent", open_ended=True)
    builder.topology(topology)
    return builder.finished()


def entry_want(table: Table, params: dict) -> Want:
    """What the module of one table wants; C(params) are its options."""
    builder = WantBuilder(replace=bool(params.get("replace")), append=bool(params.get("append")))
    link = _named_place(table, params)
    if link and not link.parent.table.key:
        builder.want.rows.append(Row(link.parent))
    builder.entry(table, params, "", link, params.get("state", "present"))
    return builder.finished()


def _named_place(table: Table, params: dict) -> Link | None:
    """Where a module's options say that its row hangs."""
    for each in table.parents:
        if each.option is None:
            return Link(Ref(TABLES[each.table]), each.column)
        if params.get(each.option):
            return Link(Ref(TABLES[each.table], (params[each.option],)), each.column)
    return None


class WantBuilder:
    """Collects the rows that entries want.

    C(replace): maps hold exactly the keys that are named. C(append): lists that can be added to are. C(exact): each
    entry is the whole of its row, with all that hangs there. C(open_ended): entries may hold others, and unknown keys
    are faults; otherwise an argument specification has seen to that.
    """

    def __init__(self, *, replace: bool = False, append: bool = False, exact: bool = False, absent: bool = False, open_ended: bool = False):
        self.want = Want()
        self.faults: list[Fault] = []
        self.replace = replace or exact
        self.append = append
        self.exact = exact
        self.absent = absent
        self.open_ended = open_ended
        self._described: dict[Ref, Row] = {}
        self._named: dict[tuple[Table, object], Ref] = {}

    def finished(self) -> Want:
        if self.faults:
            raise InvalidInput(self.faults)
        return self.want

    def topology(self, topology: dict) -> None:
        for plural, entries in topology.items():
            path = f"topology.{plural}"
            if plural not in ROOTS and plural not in TABLES:
                self._fault(path, _unknown(plural, ROOTS))
            elif entries is not None and plural in TABLES:
                self._existing(TABLES[plural], entries, path)
            elif entries is not None:
                self._entries(ROOTS[plural], entries, path, None, single=not ROOTS[plural].key)

    def _existing(self, table: Table, entries, path: str) -> None:
        """Rows that are there, wherever they hang, each by its UUID."""
        self.want.may_have_gone = True
        for index, entry in enumerate(entries if isinstance(entries, (list, tuple)) else ()):
            if isinstance(entry, dict) and entry.get("uuid") is None:
                self._fault(f"{path}[{index}].uuid", f"is required to identify the {table} row.")
        self._entries(table, entries, path, None, state=EXISTING)

    def entry(self, table: Table, entry: dict, path: str, link: Link | None, state: str = "present") -> Ref | None:
        """Add the row that an entry describes, hanging at C(link), and those nested in it."""
        form = entry_schema(table)
        if self.open_ended and isinstance(entry, dict):
            entry = _with_canonical_choices(form, entry)
        if self.open_ended and not self._is_well_formed(table, form, entry, path):
            return None
        state = "absent" if self.absent else entry.get("state") or state
        ref = self._ref(table, form, entry, path, link.parent if link else None)
        if ref is None:
            return None
        if state != "absent" or not table.is_only_row:
            row = Row(ref, {}, link, state, path)
            self.want.rows.append(row)
            row.columns = self._columns(table, form, entry, path, ref) if state != "absent" else {}
        if self.exact or not form.children.keys().isdisjoint(entry):
            self._children(table, form, entry, path, ref, state)
        return ref

    def _entries(self, table: Table, entries, path: str, link: Link | None, *, single: bool = False, state: str = "present") -> None:
        if single:
            self.entry(table, entries, path, link, state)
        elif not isinstance(entries, (list, tuple)):
            self._fault(path, f"the value must be a list of entries, not {kind(entries)}.")
        else:
            for index, entry in enumerate(entries):
                self.entry(table, entry, f"{path}[{index}]", link, state)

    def _children(self, table: Table, form: EntrySchema, entry: dict, path: str, ref: Ref, state: str) -> None:
        state = "absent" if state == "absent" else "present"
        columns = form.children if self.open_ended else table.contains
        for column in columns:
            entries = entry.get(column)
            if entries is None and not self.exact:
                continue
            child, link = form.children[column][0], Link(ref, column)
            if entries is not None:
                self._entries(child, entries, path_to(path, column), link, single=not child.key, state=state)
            if state == "present" and (self.exact or not self.open_ended):
                self.want.exact.append((link, child))

    def _is_well_formed(self, table: Table, form: EntrySchema, entry, path: str) -> bool:
        if not isinstance(entry, dict):
            self._fault(path, f"the value must be a dictionary with the options of one {table} row, not {kind(entry)}.")
            return False
        for key in () if form.known.issuperset(entry) else entry:
            if key not in form.known:
                self._fault(f"{path}.{key}", _unknown(key, form.known))
        state = entry.get("state")
        if state is not None and state not in STATES:
            self._fault(f"{path}.state", f"{state!r} is not a valid state. Use present or absent.")
        return True

    def _ref(self, table: Table, form: EntrySchema, entry: dict, path: str, parent: Ref | None) -> Ref | None:
        key = tuple([self._key_value(option, name, entry, path) for name, option in form.key])
        pinned = entry.get("uuid") if self.open_ended else None
        if pinned is not None and not UUID.fullmatch(str(pinned)):
            self._fault(f"{path}.uuid", f"{pinned!r} is not a UUID.")
            return None
        if pinned is None and None in key and not all(map(entry.get, form.required)) and not self._has_key(table, form, entry, path):
            return None
        if table.key_within_parent or pinned:
            own = self._id(entry, path) if "id" in entry and table.edited and not pinned else None
            return Ref(table, key, parent if table.key_within_parent else None, pinned, own)
        return self._one_ref(table, key)

    def _id(self, entry: dict, path: str) -> str | None:
        """What the user calls a row of a table that has no names."""
        value = entry.get("id")
        if isinstance(value, (list, tuple, dict)):
            self._fault(path_to(path, "id"), f"this option must be a single value, not {kind(value)}.")
            return None
        return None if value is None else str(value) or None

    def _one_ref(self, table: Table, key: tuple) -> Ref:
        """The same Ref for an entry and for all that name it: two that are one are compared at once."""
        known = self._named.get((table, key))
        if known is None:
            known = self._named[table, key] = Ref(table, key)
        return known

    def _has_key(self, table: Table, form: EntrySchema, entry: dict, path: str) -> bool:
        missing = [name for name in form.required
                   if (value := entry.get(name)) is None or value == "" and not form.may_be_empty(name)]
        for name in missing:
            self._fault(path_to(path, name), f"is required to identify the {table} row.")
        return not missing

    def _key_value(self, option: Option | None, name: str, entry: dict, path: str):
        value = entry.get(name)
        if value is None or value == "":
            return None
        if option is None:
            return str(value)
        if value.__class__ is option.plain and not option.check:
            return value or None
        if not isinstance(value, str) and isinstance(value, (list, tuple, dict)):
            self._fault(path_to(path, name), f"this option must be a single value, not {kind(value)}.")
            return None
        return key_value(option, value)

    def _columns(self, table: Table, form: EntrySchema, entry: dict, path: str, ref: Ref) -> dict:
        columns, settable = {}, form.options if ref.pinned else form.settable
        for name, value in entry.items():
            option = settable.get(name)
            if option is None or value is None:
                continue
            try:
                columns[option.target] = value if value.__class__ is option.plain else self._wanted(option, value, path)
            except ValueError as exc:
                self._fault(path_to(path, name), str(exc))
        if self.exact:
            self._add_unset(table, columns)
        for column, source in table.copied_from.items():
            self._follow(columns, column, source, path)
        if ref.pinned and table.is_named_by_mark and entry.get("name"):
            columns["external_ids"] = _with(columns.get("external_ids"), table.key[0].partition(":")[2], str(entry["name"]))
        if "id" in entry and table.edited and (own := ref.id or self._id(entry, path)):
            columns["external_ids"] = _with(columns.get("external_ids"), ID_MARK, own)
        return columns

    def _add_unset(self, table: Table, columns: dict) -> None:
        for option in table.options:
            if option.target not in columns and option.target not in table.key and not option.needed:
                columns[option.target] = Replace({}, preserved(option)) if option.type == "dict" and not option.refers else UNSET

    def _follow(self, columns: dict, column: str, source: str, path: str) -> None:
        """Handle a column that OVN fills from another. A value for it alone also sets the source, or OVN 26.03.2 and later clear it."""
        if column in columns and columns.get(source) in (None, UNSET, ""):
            columns[source] = columns[column]
        wanted = columns.get(source)
        if wanted is None:
            return
        given = columns.get(column, UNSET)
        if wanted in (UNSET, ""):
            columns.setdefault(column, UNSET)
        elif given is UNSET:
            columns.pop(column, None)
        elif str(given) != str(wanted):
            self._fault(path_to(path, column), (
                f"{given} differs from {source} ({wanted}). OVN overwrites this option with the value of {source}. Set only one of the two options."
            ))

    def _wanted(self, option: Option, value, path: str):
        if option.inline:
            return self._described_row(option, value, path_to(path, option.name))
        if option.appends and value and isinstance(value, dict):
            return self._members(option, value)
        if option.refers:
            return self._references(TABLES[option.refers], option, value)
        if option.type == "dict":
            items = items_of(value, option)
            return Replace(items, preserved(option)) if self.replace else Merge(items)
        if option.type == "list":
            members = values_of(value)
            return Members(add=frozenset(members)) if option.appends and self.append else members
        if isinstance(value, (list, tuple, dict)):
            raise ValueError(f"this option must be a single value, not {kind(value)}.")
        return value

    def _members(self, option: Option, members: dict) -> Members:
        """Members of a list that come and go, while the others stay."""
        for member, state in members.items():
            if state not in STATES:
                raise ValueError(f"{member!r}: {state!r} is not a valid state. Use present or absent.")
        self.want.may_have_gone = True
        coming = [member for member, state in members.items() if state == "present"]
        going = frozenset(members) - frozenset(coming)
        if not option.refers:
            return Members(frozenset(coming), going)
        table = TABLES[option.refers]
        # What goes need not be there any more.
        return Members(frozenset(self._reference(table, each) for each in coming),
                       frozenset(each if UUID.fullmatch(str(each)) else self._reference(table, each) for each in going))

    def _described_row(self, option: Option, value, path: str) -> Ref | None:
        """The one row that an option describes: it lives by the reference. Several may describe the same one alike."""
        if is_nothing(value):
            return None
        other = WantBuilder(replace=self.replace, exact=self.exact, open_ended=True)
        ref = other.entry(TABLES[option.refers], value, path, None)
        self.faults += other.faults
        for row in other.want.rows:
            known = self._described.setdefault(row.ref, row)
            if known is row:
                self.want.rows.append(row)
            elif known.columns != row.columns:
                self._fault(path, (
                    f"{row.ref} is also defined at {known.path}, with different values. "
                    "Make both definitions identical, or give them different keys."
                ))
        return ref

    def _references(self, table: Table, option: Option, value):
        if option.type != "list":
            return None if is_nothing(value) else self._reference(table, value)
        refs = [self._reference(table, each) for each in values_of(value, maps=True)]
        return Members(add=frozenset(refs)) if option.appends and self.append else refs

    def _reference(self, table: Table, value) -> Ref:
        return self._one_ref(table, (value,)) if isinstance(value, str) and is_named(table) else reference(table, value)

    def _fault(self, path: str, message: str) -> None:
        self.faults.append(Fault(path, message))


def _with_canonical_choices(form: EntrySchema, entry: dict) -> dict:
    """Return a topology entry in which values such as TCP or Absent have their documented spelling."""
    for name, choices in (("state", STATES), *form.choices.items()):
        if name in entry and isinstance(entry[name], str) and entry[name] not in choices:
            entry = {**entry, name: canonical_choice(entry[name], choices)}
    return entry


def _with(edit, key: str, value: str):
    if isinstance(edit, Replace):
        return Replace({**edit.items, key: value}, edit.spared)
    return Merge({**(edit.items if edit else {}), key: value})


def _unknown(key, known) -> str:
    near = difflib.get_close_matches(str(key), known, 1)
    hint = f"Did you mean {near[0]}?" if near else f"Supported options: {', '.join(sorted(known))}."
    return f"unknown option. {hint}"
