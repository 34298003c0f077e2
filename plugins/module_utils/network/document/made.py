# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What was made of entries. A task meets most of them several times: in each step of its compilation, as they shall be, and as they
were. Pure."""

from __future__ import annotations

from collections.abc import Mapping

from ...errors import Fault
from ..base.reading import Reading
from ..state.kind import Kind


class Made:
    """The same entry is made of the same options once, as long as what it is read with is the same."""

    def __init__(self) -> None:
        self._known: dict[tuple, tuple[object, tuple[Fault, ...], tuple[Fault, ...]]] = {}

    def of(self, kind: Kind, reading: Reading, entries: Mapping[str, Mapping]) -> object:
        """The entry of a Reading, which gets its faults. Who gives an entry comes before who remembers the same: more is judged of it."""
        around = kind.around(reading, entries)
        key = kind.plural, reading.text, around
        if around is not None and key in self._known:
            entry, faults, warnings = self._known[key]
            reading.faults += faults
            reading.warnings += warnings
            return entry
        entry = kind.read(reading, entries)
        if around is not None:
            self._known[key] = entry, tuple(reading.faults), tuple(reading.warnings)
        return entry
