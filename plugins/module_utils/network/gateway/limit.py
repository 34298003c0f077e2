# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Select the gateways of each network if ovn_max_gateways limits their number. No I/O."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from .groups import GatewayGroups, Resource, listed, ranked
from .priorities import priorities


@dataclass(frozen=True)
class GatewayLimit:
    """Current members keep their places in the order of their priorities, so the limit itself moves no active gateway."""

    limit: int
    # The inventory's gateway chassis by uplink, including those outside the run.
    eligible: Mapping[str, Collection[str]]
    # A result of chassis_membership_info.
    membership: Resource
    # With a limit of 1, these chassis come first for networks without a gateway.
    preferred: Collection[str] = ()
    # With a higher limit, these chassis join only if the others are too few.
    last: tuple[str, ...] = ()

    def apply(self, network: Resource, publishers: Collection[str]) -> dict[str, Any]:
        """Return a network's options with fewer `chassis`. `publishers` are the hosts that publish its ports."""
        groups, absent = self._groups, listed(network, "chassis_absent")
        eligible = [name for name in self.eligible.get(network.get("network", ""), ()) if name not in absent]
        members = [name for name in ranked(groups.members(network)) if name in eligible]
        options: dict[str, list[str]] = {}
        if self.limit == 1:
            chosen, options["chassis_standby"] = self._single(network, eligible, members, publishers)
        else:
            chosen = self._several(network, set(eligible), members, publishers)
        if "chassis" in network:
            options["chassis"] = [each for each in network["chassis"] if each in chosen]
        if surplus := sorted(set(members) - set(chosen)):
            options["chassis_absent"] = [*absent, *surplus]
        return {**network, **options}

    def _several(self, network: Resource, eligible: set[str], members: list[str], publishers: Collection[str]) -> list[str]:
        """Return the gateways. The hosts that publish ports and those in chassis_order always stay."""
        groups = self._groups
        evacuated = [name for name in groups.away(network) if name in eligible]
        joining = ranked(priorities(groups.name(network), sorted(eligible.intersection(network.get("chassis", ()))), {}, last=self.last))
        required = eligible & {
            *(members or joining)[:1],
            groups.of(network).get("active_chassis"),
            *listed(network, "chassis_order"),
            *publishers,
        }
        return list(dict.fromkeys([*required, *members, *evacuated, *joining]))[: max(self.limit, len(required))]

    def _single(
        self, network: Resource, eligible: list[str], members: list[str], publishers: Collection[str]
    ) -> tuple[list[str], list[str]]:
        """Return at most one gateway, and the cold standbys. New networks are not spread, so that a standby's crash affects none."""
        groups, order = self._groups, listed(network, "chassis_order")
        stored, active = groups.of(network).get("standby", ()), groups.of(network).get("active_chassis")
        # An evacuated host attaches its uplinks before it returns.
        attached = {*members, *stored, *network.get("chassis", ()), *groups.evacuated}
        # Only a host that this run has seen may replace a gateway.
        seen = [name for name in eligible if name in network.get("chassis", ()) and name not in groups.evacuated]
        # If no member is active, one that this run has not seen may be the dead host that caused it.
        available = [*sorted(members, key=lambda name: name not in seen), *sorted(seen, key=lambda name: name not in self.preferred)]

        def preference(name: str) -> tuple[int, bool]:
            return order.index(name) if name in order else len(order), name not in publishers

        chosen = sorted(available, key=lambda name: (preference(name), name != active or name not in members))[:1]
        # While standbys substitute for an evacuated gateway, that one remains the regular gateway.
        away = [name for name in groups.away(network) if name in eligible and name not in stored] if set(members) <= set(stored) else []
        regular = away[:1] or chosen
        return chosen, sorted(
            (name for name in eligible if name in attached and name not in regular), key=lambda name: (preference(name), name)
        )

    @cached_property
    def _groups(self) -> GatewayGroups:
        return GatewayGroups(self.membership)
