# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Cache parsed resources. A task needs most of them in every compilation step, in both their old and new state."""

from __future__ import annotations

from collections.abc import Mapping

from ...errors import Fault
from ..base.reading import Reading
from ..state.kind import Kind


class ParseCache:
    """Parses each resource once for the same options and dependencies."""

    def __init__(self) -> None:
        self._known: dict[tuple, tuple[object, tuple[Fault, ...], tuple[Fault, ...]]] = {}

    def of(self, kind: Kind, reading: Reading, entries: Mapping[str, Mapping]) -> object:
        """Return the parsed resource, and add its errors and warnings to C(reading).

        Task input must be parsed before an identical stored resource, because more checks apply to it.
        """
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
