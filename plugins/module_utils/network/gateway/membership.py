# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The gateways of a database as rows: how a chassis joins them, and how it leaves. Pure."""

from __future__ import annotations

from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property

from ...errors import Fault
from ...model import northbound as nb
from ...model.edits import Merge
from ...model.rows import Guard, Ref, Row, Want, row
from ..base.names import Names
from ..state.document import Notes
from ..state.evacuation import Left, note_row
from ..state.overrides import Overrides
from ..state.reserves import Reserves
from ..state.site_gateways import stored_gateways
from .priorities import priorities, standby_priorities
from .witness import witness_member_rows, witness_rows


@dataclass(frozen=True)
class GatewayGroup:
    """Where chassis stand by to be a gateway: an HA chassis group, or a router port, which may have rows of Gateway_Chassis.

    C(ports) are the ports whose traffic the gateway carries, as the southbound database names them. C(network) is set, and
    C(order) is its, when the place is the group of a network of the document. C(is_ours) says that this collection made it.
    """

    ref: Ref
    members: dict[str, int] = field(default_factory=dict)
    ports: tuple[str, ...] = ()
    network: str | None = None
    order: tuple[str, ...] = ()
    is_ours: bool = False
    # What the row held when it was read: its UUID, and those of the members' rows; the marks of the network that it is of.
    uuid: str = ""
    rows: tuple[str, ...] = ()
    marks: dict[str, str] = field(default_factory=dict)
    on_managed_bridge: bool = False
    # What uplink failover has changed. C(members) has the normal priorities.
    overrides: Overrides = field(default_factory=Overrides)
    # Only for the group of a network or of a peering between sites: its external_ids, and the members of its witness group.
    external_ids: dict[str, str] = field(default_factory=dict)
    witnessed_by: tuple[str, ...] = ()
    uplink: str | None = None
    # The cold standbys that are known not to work.
    defective: frozenset[str] = frozenset()

    @cached_property
    def reserves(self) -> Reserves:
        return Reserves.stored(self.external_ids)

    @property
    def demoted(self) -> frozenset[str]:
        """The members whose uplink has failed."""
        return self.overrides.demoted(self.members)

    @property
    def lowered(self) -> frozenset[str]:
        """The members that regain their rank when they return to service with a working uplink."""
        return self.demoted | self.overrides.waiting(self.members)

    @property
    def reserve_chassis(self) -> tuple[str, ...]:
        return (*self.reserves.standby, *self.reserves.witnesses)

    def reserve_rows(self, reserves: Reserves, evacuated: Container[str]) -> list[Row]:
        """Return the rows that store new lists and select the witness from them."""
        stored = [Row(self.ref, {"external_ids": Merge(reserves.marks())})] if reserves != self.reserves else []
        witness = reserves.witness(evacuated)
        if not self.network:
            # The port belongs to the interconnect module. Its network may have been deleted, which must not block an evacuation.
            members = witness_member_rows(Names(self.name), witness, self.witnessed_by, Merge(self.marks)) if self.witnessed_by else []
            return [*stored, *members]
        return stored if (witness,) == self.witnessed_by else [*stored, *witness_rows(Names(self.name), witness, self.witnessed_by)]

    @property
    def name(self) -> str:
        return self.ref.key[0]

    @property
    def is_group(self) -> bool:
        return self.ref.table is nb.HA_CHASSIS_GROUP

    @property
    def column(self) -> str:
        return "ha_chassis" if self.is_group else "gateway_chassis"

    def leader(self) -> str | None:
        """The chassis that is the gateway while it is up."""
        current = {**self.members, **self.overrides.priorities}
        return max(current, key=lambda name: (current[name], name), default=None)

    def member(self, name: str, number: int) -> Row:
        return self._row(name, {"priority": number, **({"external_ids": Merge(self.marks)} if self.marks else {})})

    def restored(self, name: str) -> Row:
        """Return the row of a member with its normal priority."""
        number = self.members[name]
        return self._row(name, {"priority": number, "external_ids": Merge({**self.marks, **Overrides().marks(name, number)})})

    def left_by(self, name: str) -> Row:
        return self._row(name, {}, state="absent")

    def _row(self, name: str, columns: dict, **rest) -> Row:
        return row(nb.HA_CHASSIS if self.is_group else nb.GATEWAY_CHASSIS, (name,), columns, parent=self.ref, **rest)

    def unchanged(self) -> Guard:
        """Nobody joins or leaves meanwhile."""
        members = ("set", tuple(("uuid", each) for each in self.rows))
        where = (("_uuid", "==", ("uuid", self.uuid)), (self.column, "==", members))
        marks = [("external_ids", "==", ("map", tuple(sorted(self.external_ids.items()))))] if self.external_ids else []
        return Guard(self.ref.table.name, (*where, *marks), frozenset([self.uuid]))

    def __str__(self) -> str:
        if self.network:
            return f"network {self.network}"
        return f"{'HA chassis group' if self.is_group else 'router port'} {self.name}"


