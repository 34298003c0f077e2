# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compute the desired rows of each database for a change to a site's peerings."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace

from ...errors import Fault, InvalidInput
from ...model import northbound as nb
from ...model.edits import Merge
from ...model.marks import INTERCONNECT_MARK, MEMBERSHIP_MARK, SITE_MARK
from ...model.rows import Guard, Ref, Row, Want, row
from ...model.southbound import CHASSIS
from ...model.table import Table
from ...network.state.evacuation import evacuated
from ...ovsdb.session import Session
from . import rows
from .client import GATEWAY, PORT_BINDING, ROUTE, TRANSIT_SWITCH, ZONE
from .layout import Choice, Layout, Selection
from .peering import Peering, Switches, overlap_faults
from .state import Network, Record, Site, read_chassis, read_layouts, read_networks, select

OWNER = "ansible"
ROUTE_OPTIONS = ("ic-route-adv", "ic-route-learn")


@dataclass
class Change:
    """The peerings to write and to delete."""

    site: Site
    present: Sequence[Peering] = ()
    absent: Sequence[Peering] = ()
    networks: Mapping[str, Network] = field(default_factory=dict)
    choice: Choice = Choice()
    # The transit switches against which the subnets were last validated.
    switches: Switches = field(default_factory=dict)
    # The gateways that the last result of northbound() turns into cold standbys.
    new_standbys: set[str] = field(default_factory=set)

    def __post_init__(self) -> None:
        self.present = [replace(each, subnets=self.networks[each.network].routing.subnets) for each in self.present]

    def transit_switches(self, ic_nb: Session) -> Want:
        """Publish or withdraw this site's subnets. The transaction fails if the other site changes a switch after the overlap check."""
        current = {each["name"]: each for each in select(ic_nb, TRANSIT_SWITCH.name, "name", "external_ids")}
        self.switches = {name: each["external_ids"] for name, each in current.items()}
        if faults := list(overlap_faults(self.present, {name: each.routing for name, each in self.networks.items()}, self.switches)):
            raise InvalidInput(faults)
        key, want = SITE_MARK + self.site.name, Want()
        for peering in self.present:
            want.rows.append(
                row(TRANSIT_SWITCH, (peering.switch,), {"external_ids": Merge({INTERCONNECT_MARK: peering.switch, key: peering.stored()})})
            )
        for peering in self.absent:
            want.rows.append(
                row(TRANSIT_SWITCH, (peering.switch,), {"external_ids": Merge({key: None})})
                if peering.other_side(self.switches)
                else row(TRANSIT_SWITCH, (peering.switch,), state="absent")
            )
        for name in (each.switch for each in (*self.present, *self.absent)):
            marks = {current[name]["_uuid"]: self.switches[name]} if name in current else {}
            want.guards.append(Guard(TRANSIT_SWITCH.name, (("name", "==", name),), frozenset(marks), marks or None))
        return want

    def northbound(self, session: Session) -> Want:
        """Return the site's own rows. In check mode, ovn-ic has not created new transit switches, so their ports are omitted."""
        want = Want(scopes=[scope for each in (*self.present, *self.absent) for scope in rows.scopes(each)], closed=True)
        want.rows += [each for peering in self.absent for each in rows.absent_rows(peering)]
        if not self.present:
            return want
        want.guards += self._validate_routers(session)
        switches = {each["name"] for each in select(session, "Logical_Switch", "name")}
        marks = {each["_uuid"]: each["external_ids"] for each in select(session, "NB_Global", "external_ids")}
        away = {name: left for each in marks.values() for name, left in evacuated(each).items()}
        want.guards.append(Guard("NB_Global", (), frozenset(marks), marks))
        zones = {each["name"]: each["transport_zones"] for each in select(self.site.sb, CHASSIS.name, "name", "transport_zones")}
        selection, layouts = Selection(self.choice, read_chassis(self.site.sb), zones, away), read_layouts(session)
        self.new_standbys = set()
        for peering in self.present:
            current = layouts.get(peering.base, Layout())
            layout = selection.layout(peering.base, current)
            former = {*current.members, *selection.away(peering.base)}.difference(current.reserves.standby)
            self.new_standbys |= former.intersection(layout.reserves.standby)
            want.rows += rows.peering_rows(peering, self.networks[peering.network], peering.remote_subnets(self.switches), layout)
            want.rows += [rows.switch_port(peering)] if peering.switch in switches else []
        return want

    def _validate_routers(self, session: Session) -> list[Guard]:
        """Repeat the overlap check, because other tasks may have added routes, and return the preconditions under which it stays valid."""
        current = read_networks(session, self.networks, {each.switch for each in (*self.present, *self.absent)})
        if faults := list(overlap_faults(self.present, {name: each.routing for name, each in current.items()}, self.switches)):
            raise InvalidInput(faults)
        return [guard for each in current.values() for guard in each.guards]

    def stored_overlaps(self) -> list[Fault]:
        """Return the overlaps between routes that existed before this change."""
        return list(overlap_faults(self.present, {name: each.routing for name, each in self.networks.items()}, self.switches, stored=True))


