# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check that rows which are referenced by name, for example in a match expression, exist."""

from __future__ import annotations

from collections.abc import Iterable

from ...errors import Fault
from ...model.mentions import Mention, Mentions
from ...model.rows import Want
from ...model.table import Table
from ..state.change import RowChange
from .names import Name, Names
from .sight import Sight


class Written:
    """Validates the name references of created and updated rows."""

    def __init__(self, names: Names, want: Want):
        self.names = names
        self.want = want
        self.plan = names.plan
        self.sight = Sight(names)
        self.counted: dict[str, list[Mentions]] = {}

    def faults(self) -> list[Fault]:
        named = [each for change in self.plan.changes if change.row and change.action != "delete" for each in self._fresh(change)]
        unknown = {row for _change, mentions, mention in named for row in mention.rows
                   if row not in self.names.going and (mentions.vital or row not in self.names.coming)}
        found = self.names.find(sorted(unknown))
        return [fault for each in named for fault in self._judged(*each, found)]

    def _fresh(self, change: RowChange) -> list[tuple[RowChange, Mentions, Mention]]:
        """Return a row's new references, except non-vital ones to rows that the same plan creates."""
        result = []
        for mentions in self._counted(change.wanted.ref.table):
            if not mentions.columns.isdisjoint(change.columns) and (written := self._named(change, mentions, "new")):
                known = set(self._named(change, mentions, "old")) if change.action == "update" else ()
                for each in written:
                    if each not in known and (mentions.vital or self.names.coming.keys().isdisjoint(each.rows)):
                        result.append((change, mentions, each))
        return result

    def _counted(self, table: Table) -> list[Mentions]:
        """Return the table's reference types that this server supports and that need checking."""
        if table.name not in self.counted:
            self.counted[table.name] = [mentions for mentions in table.mentions if (mentions.vital or not self.want.closed)
                                        and self.names.can_name(table.name, mentions)]
        return self.counted[table.name]

    def _named(self, change: RowChange, mentions: Mentions, when: str) -> Iterable[Mention]:
        """Return a row's references before (C(when) is "old") or after ("new") the change."""
        if mentions.only and self._value(change, mentions.only[0], when) != mentions.only[1]:
            return ()
        return mentions.read(self._value(change, mentions.column, when))

    def _value(self, change: RowChange, name: str, when: str) -> object:
        if name in change.columns:
            return getattr(change.columns[name], when)
        held = self.names.have.full_rows.get(change.uuid, {})
        return held[name] if name in held else self.names.have.schema[change.table].defaults[name]

    def _judged(self, change: RowChange, mentions: Mentions, mention: Mention, found: dict[Name, str]) -> list[Fault]:
        if mentions.vital:
            return self._vital(change, mentions, mention, found)
        if any(row in self.names.coming or row in found for row in mention.rows):
            return []
        gone = next((row for row in mention.rows if row in self.names.going), None)
        if gone and not mentions.loose:
            label = self.names.going[gone].label
            return [self._fault(change, mentions, mention, f"{label} is deleted by the same task. Keep it, or remove the reference.")]
        self.plan.lack(self._fault(change, mentions, mention, _nowhere(mentions, mention)))
        return []

    def _vital(self, change: RowChange, mentions: Mentions, mention: Mention, found: dict[Name, str]) -> list[Fault]:
        for row in mention.rows:
            if row not in found and row not in self.names.coming:
                continue
            if self.sight.is_hidden(row, found.get(row)):
                return [self._fault(change, mentions, mention, (
                    f"{' '.join(row)} belongs to a disabled router, so OVN {mentions.effect}. "
                    "Enable the router first, or remove the reference."
                ))]
            self.plan.guards += self.sight.guards(row, found[row]) if row in found else []
            return []
        fault = self._fault(change, mentions, mention, _nowhere(mentions, mention))
        if self.plan.foreseen is None:
            return [fault]
        self.plan.lack(fault)
        return []

    @staticmethod
    def _fault(change: RowChange, mentions: Mentions, mention: Mention, message: str) -> Fault:
        option = change.wanted.ref.table.option(mentions.column)
        where = f"key {mentions.key!r}: " if mentions.key else ""
        text = f"{mention.text}: " if mention.text not in {name for _table, name in mention.rows} else ""
        return change.wanted.fault(option.name if option else mentions.column, f"{where}{text}{message}")


def _nowhere(mentions: Mentions, mention: Mention) -> str:
    rows = " or ".join(" ".join(row) for row in mention.rows)
    return f"there is no {rows}, so OVN {mentions.effect}. Create it first or in the same task, or correct the name."