@dataclass(frozen=True)
class Gateways:
    """All places of a database, who was evacuated, and which chassis the southbound database knows."""

    places: tuple[GatewayGroup, ...]
    evacuated: dict[str, Left]
    registered: frozenset[str]
    notes: Notes | None = None
    # The rows of chassis in groups and at router ports, by table and UUID: whose they are.
    standing: dict[str, dict[str, str]] = field(default_factory=dict)
    # The number of groups that a running or interrupted gateway change has created. They are not among C(places).
    temporary_groups: int = 0

    def known(self) -> list[str]:
        """Every chassis that is spoken of anywhere."""
        return sorted({*self.registered, *self.evacuated, *(name for place in self.places for name in (*place.members, *place.reserve_chassis))})

    def of(self, name: str) -> list[GatewayGroup]:
        return [place for place in self.places if name in place.members]

    def unchanged(self, name: str, places: Iterable[GatewayGroup]) -> list[Guard]:
        """Meanwhile the chassis joins or leaves nothing, nobody else C(places), and who is evacuated stays so."""
        standing = [
            Guard(table, (("chassis_name", "==", name),), frozenset(uuid for uuid, chassis in rows.items() if chassis == name))
            for table, rows in self.standing.items()
        ]
        return [*standing, *(place.unchanged() for place in places), *([self.notes.unchanged()] if self.notes else [])]


