# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The parts of a plan: row changes and transaction preconditions."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, field
from typing import Any

from ...errors import Fault, sure
from ...model.edits import Members
from ...model.rows import Guard, Ref, Row
from ...slotted import SLOTS

# A parent column that holds child rows: table, parent UUID and column name.
Place = tuple[str, str, str]
# The UUIDs of the children added to a parent column, and of those removed from it.
Moves = tuple[list[str], list[str]]


@dataclass(**SLOTS)
class ColumnChange:
    """A column's old and new value. If C(members) is set, the column is mutated instead of overwritten."""

    old: Any
    new: Any
    members: Members | None = None


@dataclass(**SLOTS)
class RowChange:
    """The creation, update or deletion of one row. The server makes an C(implied) change itself, such as deleting a child row."""

    action: str
    table: str
    uuid: str
    # The row's Ref, or its label.
    who: Ref | str
    columns: dict[str, ColumnChange] = field(default_factory=dict)
    # The parent column that the row is added to or removed from.
    holder: Place | None = None
    implied: bool = False
    row: Row | None = None

    @property
    def wanted(self) -> Row:
        """Return the desired row behind this change. Every creation has one."""
        return sure(self.row)

    @property
    def label(self) -> str:
        """Return the row's name for messages."""
        return str(self.who)

    @property
    def matters(self) -> bool:
        """Return whether anything other than external_ids changes."""
        return self.action == "create" or bool(self.columns.keys() - {"external_ids"})


@dataclass(frozen=True)
class Hole:
    """Dangling references (C(refs)) to table C(target). C(held) is the full value of their column."""

    table: str
    uuid: str
    column: str
    refs: frozenset
    target: str
    label: str
    held: frozenset


@dataclass
class Plan:
    """The changes that bring the database to the desired state, and their preconditions."""

    changes: list[RowChange] = field(default_factory=list)
    guards: list[Guard] = field(default_factory=list)
    # Valid but probably unintended input. Reported as warnings, or as errors in strict mode.
    doubts: list[Fault] = field(default_factory=list)
    # Missing rows that check mode assumes earlier tasks would create. None outside check mode.
    foreseen: list[Fault] | None = None
    # The labels of the assumed rows, by UUID.
    labels: dict[str, str] = field(default_factory=dict)
    # Assumed rows that are only partly known, and therefore cannot be validated.
    partial: set[str] = field(default_factory=set)
    # Dangling references that must be cleared before creating the rows that they would point to.
    holes: list[Hole] = field(default_factory=list)

    def __bool__(self) -> bool:
        return bool(self.changes)

    def lack(self, fault: Fault) -> None:
        """Record a warning about a reference to a missing row."""
        (self.doubts if self.foreseen is None else self.foreseen).append(fault)

    def moves(self) -> dict[Place, Moves]:
        """Return the added and removed children of each parent column."""
        found: dict[Place, Moves] = defaultdict(lambda: ([], []))
        for change in self.changes:
            if change.holder:
                found[change.holder][change.action == "delete"].append(change.uuid)
        return found

    def hung(self) -> dict[str, dict[str, list[str]]]:
        """Return the initial children of each created row, by column. Some rows cannot be inserted without children."""
        found: dict[str, dict[str, list[str]]] = {change.uuid: {} for change in self.changes if change.action == "create"}
        for (_table, uuid, column), (coming, _going) in self.moves().items():
            if uuid in found:
                found[uuid][column] = coming
        return found

    def to_check(self) -> list[tuple[str, str]]:
        """Return the table and UUID of each updated row whose table has validation rules."""
        changed = [each for each in self.changes if each.action == "update" and each.matters]
        return [(each.table, each.uuid) for each in changed if each.wanted.ref.table.has_rules]
