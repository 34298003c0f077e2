# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Select the gateways of each network if ovn_max_gateways limits their number. No I/O."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.network.base.names import PREFIX
from ansible_collections.overlay.ovn.plugins.module_utils.network.gateway.priorities import priorities

Resource = Mapping[str, Any]


@dataclass(frozen=True)
class GatewayLimit:
    """Current members keep their places in the order of their priorities, so the limit never moves an active gateway."""

    limit: int
    # The inventory's gateway chassis by uplink, including those outside the run.
    eligible: Mapping[str, Collection[str]]
    # A result of chassis_membership_info.
    membership: Resource

    def apply(self, network: Resource, publishers: Collection[str]) -> dict[str, Any]:
        """Return a network's options with fewer `chassis`. The hosts that publish its ports and those in chassis_order always stay."""
        group = self._groups.get(network["name"]) or self._groups.get(network.get("renamed_from"), {})
        name = group.get("group") or network.get("base_name") or PREFIX + network["name"]
        absent = list(map(str, network.get("chassis_absent") or ()))
        eligible = set(self.eligible.get(network.get("network", ""), ())) - set(absent)
        members = _ranked({each["name"]: each["priority"] for each in group.get("chassis", ()) if each["name"] in eligible})
        evacuated = [chassis for chassis, groups in self._evacuated.items() if name in groups and chassis in eligible]
        joining = _ranked(priorities(name, sorted(eligible.intersection(network.get("chassis", ()))), {}))
        required = eligible & {*(members or joining)[:1], group.get("active_chassis"), *map(str, network.get("chassis_order") or ()), *publishers}
        chosen = list(dict.fromkeys([*required, *members, *evacuated, *joining]))[:max(self.limit, len(required))]
        options = {"chassis": [each for each in network["chassis"] if each in chosen]} if "chassis" in network else {}
        if surplus := sorted(set(members) - set(chosen)):
            options["chassis_absent"] = [*absent, *surplus]
        return {**network, **options}

    @cached_property
    def _groups(self) -> dict[str | None, Resource]:
        return {each["network"]: each for each in self.membership.get("gateways", ()) if each["network"]}

    @cached_property
    def _evacuated(self) -> dict[str, set[str]]:
        return {each["name"]: set(each["left"]) for each in self.membership.get("chassis", ()) if each["evacuated"]}


def _ranked(numbers: Mapping[str, int]) -> list[str]:
    return sorted(numbers, key=lambda name: (-numbers[name], name))
