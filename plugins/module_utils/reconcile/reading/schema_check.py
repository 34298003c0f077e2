# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect a schema that is corrupt or does not belong to OVN or Open vSwitch."""

from __future__ import annotations

from ...errors import Refused
from ...model.table import Option, Table, Tables
from ...ovsdb.answers import MALFORMED
from ...ovsdb.schema import Schema

# The schema versions of the oldest known release. Newer schemas contain all of its tables and columns.
OLDEST = {"OVN_Northbound": (7, 0, 0), "OVN_Southbound": (20, 27, 0), "Open_vSwitch": (8, 3, 1)}
ATOMS = {"str": "string", "path": "string", "int": "integer", "bool": "boolean"}


def require_valid_schema(schema: Schema, tables: Tables) -> None:
    """Raise Refused unless every option has a column of the expected type.

    The raw schema is inspected, because parsing all its tables would take longer than most tasks.
    """
    whole = _version(schema) >= OLDEST.get(schema.name, ())
    for name, table in tables.items():
        if name in schema.tables:
            wrong = _first_wrong(schema, table, whole)
            if wrong:
                raise Refused(
                    f"{schema.name}: the server's schema defines the column {wrong} of the table {name} differently from every OVN release. "
                    "Check that the connection points to an OVN database."
                )


def _version(schema: Schema) -> tuple[int, ...]:
    try:
        return tuple(map(int, schema.version.split(".")))
    except MALFORMED:
        return ()


def _first_wrong(schema: Schema, table: Table, whole: bool) -> str | None:
    columns = schema.tables[table.name].spec["columns"]
    for option in table.options:
        is_there = option.target in columns
        if not is_there and whole and not option.since or is_there and not _fits(schema, option, columns[option.target]):
            return option.target
    return None


def _fits(schema: Schema, option: Option, column: dict) -> bool:
    """Return whether a column's shape (map, set or scalar) and element type match the option."""
    try:
        form = column["type"] if isinstance(column["type"], dict) else {"key": column["type"]}
        key = form["key"] if isinstance(form["key"], dict) else {"type": form["key"]}
        if option.type == "dict" and not option.refers:
            return "value" in form and key["type"] == "string"
        is_set = form.get("max", 1) != 1
        if "value" in form or is_set != (option.type == "list"):
            return False
        if option.refers:
            by_themselves = not is_set or key.get("refType") == "weak" or schema.tables[option.refers].is_root
            return key["refTable"] == option.refers and by_themselves
        return "refTable" not in key and key["type"] == ATOMS[(option.elements or "") if is_set else option.type]
    except MALFORMED:
        return False
