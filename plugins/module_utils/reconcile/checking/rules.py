# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Apply each table's validation rules to the rows that a plan creates or updates."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from operator import attrgetter

from ...errors import Fault, InvalidInput, sure
from ...model.rows import Want
from ...model.settings import Keys
from ...model.table import Table
from ..state.change import Plan
from .after import After
from .doubles import doubles


def check_rules(after: After, faults: list[Fault]) -> None:
    """Raise InvalidInput if there are earlier errors (C(faults)) or a planned row violates a rule."""
    wrong = list(dict.fromkeys([*faults, *_said(after, attrgetter("rules"), Keys.faults)]))
    if wrong:
        raise InvalidInput(wrong)


def doubts(want: Want, plan: Plan, after: After) -> list[Fault]:
    """Return all warnings: those already in the plan, duplicate values, and those that the tables define."""
    # Compiled rows and rollbacks are not the user's input.
    of_input = () if want.closed else (*doubles(plan, after), *_input_doubts(after))
    return list(dict.fromkeys([*plan.doubts, *of_input, *_said(after, attrgetter("doubts"), Keys.doubts)]))


def _input_doubts(after: After) -> Iterator[Fault]:
    for change in after.judged:
        row = change.wanted
        for rule in row.ref.table.input_doubts:
            if found := rule(after.of(change), row.link.parent.table.name if row.link else ""):
                yield row.fault(*found)


def _said(after: After, rules: Callable[[Table], Iterable[Callable]], keys: Callable[[Keys, dict, dict], Iterable[str]]) -> Iterator[Fault]:
    """Yield the results of C(rules) for each planned row, and of C(keys) for each changed map with known keys."""
    for change in after.judged:
        row, table = after.of(change), change.wanted.ref.table
        for rule in rules(table):
            try:
                wrong = rule(row)
            except KeyError as exc:
                if exc.args[0] in row or exc.args[0] not in table.by_column:
                    raise
                wrong = "", f"this server's {table} table has no column {exc.args[0]}. The collection needs OVN 22.03 or newer."
            if wrong:
                yield change.wanted.fault(*wrong)
        for name, option in table.keyed.items():
            if name in change.columns:
                for message in keys(sure(option.keys).of(row), change.columns[name].new, change.columns[name].old):
                    yield change.wanted.fault(option.name, message)
