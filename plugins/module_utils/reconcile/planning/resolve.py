# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""From values as a task gives them to values as the server's columns hold them; every fault is noted, none is dropped."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import Any

from ...errors import Fault
from ...model.edits import Edit, Merge, Replace
from ...model.rows import UNSET, Ref, Row, Want
from ...model.table import Table
from ...ovsdb.schema import Column
from ..state.have import Existing, Have

# The types of most values.
_PLAIN = {str, int, list, Ref}


class Cache(dict):
    """What C(make) makes of a key, once."""

    def __init__(self, make: Callable):
        super().__init__()
        self.make = make

    def __missing__(self, key):
        value = self[key] = self.make(key)
        return value


class Resolver:
    """Checks and converts the columns of wanted rows against the schema of the server in use."""

    def __init__(self, want: Want, have: Have, faults: list[Fault], *, foresee: bool):
        self.have = have
        self.faults = faults
        # With C(foresee), what is said of rows that are not there and taken for made by earlier tasks.
        self.foreseen: list[Fault] | None = [] if foresee else None
        self.labels: dict[str, str] = {}
        self._converters = Cache(lambda table: Cache(partial(self._converter, table)))
        # What uuid() says, once it is known what goes.
        self.uuids: dict[Ref, str | None] = Cache(self.uuid)
        # The tables of the rows that are there and referred to, by UUID.
        self.relied: dict[str, str] = {}
        self.coming = {row.ref: row.ref for row in want.rows if row.state == "present"}
        self.absent = {row.ref for row in want.rows if row.state == "absent"}
        self.going = {hit.uuid for row in want.rows if row.state == "absent" for hit in have.found.get(row.ref, ())}
        # Rows that come with a UUID of their own may be spoken of by that, or by their key.
        self.pinned = {ref.pinned: ref for ref in self.coming if ref.pinned}
        self.by_key: dict[Ref, list[Ref]] = {}
        for ref in self.pinned.values():
            self.by_key.setdefault(Ref(ref.table, ref.key, ref.scope), []).append(ref)

    def close(self) -> None:
        del self._converters, self.uuids

    def uuid(self, ref: Ref) -> str | None:
        """The UUID of a row that is there and stays, or that this plan makes."""
        hits = self.have.found.get(ref, ())
        if len(hits) == 1:
            return hits[0].uuid if hits[0].uuid not in self.going else None
        if not hits and (coming := self.coming.get(ref)):
            return coming.uuid
        return self._uuid_of_pinned(ref) or self._foreseen_uuid(ref)

    def _uuid_of_pinned(self, ref: Ref) -> str | None:
        if self.have.found.get(ref):
            return None
        named = self.by_key.get(ref, ())
        if len(named) == 1:
            return named[0].pinned
        uuid = ref.key[0] if ref.is_uuid else ref.pinned
        return uuid if uuid in self.pinned else None

    def _foreseen_uuid(self, ref: Ref) -> str | None:
        """The UUID that a row will have which an earlier task makes when this is no check run."""
        is_named = ref.table.name in self.have.schema.tables and not (ref.pinned or ref.is_uuid)
        if self.foreseen is None or self.have.found.get(ref) or ref in self.absent or not is_named:
            return None
        self.foresee(ref)
        return ref.uuid

    def foresee(self, ref: Ref) -> None:
        """Take a row for made by an earlier task."""
        if self.foreseen is not None and ref.uuid not in self.labels:
            self.labels[ref.uuid] = str(ref)
            self.foreseen.append(Fault("", (
                f"{ref} does not exist yet. Check mode assumes that an earlier task creates it; otherwise the real run will fail."
            )))

    def columns(self, row: Row, existing: Existing | None) -> dict:
        """The row's columns with every value in the server's types, Refs as UUIDs."""
        held = existing.columns if existing else {}
        converters = self._converters[row.ref.table]
        result = {}
        for name, value in row.columns.items():
            if name in held and _is_plainly(value, held[name]):
                continue
            convert = converters[name]
            if convert is None:
                if not (value is UNSET or isinstance(value, Replace) and not value.items):
                    self._lacks(row, name)
                continue
            try:
                result[name] = convert(value)
            except ValueError as exc:
                self._note(row, existing, name, str(exc))
        return result

    def _note(self, row: Row, existing: Existing | None, name: str, message: str) -> None:
        """A value is wrong, if it is one to write at all."""
        if not _is_so(self.have.schema[row.ref.table.name][name], row.columns[name], existing):
            option = row.ref.table.option(name)
            self.faults.append(row.fault(option.name if option else name, message))

    def with_key(self, row: Row, columns: dict) -> dict:
        """The columns together with those that say who the row is; a wrong one is noted and left."""
        result = dict(columns)
        if row.ref.pinned:
            return result
        schema, converters = self.have.schema[row.ref.table.name], self._converters[row.ref.table]
        for (name, mark), value in zip(row.ref.table.key_parts, row.ref.key):
            if mark:
                result[name] = merged({mark: value}, result.get(name))
            elif name in schema.columns:
                result[name] = schema.defaults[name] if value is None else value
                try:
                    result[name] = converters[name](result[name])
                except ValueError as exc:
                    self.faults.append(row.fault(name, str(exc)))
            elif value is not None:
                self._lacks(row, name)
        return result

    def _lacks(self, row: Row, name: str) -> None:
        """Note that the server in use has no such column."""
        option, schema = row.ref.table.option(name), self.have.schema
        since = f"This option needs OVN {option.since} or newer. " if option and option.since else ""
        self.faults.append(row.fault(name, (
            f"this server has no column {name} in {row.ref.table.name} ({schema.name} schema {schema.version}). {since}Omit the option."
        )))

    def _converter(self, table: Table, name: str) -> Callable | None:
        """What turns a wish for a column into a value of the server's types, or into an edit with such values."""
        column, option = self.have.schema[table.name].columns.get(name), table.option(name)
        fits = column is not None and (option is None or (option.type == "dict" and not option.refers) == column.is_map)
        return _converter(column, self._atom(table, column)) if column and fits else None

    def _atom(self, table: Table, column: Column) -> Callable:
        """What converts one value: of a scalar, or a member of a set."""
        option, coerce = table.option(column.name), column.key.coerce
        if column.key.ref_table:
            return self._reference
        if option and option.check and column.key.type == "string":
            check = option.check
            return lambda value: check(value if column.key.is_free and value.__class__ is str else coerce(value))
        return coerce

    def _reference(self, value) -> str | None:
        if not isinstance(value, Ref):
            return value
        uuid = self.uuids[value]
        if not uuid:
            raise ValueError(self.unknown(value))
        if self.have.found.get(value):
            self.relied[uuid] = value.table.name
        return uuid

    def unknown(self, ref: Ref) -> str:
        """Why a name does not say which row is meant."""
        hits = self.have.found.get(ref, [])
        if len(hits) == 1:
            return f"{ref} is deleted by the same task. Keep it, or remove the reference."
        if not hits:
            return f"there is no {ref}. Create it first, or correct the name."
        uuids = ", ".join(sorted(hit.uuid for hit in hits))
        return (
            f"{ref} is ambiguous, because {len(hits)} rows have that name: {uuids}. "
            "Delete or rename all but one, or use the UUID instead of the name."
        )


