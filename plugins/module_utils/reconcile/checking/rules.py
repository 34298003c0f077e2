# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether the rows that a plan makes or changes make sense as they will be: the rules and the doubts of their tables."""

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
    """Raises InvalidInput with what is wrong already, and every rule that a row will break."""
    wrong = list(dict.fromkeys([*faults, *_said(after, attrgetter("rules"), Keys.faults)]))
    if wrong:
        raise InvalidInput(wrong)


def doubts(want: Want, plan: Plan, after: After) -> list[Fault]:
    """What may not be meant: what was noted in the plan before, what its rows share, and every doubt of their tables."""
    shared = () if want.closed else doubles(plan, after)
    return list(dict.fromkeys([*plan.doubts, *shared, *_said(after, attrgetter("doubts"), Keys.doubts)]))


def _said(after: After, rules: Callable[[Table], Iterable[Callable]], keys: Callable[[Keys, dict, dict], Iterable[str]]) -> Iterator[Fault]:
    """What C(rules) of tables say of the rows that are judged, and C(keys) of maps that come or change of which OVN reads certain keys."""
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
