# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Select the gateways, the cold standby and the witness of a peering. No I/O."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ...network.gateway.priorities import priorities
from ...network.state.evacuation import Left
from ...network.state.reserves import WITNESS_CANDIDATES, Reserves


@dataclass(frozen=True)
class Layout:
    """The chassis of a peering."""

    # The priority of each member of the HA chassis group.
    members: Mapping[str, int] = field(default_factory=dict)
    reserves: Reserves = Reserves()
    # The members of the witness group, or None without that group. It is empty after the last candidate was decommissioned.
    witnessed_by: tuple[str, ...] | None = None


@dataclass(frozen=True)
class Choice:
    """The options of the interconnect module. Without C(gateways), all chassis that are enabled for interconnection are used."""

    gateways: Sequence[str] | None = None
    witnesses: Sequence[str] | None = None
    cold_standby: bool | None = None
    central_chassis: str | None = None


@dataclass(frozen=True)
class Selection:
    """Applies the options to the chassis of a site."""

    choice: Choice
    # For each registered chassis, whether it is enabled as a gateway, and its transport zones.
    enabled: Mapping[str, bool]
    zones: Mapping[str, Collection[str]]
    evacuated: Mapping[str, Left]

    def away(self, group: str) -> set[str]:
        """Return the evacuated chassis that were members of an HA chassis group."""
        return {name for name, left in self.evacuated.items() if left.has(True, group)}

    def layout(self, group: str, current: Layout) -> Layout:
        """Return the new layout of the peering with this HA chassis group."""
        away = self.away(group)
        # A stopped chassis is not registered, but keeps its place.
        known = {*current.members, *current.reserves.standby, *away}
        listed = sorted({*self.enabled, *known}) if self.choice.gateways is None else dict.fromkeys(self.choice.gateways)
        gateways = [name for name in listed if self.enabled.get(name, name in known)]
        serving = [name for name in gateways if name not in self.evacuated]
        # The last gateways stay until a replacement is enabled.
        if not serving:
            return current
        reserves = Reserves(witnesses=self._candidates(gateways, current), last=current.reserves.last)
        is_cold = bool(current.reserves.standby) if self.choice.cold_standby is None else self.choice.cold_standby
        if is_cold and len(gateways) == 2:
            member = self._only_member(serving, current)
            # While the standby substitutes for an evacuated gateway, that one remains the regular gateway.
            is_substitute = member in current.reserves.standby and not away.isdisjoint(gateways)
            standby = [member] if is_substitute else [name for name in gateways if name != member]
            serving, reserves = [member], Reserves(tuple(standby), last=reserves.last)
        elif len(gateways) > 1 and len({*current.members, *away}) < 2 and self.choice.central_chassis in gateways:
            # An existing ranking stays, so that no peering moves.
            reserves = replace(reserves, last=(str(self.choice.central_chassis),))
        staying = {name: number for name, number in current.members.items() if name in serving}
        witness = reserves.witness(self.evacuated)
        return Layout(priorities(group, serving, staying, last=reserves.last), reserves, (witness,) if witness else None)

    def _only_member(self, serving: Sequence[str], current: Layout) -> str:
        """Return the active gateway, or else the central host, which an evacuation needs anyway."""
        if members := [name for name in serving if name in current.members]:
            return max(members, key=lambda name: (name in self.enabled, current.members[name]))
        return min(serving, key=lambda name: (name not in self.enabled, name != self.choice.central_chassis))

    def _candidates(self, gateways: Sequence[str], current: Layout) -> tuple[str, ...]:
        """Return the witness candidates. Three gateways have them too, because an evacuation or a decommissioning leaves two."""
        if len(gateways) < 2:
            return ()
        eligible = current.reserves.witnesses if self.choice.witnesses is None else self.choice.witnesses
        stored = [name for name in current.reserves.witnesses if name in eligible]
        working = [name for name in stored if name in self.enabled or name in self.evacuated]
        others = [name for name in eligible if name in self.enabled and name not in self.evacuated]
        evacuated = [name for name in eligible if name in self.evacuated]
        ranked = [name for name in dict.fromkeys([*working, *others, *stored, *evacuated]) if name not in gateways]
        return tuple(name for name in ranked if all(self._has_tunnel(name, each) for each in gateways))[:WITNESS_CANDIDATES]

    def _has_tunnel(self, one: str, other: str) -> bool:
        """Chassis have a tunnel if they share a transport zone, or if neither has one. The zones of a stopped chassis are unknown."""
        if one not in self.zones or other not in self.zones:
            return True
        return not set(self.zones[one] or [""]).isdisjoint(self.zones[other] or [""])
