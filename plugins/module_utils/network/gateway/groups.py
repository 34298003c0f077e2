# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Look up the current gateways of the inventory's networks. No I/O."""

from __future__ import annotations

from collections.abc import Mapping
from functools import cached_property
from typing import Any

from ..base.names import PREFIX

Resource = Mapping[str, Any]


class GatewayGroups:
    """An index of a result of chassis_membership_info. Each `network` is an item of the networks module's input."""

    def __init__(self, membership: Resource) -> None:
        self._groups: dict[str | None, Resource] = {each["network"]: each for each in membership.get("gateways", ()) if each["network"]}
        # The groups that each evacuated chassis has left.
        self.evacuated = {each["name"]: set(each.get("left", ())) for each in membership.get("chassis", ()) if each["evacuated"]}

    @cached_property
    def by_uplink(self) -> dict[str, set[str]]:
        """The gateways and cold standbys of all networks, by uplink."""
        found: dict[str, set[str]] = {}
        for group in self._groups.values():
            found.setdefault(group["uplink"], set()).update(group["standby"], (each["name"] for each in group["chassis"]))
        return found

    def of(self, network: Resource) -> Resource:
        """Return the network's item of `gateways`, which is empty for a new network."""
        return self._groups.get(network["name"]) or self._groups.get(network.get("renamed_from"), {})

    def name(self, network: Resource) -> str:
        return str(self.of(network).get("group") or network.get("base_name") or PREFIX + network["name"])

    def members(self, network: Resource) -> dict[str, int]:
        """Return the priority of each current member."""
        return {each["name"]: each["priority"] for each in self.of(network).get("chassis", ())}

    def away(self, network: Resource) -> list[str]:
        """Return the evacuated chassis that were members."""
        return [chassis for chassis, groups in self.evacuated.items() if self.name(network) in groups]


def listed(network: Resource, option: str) -> list[str]:
    """Return the system IDs in an option. YAML reads some of them as numbers."""
    return list(map(str, network.get(option) or ()))


def ranked(priorities: Mapping[str, int]) -> list[str]:
    return sorted(priorities, key=lambda name: (-priorities[name], name))
