# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide whether the active gateways have a working successor after a change of their groups. No I/O."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property

from ...model import northbound as nb
from ...model.rows import Ref, Row
from ..base.names import WITNESS_GROUP
from .membership import GatewayGroup


@dataclass(frozen=True)
class Health:
    """What the southbound database shows about the chassis."""

    # The uplinks that each registered chassis maps to a bridge, and those that it reports as failed.
    mapped: Mapping[str, Collection[str]]
    failed: Mapping[str, Collection[str]]
    responding: frozenset[str]
    # The chassis that have a port behind the routers of each group. The members run BFD with them.
    port_chassis: Mapping[str, Collection[str]]

    def has_failed_uplink(self, name: str, group: GatewayGroup) -> bool:
        return not group.on_managed_bridge and group.uplink in self.failed.get(name, ())

    def defect(self, name: str, group: GatewayGroup) -> str:
        """Return why a chassis cannot be the gateway of a group, or an empty string."""
        if name not in self.responding:
            return f"ovn-controller on {name} does not respond"
        if self.has_failed_uplink(name, group):
            return f"{name} reports that its uplink {group.uplink} has failed"
        if group.uplink not in self.mapped[name] and any(group.uplink in self.mapped.get(each, ()) for each in group.members):
            return f"{name} is not attached to the uplink {group.uplink}"
        return ""


class Succession:
    """The groups before and after some rows are written. The `departing` chassis are about to be unregistered."""

    def __init__(self, groups: Collection[GatewayGroup], rows: Iterable[Row], departing: Collection[str] = ()) -> None:
        self._groups, self._departing = groups, set(departing)
        before = {group.ref: set(group.members) for group in groups}
        before.update({_witness_group(group): set(group.witnessed_by) for group in groups})
        self.members = {ref: set(names) for ref, names in before.items()}
        for row in rows:
            if row.ref.table in (nb.HA_CHASSIS, nb.GATEWAY_CHASSIS):
                names = self.members.setdefault(row.place.parent, set())
                (names.discard if row.state == "absent" else names.add)(row.ref.key[0])
            elif row.state == "absent" and row.ref in self.members:
                self.members[row.ref].clear()
        changed = {ref for ref, names in before.items() if names != self.members[ref]}
        # Other rules protect the last gateway of a group.
        self.changed = [group for group in groups if self.members[group.ref] and changed & {group.ref, _witness_group(group)}]

    def problem(self, group: GatewayGroup, active: str, health: Health) -> str:
        """Return why no chassis would carry the traffic that `active` carries now, or an empty string."""
        if health.has_failed_uplink(active, group):
            return ""
        members = self.members[group.ref]
        reasons = []
        for name in sorted(members):
            others = members.intersection(health.mapped) - {name}
            if name != active and (defect := health.defect(name, group)):
                reasons.append(defect)
            elif others and health.responding.isdisjoint(others) and health.responding.isdisjoint(self._bfd_peers(name, health)):
                reasons.append(f"{name} would reach neither another gateway nor a witness, so OVN would consider it isolated")
            else:
                return ""
        return "; ".join(reasons)

    def new_sessions(self, group: GatewayGroup) -> set[tuple[str, str]]:
        """Return the BFD sessions that a growing group needs, and that no group has yet."""
        members = self.members[group.ref]
        return _sessions(members, self.members[_witness_group(group)]) - self._sessions_before if members - group.members.keys() else set()

    @cached_property
    def _sessions_before(self) -> set[tuple[str, str]]:
        layouts = {(frozenset(group.members), group.witnessed_by) for group in self._groups if group.ports}
        return {session for members, witnesses in layouts for session in _sessions(members, witnesses)}

    def _bfd_peers(self, name: str, health: Health) -> set[str]:
        """A session that a chassis has for one group counts for all of its groups."""
        peers: set[str] = set()
        for group in self._groups:
            members = self.members[group.ref]
            behind = set(health.port_chassis.get(group.name, ())).difference(group.witnessed_by) | self.members[_witness_group(group)]
            if len(members) > 1 and name in members:
                peers |= members | behind
            elif len(members) > 1 and name in behind:
                peers |= members
        return peers - self._departing - {name}


def _sessions(members: Collection[str], witnesses: Collection[str]) -> set[tuple[str, str]]:
    """Return the sorted pairs of chassis that run BFD for a group. A group with one member has none."""
    peers = {*members, *witnesses} if len(members) > 1 else set()
    return {(min(name, peer), max(name, peer)) for name in members for peer in peers - {name}}


def _witness_group(group: GatewayGroup) -> Ref:
    return Ref(nb.HA_CHASSIS_GROUP, (group.name + WITNESS_GROUP,))
