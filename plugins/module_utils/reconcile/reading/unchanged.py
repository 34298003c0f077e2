# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rows of a task that are plainly as it wants them: when it runs again, nearly all.

A row is unchanged that is there under the UUID that follows from its identity, hangs where it is wanted, has its key and
holds what is wanted in every column. Nothing is left to find, to check or to plan of it. What takes more than a look is
for those who do that: a row may be passed over here, but none may be taken for unchanged that they would change or refuse.
"""

from __future__ import annotations

from dataclasses import replace

from ...model.edits import Merge
from ...model.keys import has_key
from ...model.rows import Ref, Row, Want
from ..state.have import Existing, Have
from .prefetch import Prefetch


def skip_unchanged(want: Want, uuids: list[str], prefetch: Prefetch, have: Have) -> tuple[Want, Have]:
    """What is left of C(want) without the rows that are unchanged, and C(have) with them. C(uuids) are those of its rows."""
    if want.may_remove or not prefetch.rows:
        return want, have
    sieve = _Sieve(prefetch)
    left = [row for row, uuid in zip(want.rows, uuids) if not sieve.passes(row, uuid)]
    return replace(want, rows=left), replace(have, found=sieve.found, unchanged=sieve.unchanged, named=sieve.named)


class _Sieve:
    def __init__(self, prefetch: Prefetch):
        self.prefetch = prefetch
        self.found: dict[Ref, list[Existing]] = {}
        self.unchanged: dict[str, str] = {}
        self.named: dict[str, Ref] = {}
        # Those that nobody has asked for yet: a row that is given twice is not unchanged.
        self.rows = {uuid: existing for some in prefetch.rows.values() for uuid, existing in some.items()}

    def passes(self, row: Row, uuid: str) -> bool:
        """Note a row that is as it is wanted."""
        existing = self.rows.pop(uuid, None)
        if not (existing and self._is_plain(row, existing)):
            return False
        self.found[row.ref] = [existing]
        self.unchanged[uuid] = row.path
        return True

    def _is_plain(self, row: Row, existing: Existing) -> bool:
        table, held = row.ref.table, existing.columns
        if table.ambiguous or table.conflicts or row.ref.pinned or row.note:
            return False
        if row.link and existing.uuid not in self.prefetch.hanging.get(row.link, ()):
            return False
        for name, value in row.columns.items():
            if name not in held or not self._holds(held[name], value):
                return False
        return has_key(table, held, row.ref.key)

    def _holds(self, old, value) -> bool:
        """Whether a column holds what is wanted of it."""
        if type(value) is type(old):
            return value == old
        if isinstance(value, Ref):
            return self._uuid(value) == old
        if isinstance(value, list):
            return frozenset(map(self._uuid, value) if value and isinstance(value[0], Ref) else value) == old
        return isinstance(value, Merge) and value.items.items() <= old.items()

    def _uuid(self, ref: Ref) -> str:
        """The UUID that a column holds for a row, if no other row may have its name. Held, it says that the row is there."""
        if ref.table.ambiguous:
            return ""
        uuid = ref.uuid
        self.named[uuid] = ref
        return uuid
