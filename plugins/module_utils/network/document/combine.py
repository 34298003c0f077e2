# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Several entries' wishes for one row as one wish: a port group is the network's, its members are the NICs'."""

from __future__ import annotations

from collections.abc import Iterable

from ...errors import Fault, InvalidInput
from ...model.edits import Members, Merge
from ...model.rows import Ref, Row
from ..base.words import Words


def combine(rows: Iterable[Row]) -> list[Row]:
    """Each row once, in the order in which they first come. A row that one entry wants gone goes."""
    wishes: dict[Ref, list[Row]] = {}
    for row in rows:
        wishes.setdefault(row.ref, []).append(row)
    return list(map(_all, wishes.values()))


def _all(rows: list[Row]) -> Row:
    """By halves: a group may get thousands of members one by one, and each step copies all that it unites."""
    if len(rows) == 1:
        return rows[0]
    if len(rows) > 2 and _are_members(rows[1:]):
        return _both(rows[0], _united(rows[1:]))
    middle = len(rows) // 2
    return _both(_all(rows[:middle]), _all(rows[middle:]))


def _are_members(rows: list[Row]) -> bool:
    """Whether all say nothing but who is in one and the same set, as the NICs of a network do."""
    column = next(iter(rows[0].columns), "")
    return all(len(row.columns) == 1 and isinstance(row.columns.get(column), Members) and row.state == "present"
               and not (row.link or row.path) for row in rows)


def _united(rows: list[Row]) -> Row:
    (column,) = rows[0].columns
    add = frozenset().union(*[row.columns[column].add for row in rows])
    return Row(rows[0].ref, {column: Members(add, frozenset().union(*[row.columns[column].remove for row in rows]) - add)})


def _both(one: Row, two: Row) -> Row:
    if "absent" in (one.state, two.state):
        return one if one.state == "absent" else two
    columns = dict(one.columns)
    for name, value in two.columns.items():
        columns[name] = _values(one.ref, name, columns[name], value) if name in columns else value
    return Row(one.ref, columns, one.link or two.link, one.state, one.path or two.path)


def _values(ref: Ref, column: str, one, two):
    if isinstance(one, Members) and isinstance(two, Members):
        add = one.add | two.add
        return Members(add, (one.remove | two.remove) - add)
    if isinstance(one, Merge) and isinstance(two, Merge):
        both = one.items.keys() & two.items.keys()
        return Merge({**one.items, **two.items, **{key: _texts(one.items[key], two.items[key]) for key in both}})
    if isinstance(one, Members):
        one, two = two, one
    if isinstance(two, Members):
        return two.apply(frozenset(one))
    if one != two:
        raise InvalidInput([Fault("", (
            f"two resources require different values for {column} of {ref}: {one!r} and {two!r}. Change or remove one of the resources."
        ))])
    return one


def _texts(one, two):
    """Two wishes for the text of one key; a text that is a list may be several entries' together."""
    if isinstance(one, Words) and isinstance(two, Words):
        return one.united(two)
    if isinstance(one, Words):
        one, two = two, one
    return two.apply(one) if isinstance(two, Words) else two