def merged(items: dict, edit: Any) -> Edit:
    """Some keys of a map beside what a task wants of it anyway."""
    if isinstance(edit, Replace):
        return Replace({**items, **edit.items}, edit.spared)
    return Merge({**items, **(edit.items if isinstance(edit, Merge) else edit or {})})


def _converter(column: Column, atom: Callable) -> Callable:
    if column.is_map:
        return _editing(column, column.coerce, lambda key, item: column.coerce_item(key, item)[1])
    if column.is_set:
        return _editing(column, partial(_set, column, atom), lambda _key, item: atom(item))
    return _editing(column, atom, lambda _key, item: atom(item))


def _editing(column: Column, plain: Callable, item: Callable) -> Callable:
    """A converter of wishes, from those of a value given as such and of one inside of an edit."""
    optional = column.is_optional

    def convert(value):
        if value and value.__class__ in _PLAIN:
            return plain(value)
        if isinstance(value, Edit):
            return value.map_values(item)
        if value is UNSET:
            return column.default
        return None if optional and (value is None or value == "") else plain(value)

    return convert


def _set(column: Column, atom: Callable, value) -> frozenset:
    members = frozenset(map(atom, value if isinstance(value, (list, tuple, set, frozenset)) else (value,)))
    column.check_size(members)
    return members


def _is_plainly(value, old) -> bool:
    """Whether a value is, as it was given, what the row holds already: most are, and need no check."""
    if isinstance(value, str):
        return value == old
    if value is None or isinstance(value, bool):
        return value is old
    if isinstance(value, list):
        return isinstance(old, frozenset) and frozenset(value) == old
    if isinstance(value, Merge):
        return all(old.get(key) == item for key, item in value.items.items())
    return False


def _is_so(column: Column, value, existing: Existing | None) -> bool:
    """Whether the row holds a value already, for one that no check would let in: it is nothing to write."""
    if existing is None or column.name not in existing.columns:
        return False
    old = existing.columns[column.name]
    try:
        if isinstance(value, (Merge, Replace)):
            return value.map_values(lambda _key, item: (column.value or column.key).coerce(item)).apply(old) == old
        return column.coerce(value) == old
    except (ValueError, TypeError, AttributeError):
        return False