def membership(site: Site, joined: bool) -> Want:
    """Set or clear the site's name, its route exchange and its stored connection options."""
    return Want(
        [
            row(
                nb.NB_GLOBAL,
                (),
                {
                    "name": site.name if joined else "",
                    "options": Merge(dict.fromkeys(ROUTE_OPTIONS, "true" if joined else None)),
                    "external_ids": Merge({MEMBERSHIP_MARK: json.dumps(site.settings, sort_keys=True) if joined else None}),
                },
            )
        ],
        closed=True,
    )


def _deletion(table: Table, record: Record, parent: Ref | None = None) -> Row:
    named = row(table, (record[table.key[0]],), state="absent", parent=parent)
    return replace(named, ref=Ref(table, named.ref.key, named.ref.scope, pinned=record["_uuid"]))


def zone_rows(site: Site, table: Table, *columns: str) -> list[Record]:
    """Return the site's rows in a table of the interconnection southbound database."""
    return [
        each
        for zone in select(site.ic_sb, ZONE.name, name=site.name)
        for each in select(site.ic_sb, table.name, *table.key, *columns, availability_zone=["uuid", zone["_uuid"]])
    ]


def stale_routes(site: Site, switches: Sequence[str]) -> Want:
    """Delete the site's routes on these switches. ovn-ic keeps advertising them after the site's last port has left a switch."""
    return Want(
        [_deletion(ROUTE, each) for each in zone_rows(site, ROUTE, "transit_switch") if each["transit_switch"] in switches],
        may_have_gone=True,
    )


def exported_rows(site: Site) -> Want:
    """Delete the site with its gateways, ports and routes from the interconnection southbound database."""
    children = [_deletion(table, each) for table in (ROUTE, PORT_BINDING, GATEWAY) for each in zone_rows(site, table)]
    return Want([*children, row(ZONE, (site.name,), state="absent")], may_have_gone=True)


def imported_rows(session: Session) -> Want:
    """Delete the learned routes, remote ports and transit switches that ovn-ic created. A switch with other local ports is kept."""
    learned = {
        each["_uuid"]: each
        for each in select(session, nb.STATIC_ROUTE.name, "ip_prefix", "external_ids")
        if "ic-learned-route" in each["external_ids"]
    }
    remote = {each["_uuid"]: each for each in select(session, nb.LOGICAL_SWITCH_PORT.name, "name", type="remote")}
    want = Want(closed=True, may_have_gone=True)
    for router in select(session, nb.LOGICAL_ROUTER.name, "name", "static_routes"):
        parent = Ref(nb.LOGICAL_ROUTER, (router["name"],), pinned=router["_uuid"])
        want.rows += [_deletion(nb.STATIC_ROUTE, learned[uuid], parent) for uuid in sorted(router["static_routes"] & learned.keys())]
    for switch in select(session, nb.LOGICAL_SWITCH.name, "name", "ports", "other_config"):
        if "interconn-ts" in switch["other_config"]:
            whole = _deletion(nb.LOGICAL_SWITCH, switch)
            ports = [_deletion(nb.LOGICAL_SWITCH_PORT, remote[uuid], whole.ref) for uuid in sorted(switch["ports"] & remote.keys())]
            want.rows += [whole] if len(ports) == len(switch["ports"]) else ports
    return want


def remote_chassis(sb: Session) -> Want:
    """Delete the gateways of other sites from the site's southbound database."""
    return Want(
        [
            row(CHASSIS, (each["name"],), state="absent")
            for each in select(sb, CHASSIS.name, "name", "other_config")
            if each["other_config"].get("is-remote") == "true"
        ]
    )