@dataclass(frozen=True)
class Leaving:
    """A chassis that leaves all that this collection made, or of that C(networks) alone, and what C(groups) and C(router_ports) name."""

    name: str
    groups: tuple[str, ...] = ()
    router_ports: tuple[str, ...] = ()
    # It comes back one day.
    noted: bool = True
    force: bool = False
    networks: tuple[str, ...] | None = None
    keep_witness: bool = False
    # New witness candidates, by network.
    witnesses: Mapping[str, Sequence[str]] = field(default_factory=dict)

    def is_meant(self, place: GatewayGroup) -> bool:
        ours = place.is_ours if self.networks is None else place.network in self.networks
        return ours or place.name in (self.groups if place.is_group else self.router_ports)

    def want(self, gateways: Gateways) -> tuple[Want, list[Fault]]:
        """The rows, and what speaks against them."""
        left = [place for place in gateways.of(self.name) if self.is_meant(place)]
        substitutes = {place.ref: name for place in left if (name := self._substitute(place, gateways))}
        faults = [] if self.force else [fault for place in left if place.ref not in substitutes and (fault := self._last(place, gateways))]
        rows = [place.left_by(self.name) for place in left]
        rows += [place.member(name, priorities(place.name, [name], {}, place.order, place.reserves.last)[name])
                 for place in left if (name := substitutes.get(place.ref))]
        backed = [place for place in gateways.places if self._affects_reserves(place) and self.is_meant(place)]
        evacuated = {*gateways.evacuated, self.name} if self.noted else gateways.evacuated
        for place in backed:
            rows += place.reserve_rows(self._reserves(place, gateways, substitutes.get(place.ref)), evacuated)
        before = gateways.evacuated.get(self.name)
        if self.noted:
            groups, ports = ({place.name: place.members[self.name] for place in left if place.is_group is kind} for kind in (True, False))
            rows.append(note_row(self.name, Left(groups, ports).beside(before or Left())))
        elif before:
            rows.append(note_row(self.name, self._rest(before, gateways)))
        rows += self._site_rows(gateways)
        return Want(rows, guards=gateways.unchanged(self.name, [*left, *backed])), faults

    def _site_rows(self, gateways: Gateways) -> list[Row]:
        """Return the changes that keep new networks from getting a chassis that leaves permanently."""
        is_permanent = not self.noted and self.networks is None
        stored = stored_gateways(dict(gateways.notes.marks)) if is_permanent and gateways.notes else {}
        remaining = {uplink: site.without(self.name, keep_witness=self.keep_witness) for uplink, site in stored.items()}
        return [site.row(uplink) for uplink, site in remaining.items() if site != stored[uplink]]

    def standbys(self, place: GatewayGroup, gateways: Gateways) -> list[str]:
        """Return the cold standbys that can take over, if no registered member would be left."""
        available = gateways.registered - {self.name, *gateways.evacuated}
        return [name for name in place.reserves.standby if name in available] if available.isdisjoint(place.members) else []

    def _affects_reserves(self, place: GatewayGroup) -> bool:
        return bool(place.reserve_chassis) or place.network in self.witnesses or self.name in place.reserves.last

    def _substitute(self, place: GatewayGroup, gateways: Gateways) -> str | None:
        return min(self.standbys(place, gateways), key=lambda name: name in place.defective, default=None)

    def _reserves(self, place: GatewayGroup, gateways: Gateways, substitute: str | None) -> Reserves:
        """Return a group's lists afterwards. If its regular gateway leaves permanently, the substitute becomes the regular gateway."""
        stored = place.reserves
        if self.noted:
            return stored
        was_member = self.name in place.members or gateways.evacuated.get(self.name, Left()).has(True, place.name)
        promoted = {*place.members, substitute} if was_member and self.name not in stored.standby else set()
        stays = self.keep_witness or self.networks is not None
        return Reserves(tuple(name for name in stored.standby if name != self.name and name not in promoted),
                        tuple(name for name in self.witnesses.get(place.network or "", stored.witnesses) if name != self.name or stays),
                        tuple(name for name in stored.last if name != self.name or stays))

    def _rest(self, before: Left, gateways: Gateways) -> Left | None:
        """The note of a chassis that stays evacuated, and will not come back to these networks."""
        if self.networks is None:
            return None
        return before.without({place.name for place in gateways.places if place.is_group and self.is_meant(place)})

    def places(self, before: Gateways, after: Gateways) -> list[GatewayGroup]:
        """What it left, now or earlier, as it is now."""
        noted = after.evacuated.get(self.name, Left())
        left = {place.ref for place in before.of(self.name)}
        return [place for place in after.places if self.is_meant(place) and (place.ref in left or noted.has(place.is_group, place.name))]

    def is_done(self, place: GatewayGroup, chassis: str | None) -> bool:
        """Whether the gateway of a place is where it should be, when it is on C(chassis)."""
        # Without members, no chassis takes the port over, and a dead one never releases it.
        return not place.members or chassis != self.name and chassis in place.members

    @property
    def goal(self) -> str:
        return f"still on {self.name}, or not active on any chassis of their HA chassis group"

    def _last(self, place: GatewayGroup, gateways: Gateways) -> Fault | None:
        """Nobody else could carry the traffic, which this chassis may be carrying now."""
        others = sorted(set(place.members) - {self.name})
        usable = gateways.registered if self.name in place.demoted else gateways.registered - place.demoted
        if self.name not in gateways.registered or not place.ports or usable & set(others):
            return None
        problem = "are demoted because of a failed uplink" if place.demoted & set(others) else "are not registered in the southbound database"
        rest = f"its other gateway chassis ({', '.join(others)}) {problem}" if others else "it has no other gateway chassis"
        return Fault("name", (
            f"{self.name} is the last gateway of {place}: {rest}. Without this chassis, {place} would lose its uplink. "
            "Add another gateway chassis first, or set force: true (-e ovn_evacuate_force=true for evacuate, decommission and site)."
        ))


