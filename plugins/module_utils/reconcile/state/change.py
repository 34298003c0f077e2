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

# A column that rows hang in: its table, the UUID of its row, and its name.
Place = tuple[str, str, str]
# The UUIDs of rows that come to hang at a place, and of those that leave it.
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
    # Its Ref, or what it is called.
    who: Ref | str
    columns: dict[str, ColumnChange] = field(default_factory=dict)
    # Where it comes to hang, or leaves.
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
    # What may be meant, and mostly is not: a warning each, and where a task is strict a fault.
    doubts: list[Fault] = field(default_factory=list)
    # What a check run takes for made by earlier tasks, as these have changed nothing; None in a real one.
    foreseen: list[Fault] | None = None
    # What those are called, by UUID.
    labels: dict[str, str] = field(default_factory=dict)
    # Rows of that kind of which a part is known only: no rule can judge them.
    partial: set[str] = field(default_factory=set)
    # What has to be emptied before the rows are made that would fill it.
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
