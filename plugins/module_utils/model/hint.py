# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Prefetch hints: the tables that a task uses, so that they can be read while its desired rows are still being built."""

from __future__ import annotations

from dataclasses import dataclass, field

from .rows import Link, Ref
from .table import Table


@dataclass
class Hint:
    """A topology's use of one table: the number of entries, the options they set, their named rows and their named parents."""

    count: int = 0
    keys: set[str] = field(default_factory=set)
    refs: list[Ref] = field(default_factory=list)
    places: list[Link] = field(default_factory=list)

    def columns(self, table: Table) -> set[str]:
        """Return the columns that the entries set, plus the columns that identify their rows."""
        named = {option.target for option in table.options if option.name in self.keys}
        return named | {column for column, _name in table.key_parts} | (set(table.by_column) if table.conflicts else set())
