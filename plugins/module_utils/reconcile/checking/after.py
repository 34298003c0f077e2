# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Predict the contents of rows after a plan is committed."""

from __future__ import annotations

from ..state.change import Moves, Plan, RowChange
from ..state.have import Have, members


class After:
    """The rows after a plan, including parents that only gain or lose children."""

    def __init__(self, plan: Plan, have: Have):
        self.have = have
        self.changes = {change.uuid: change for change in plan.changes}
        self.children = _children(plan)
        # The rows that have validation rules or warnings, and enough known columns to evaluate them.
        self.judged = [change for change in plan.changes
                       if change.row and change.matters and change.row.ref.table.has_rules and change.uuid not in plan.partial]

    def of(self, change: RowChange) -> dict:
        """Return all columns of a created row, or of an updated row that is in C(Have.full_rows)."""
        return self.apply(change.uuid, self.have.full_rows[change.uuid] if change.action == "update" else self.have.schema[change.table].defaults)

    def apply(self, uuid: str, before: dict) -> dict:
        """Return the columns in C(before) with the plan's changes applied."""
        after, change = dict(before), self.changes.get(uuid)
        for name, each in change.columns.items() if change else ():
            after[name] = each.new
        for column, (coming, going) in self.children[uuid].items() if uuid in self.children else ():
            if column in after:
                after[column] = members(after[column]).union(coming).difference(going)
        return after


def _children(plan: Plan) -> dict[str, dict[str, Moves]]:
    """Return the added and removed children, by parent UUID and column."""
    result: dict[str, dict[str, Moves]] = {}
    for (_table, holder, column), moves in plan.moves().items():
        result.setdefault(holder, {})[column] = moves
    return result
