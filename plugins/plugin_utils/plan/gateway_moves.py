# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Predict which networks move to another gateway when chassis leave or join their HA chassis groups. No I/O."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.network.gateway.priorities import priorities

Result = Mapping[str, Any]


@dataclass(frozen=True)
class Move:
    """A network whose active gateway changes. All names are system IDs."""

    network: str
    uplink: str
    source: str
    # The chassis that would take over, best first. Only a return can have several, because each returning host may be rejected.
    targets: list[str]
    # The members that leave too. The network can pass through them on its way.
    leaving: list[str]
    # The chassis that take over instead if the target is down, best first.
    fallbacks: list[str] = field(default_factory=list)
    # The uplink that the network leaves, if it moves to another one.
    old_uplink: str = ""


class Prediction:
    """Works on a result of networks_info with `membership`.

    A chassis that reports a failed uplink is no target of an evacuation or a return, because uplink failover ranks it last.
    """

    def __init__(self, info: Result) -> None:
        membership, document = info["membership"], info["document"]
        self._orders = {each["name"]: tuple(each.get("chassis_order") or ()) for each in document.get("networks", ())}
        self._chassis = {each["name"]: each for each in membership["chassis"]}
        self._failed = membership.get("failed_uplinks", {})
        self._attached = membership.get("attached_uplinks", {})
        # A managed bridge has no cable, and a network whose gateway is not a registered member does not work now.
        cabled = {each["name"] for each in document.get("uplinks", ()) if not each.get("managed")}
        self._groups = [
            group
            for group in membership["gateways"]
            if group["uplink"] in cabled and group["port"].startswith("cr-") and group["active_chassis"] in _members(group)
        ]

    def leaving(self, names: Collection[str]) -> Iterator[Move]:
        """Yield the moves after all these chassis have left."""
        for group in self._groups:
            if group["active_chassis"] in names:
                members = _members(group)
                remaining = [name for name in _ranked(members) if name not in names and self._is_registered(name)]
                standbys = [name for name in group["standby"] if name not in names and self._can_substitute(name, group["uplink"])]
                if usable := self._unreported(remaining or standbys, group["uplink"]):
                    yield _move(group, usable[:1], [name for name in (*members, *group["standby"]) if name in names], usable[1:])

    def returning(self, joins: Mapping[str, Collection[str]], leaves: Mapping[str, Collection[str]]) -> Iterator[Move]:
        """Yield the moves after each chassis has joined its former groups and the networks in `joins`, but not those in `leaves`.

        A member that uplink failover has lowered regains its rank.
        """
        for group in self._groups:
            network, active = group["network"], group["active_chassis"]
            joining = [
                name
                for name in joins.keys() - {*_members(group), *group["standby"]}
                if network in joins[name] or (group["group"] in self._left(name) and network not in leaves.get(name, ()))
            ]
            # A cold standby leaves when a regular gateway returns.
            regular = {name: priority for name, priority in _members(group).items() if name not in group["standby"]}
            ranks = priorities(group["group"], joining, regular, self._orders.get(network, ()), tuple(group.get("last", ())))
            restored = [each["name"] for each in group["chassis"] if each.get("lowered") and each["name"] in joins]
            better = [name for name in _ranked(ranks) if name in (*joining, *restored) and ranks[name] > regular.get(active, -1)]
            if usable := self._unreported(better, group["uplink"]):
                yield _move(group, usable, [], [])

    def joining(self, gateways: Mapping[str, Collection[str]]) -> Iterator[Move]:
        """Yield a move to each of the new `gateways` of each network. Whatever its rank, it takes over when the others leave or fail."""
        for group in self._groups:
            for name in gateways.get(group["network"], ()):
                yield _move(group, [name], [], [])

    def _left(self, name: str) -> Collection[str]:
        return self._chassis[name]["left"] if name in self._chassis else ()

    def _is_registered(self, name: str) -> bool:
        return name in self._chassis and bool(self._chassis[name]["registered"])

    def _can_substitute(self, name: str, uplink: str) -> bool:
        return self._is_registered(name) and not self._chassis[name]["evacuated"] and uplink in self._attached.get(name, ())

    def _unreported(self, names: list[str], uplink: str) -> list[str]:
        return [name for name in names if uplink not in self._failed.get(name, ())]


def _members(group: Result) -> dict[str, int]:
    return {each["name"]: each["priority"] for each in group["chassis"]}


def _ranked(members: Mapping[str, int]) -> list[str]:
    return sorted(members, key=lambda name: (members[name], name), reverse=True)


def _move(group: Result, targets: list[str], leaving: list[str], fallbacks: list[str]) -> Move:
    return Move(group["network"], group["uplink"], group["active_chassis"], targets, leaving, fallbacks)
