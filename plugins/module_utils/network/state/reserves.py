# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The chassis that back up a network's gateways: cold standbys, witnesses, and the members that are the last choice."""

from __future__ import annotations

import json
from collections.abc import Container, Mapping
from dataclasses import dataclass

from ...model.marks import LAST_MARK, STANDBY_MARK, WITNESSES_MARK

RESERVE_OPTIONS = ("chassis_standby", "chassis_witnesses", "chassis_last")
# The witness, and one that replaces it during its evacuation.
WITNESS_CANDIDATES = 2


@dataclass(frozen=True)
class Reserves:
    """All lists are in order of preference. Like the members, they are stored with the group and not in the network's configuration."""

    # A cold standby stays in this list while it substitutes for an evacuated gateway.
    standby: tuple[str, ...] = ()
    witnesses: tuple[str, ...] = ()
    last: tuple[str, ...] = ()

    @classmethod
    def stored(cls, marks: Mapping[str, str]) -> Reserves:
        """Return the lists in a group's external_ids."""
        return cls(_names(marks.get(STANDBY_MARK)), _names(marks.get(WITNESSES_MARK)), _names(marks.get(LAST_MARK)))

    def marks(self) -> dict[str, str | None]:
        lists = {STANDBY_MARK: self.standby, WITNESSES_MARK: self.witnesses, LAST_MARK: self.last}
        return {key: json.dumps(names) if names else None for key, names in lists.items()}

    def options(self, other: Reserves) -> dict[str, list[str]]:
        """Return the network options that turn C(other) into these lists."""
        pairs = (self.standby, other.standby), (self.witnesses, other.witnesses), (self.last, other.last)
        return {option: list(own) for option, (own, theirs) in zip(RESERVE_OPTIONS, pairs) if own != theirs}

    def witness(self, evacuated: Container[str]) -> str | None:
        """Return the first candidate in service. An evacuated one is the last resort: it helps while it runs, and does no harm otherwise."""
        return min(self.witnesses, key=lambda name: name in evacuated, default=None)


def _names(text: str | None) -> tuple[str, ...]:
    """Return the names in a JSON list, or none if a manual edit has made it unreadable."""
    try:
        names = json.loads(text or "[]")
    except ValueError:
        return ()
    return tuple(name for name in names if name and isinstance(name, str)) if isinstance(names, list) else ()
