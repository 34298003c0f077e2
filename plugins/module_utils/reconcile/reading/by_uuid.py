# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the rows of a large, already applied network configuration by UUID."""

from __future__ import annotations

from ...model.rows import Row, Want
from ...ovsdb import operations as op
from ..state.have import Have
from ..state.size import MANY
from .read_ahead import ReadAhead
from .unchanged import Sieve


class UuidReadAhead(ReadAhead):
    """Reads the rows for the quick comparison, if most of a sample of them exist."""

    def left(self, want: Want, have: Have) -> tuple[Want, Have]:
        if not self._is_mostly_there(want.rows):
            return want, have
        plain = self._plain(want)
        self._read_children(self._known({row.link: None for rows in plain.values() for row in rows if row.link}))
        sieve = Sieve(self.children)
        for table, rows in plain.items():
            self._read_and_compare(table, rows, sieve)
        return sieve.left(want, have)

    def _is_mostly_there(self, rows: list[Row]) -> bool:
        sample = rows[:: 1 + len(rows) // MANY]
        refs = [row.ref for row in sample if row.state == "present" and row.ref.table.name in self._schema.tables]
        answers = self._database.read([op.select(ref.table.name, [op.by_uuid(ref.uuid)], ["_uuid"]) for ref in refs])
        return 2 * sum(map(len, answers)) > len(sample)
