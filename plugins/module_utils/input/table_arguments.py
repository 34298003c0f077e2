# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Derive the argument specification of a table's module from the table's declaration."""

from __future__ import annotations

from ..arguments import APPEND, ID, NORTHBOUND, REPLACE, STATE, WAIT, option_argument
from ..model.entry_schema import children_of
from ..model.northbound import TABLES
from ..model.table import Option, Table


def table_arguments(table: Table) -> dict:
    """Return the argument spec of a table's module."""
    maps = any(option.type == "dict" and not option.refers for option in table.options)
    appends = any(option.appends for option in table.options)
    spec = own_arguments(table)
    spec.update({column: _contained(table, column) for column in table.contains})
    spec.update({parent.option: _parent_argument(table) for parent in table.parents if parent.option})
    state = {} if table.is_only_row else STATE
    own = ID if table.edited else {}
    return {**spec, **own, **state, **(REPLACE if maps else {}), **(APPEND if appends else {}), **NORTHBOUND, **WAIT}


def own_arguments(table: Table) -> dict:
    """Return the argument spec of the options that set a row's columns."""
    name = {"name": {"type": "str", "required": True}} if table.is_named_by_mark else {}
    return {**name, **{option.name: _argument(option) for option in table.options}}


def _contained(table: Table, column: str) -> dict:
    child = children_of(table)[column][0]
    return {"type": "list", "elements": "dict", "options": own_arguments(child)}


def parent_rules(table: Table) -> dict:
    """Return the AnsibleModule constraints on the options that select a row's parent."""
    names = [parent.option for parent in table.parents if parent.option]
    if not names:
        return {}
    if len(names) > 1:
        return {"required_one_of": [names], "mutually_exclusive": [names]}
    return {} if table.key_within_parent else {"required_if": [("state", "present", names)]}


def _parent_argument(table: Table) -> dict:
    sure = table.key_within_parent and len(table.parents) == 1
    return {"type": "str", "required": True} if sure else {"type": "str"}


def _argument(option: Option) -> dict:
    spec = option_argument(option)
    return {**spec, "options": _suboptions(option)} if option.refers and "dict" in (option.type, option.elements) else spec


def _suboptions(option: Option) -> dict:
    """Return the suboptions that identify or define a referenced row. None is required, since an empty dictionary unsets the option."""
    table = TABLES[option.refers]
    spec = own_arguments(table) if option.inline else {name: _argument(table.by_column[name]) for name in table.key}
    return {name: {key: value for key, value in each.items() if key != "required"} for name, each in spec.items()}
