# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The temporary priorities that the uplink failover service stores in an HA chassis group. gateway/demotion.py has its rules."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from ...model.marks import HELD_MARK, PRIORITY_MARK


@dataclass(frozen=True)
class Overrides:
    """The temporary priorities of a group by chassis, and the members that are held."""

    priorities: Mapping[str, int] = field(default_factory=dict)
    held: frozenset[str] = frozenset()

    @classmethod
    def stored(cls, members: Iterable[Mapping[str, Any]]) -> Overrides:
        """Read a group's HA_Chassis rows."""
        rows = [each for each in members if PRIORITY_MARK in each["external_ids"]]
        held = frozenset(each["chassis_name"] for each in rows if HELD_MARK in each["external_ids"])
        return cls({each["chassis_name"]: each["priority"] for each in rows}, held)

    def demoted(self, normal: Mapping[str, int]) -> frozenset[str]:
        """Return the failed members, as opposed to those that are held or were raised to make room."""
        return frozenset(name for name, priority in self.priorities.items() if priority <= normal[name]) - self.held

    def waiting(self, normal: Mapping[str, int]) -> frozenset[str]:
        """Return the held members that would take the network with their normal priority."""
        others = normal.keys() - self.held - self.demoted(normal)
        return frozenset(name for name in self.held if any(normal[name] > normal[other] for other in others))

    def marks(self, name: str, normal: int) -> dict[str, str | None]:
        """Return the external_ids of a member's row. None stands for a key that it does not have."""
        return {PRIORITY_MARK: str(normal) if name in self.priorities else None, HELD_MARK: "true" if name in self.held else None}

    def released(self) -> Overrides:
        """Return the overrides without those of the held members."""
        return Overrides({name: priority for name, priority in self.priorities.items() if name not in self.held})