@dataclass(frozen=True)
class Joining:
    """A chassis that is back: it joins what it left, and the groups of C(networks). It also regains its rank, except on failed uplinks."""

    name: str
    networks: tuple[str, ...] = ()
    failed_uplinks: frozenset[str] = frozenset()

    def want(self, gateways: Gateways) -> tuple[Want, list[Fault]]:
        """The rows, and what speaks against them."""
        by_network = {place.network: place for place in gateways.places if place.network}
        faults = [
            Fault(f"networks[{index}]", f"there is no network {network!r} with a gateway (known: {_listed(by_network)}). Correct the "
                                        "name, or create the network first.")
            for index, network in enumerate(self.networks) if network not in by_network
        ]
        before = gateways.evacuated.get(self.name)
        left = before or Left()
        joined = [place for place in gateways.places if self.name not in place.members and self._joins(place, left)]
        rows = [each for place in joined for each in self._member_rows(place, left)]
        restored = [place for place in gateways.places if self.name in place.lowered and place.uplink not in self.failed_uplinks]
        rows += [place.restored(self.name) for place in restored]
        witnessed = [place for place in gateways.places if self.name in place.reserves.witnesses]
        rows += [each for place in witnessed for each in place.reserve_rows(place.reserves, gateways.evacuated.keys() - {self.name})]
        notes = [] if before is None else [note_row(self.name, None)]
        return Want([*rows, *notes], guards=gateways.unchanged(self.name, [*joined, *restored, *witnessed])), faults

    def _joins(self, place: GatewayGroup, left: Left) -> bool:
        """A cold standby joins only a group without members."""
        if self.name in place.reserves.standby:
            return not place.members
        return left.has(place.is_group, place.name) or place.network in self.networks

    def _member_rows(self, place: GatewayGroup, left: Left) -> list[Row]:
        """Return the rows with which the chassis joins, and with which the cold standbys that substituted for it leave."""
        regular = replace(place, members={name: number for name, number in place.members.items() if name not in place.reserves.standby})
        return [*(place.member(name, number) for name, number in self._priorities(regular, left).items()),
                *(place.left_by(name) for name in place.members if name not in regular.members)]

    def places(self, before: Gateways, after: Gateways) -> list[GatewayGroup]:
        """Where it is a member now."""
        return after.of(self.name)

    def is_done(self, place: GatewayGroup, chassis: str | None) -> bool:
        """Whether the gateway of a place is where it should be, when it is on C(chassis)."""
        return chassis == self.name if place.leader() == self.name else chassis in place.members

    @property
    def goal(self) -> str:
        return f"not active on the expected chassis after {self.name} rejoined"

    def _priorities(self, place: GatewayGroup, left: Left) -> dict[str, int]:
        """Return the priority of this chassis, and of the members that must make room for it."""
        previous = {self.name: left.of(place.is_group)[place.name]} if left.has(place.is_group, place.name) else {}
        if place.on_managed_bridge:
            numbers = standby_priorities(place.name, [self.name], {**place.members, **previous}, place.order, place.reserves.last)
            return {name: number for name, number in numbers.items() if number != place.members.get(name)}
        if place.network or not previous:
            return {self.name: priorities(place.name, [self.name], place.members, place.order, place.reserves.last)[self.name]}
        return previous


def _listed(names) -> str:
    return ", ".join(sorted(names)) or "none"


def unknown(path: str, name: str, gateways: Gateways) -> Fault:
    return Fault(path, f"there is no chassis {name!r} (known: {_listed(gateways.known())}). Use the value of "
                       "external_ids:system-id in the host's Open_vSwitch database.")


def place_faults(groups: tuple[str, ...], router_ports: tuple[str, ...], gateways: Gateways) -> list[Fault]:
    """Places that a task names and that are not there."""
    faults = []
    for option, names, kind in (("ha_chassis_groups", groups, True), ("router_ports", router_ports, False)):
        there = [place.name for place in gateways.places if place.is_group is kind]
        what = "HA chassis group" if kind else "router port"
        faults += [
            Fault(f"{option}[{index}]", f"there is no {what} {name!r} (known: {_listed(there)}). Correct the name, or remove it from the list.")
            for index, name in enumerate(names) if name not in there
        ]
    return faults
