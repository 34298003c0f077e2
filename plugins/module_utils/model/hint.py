# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is known of a task before its rows are made up: of which tables it speaks, for these to be read meanwhile."""

from __future__ import annotations

from dataclasses import dataclass, field

from .rows import Link, Ref
from .table import Table


@dataclass
class Hint:
    """What a topology says of one table: how many entries it has, with which keys, which rows they are as far as a name
    says that, and at which named rows they hang."""

    count: int = 0
    keys: set[str] = field(default_factory=set)
    refs: list[Ref] = field(default_factory=list)
    places: list[Link] = field(default_factory=list)

    def columns(self, table: Table) -> set[str]:
        """The columns that these entries set, and those that say who they are."""
        named = {option.target for option in table.options if option.name in self.keys}
        return named | {column for column, _name in table.key_parts} | (set(table.by_column) if table.conflicts else set())
