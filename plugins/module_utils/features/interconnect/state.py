# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the state of a site's interconnection from its own databases and from the interconnection databases."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from typing import Any

from ...arguments import CONNECTION, endpoints, merge
from ...connect import Connection
from ...model.marks import INTERCONNECT_MARK, KIND_MARK, MEMBERSHIP_MARK, NETWORK_MARK
from ...model.rows import Guard
from ...network.base.addresses import Prefix
from ...network.base.memory import recalled
from ...network.base.names import Names
from ...network.state.reserves import Reserves
from ...ovsdb import operations as op
from ...ovsdb.session import Session
from . import client
from .layout import Layout
from .peering import Peering, Routing, Switches, load, prefixes

ARGUMENTS = merge(CONNECTION, client.CONNECTION, {"sb_connection": endpoints("OVN_SB_DB", "unix:/var/run/ovn/ovnsb_db.sock")})
Record = dict[str, Any]


@dataclass(frozen=True)
class Site:
    """A site's name, the options with which it connects to the interconnection databases, and its four sessions."""

    name: str
    settings: dict[str, Any]
    nb: Session
    sb: Session
    ic_nb: Session
    ic_sb: Session


@dataclass(frozen=True)
class Network:
    """A local network with the MAC address and, by IP version, the addresses of its router."""

    names: Names
    mac: str
    addresses: dict[int, str]
    routing: Routing
    # The preconditions that the router's destinations have not changed since they were read.
    guards: tuple[Guard, ...] = ()


def select(session: Session, table: str, *columns: str, **equal: Any) -> list[Record]:
    """Return the UUID and some columns of the rows that have the given values."""
    return session.read([op.select(table, [[column, "==", value] for column, value in equal.items()], ["_uuid", *columns])])[0]


def read_membership(params: dict[str, Any]) -> tuple[str, dict[str, Any]]:
    """Return the site's name and its stored connection options, which are empty unless this collection interconnected the site."""
    with Connection.of(params).northbound() as session:
        rows = select(session, "NB_Global", "name", "external_ids")
    return (rows[0]["name"], json.loads(rows[0]["external_ids"].get(MEMBERSHIP_MARK, "{}"))) if rows else ("", {})


@contextmanager
def open_site(name: str, params: dict[str, Any], stored: dict[str, Any]) -> Iterator[Site]:
    """Open the sessions of a site. Connection options that the task omits are taken from C(stored)."""
    local, settings = Connection.of(params), {option: params[option] or stored.get(option) for option in client.CONNECTION}
    sessions = [local.northbound(), local.southbound(), *(client.connect(database, {**params, **settings}) for database in client.OPTION)]
    with ExitStack() as stack:
        yield Site(name, settings, *map(stack.enter_context, sessions))


def read_switches(ic_nb: Session) -> dict[str, dict[str, str]]:
    """Return the external_ids of each transit switch."""
    return {row["name"]: row["external_ids"] for row in select(ic_nb, "Transit_Switch", "name", "external_ids")}


def read_gateways(ic_sb: Session) -> dict[str, str]:
    """Return the site of each interconnection gateway."""
    zones, gateways = ic_sb.read(
        [op.select("Availability_Zone", [], ["_uuid", "name"]), op.select("Gateway", [], ["name", "availability_zone"])]
    )
    names = {row["_uuid"]: row["name"] for row in zones}
    return {row["name"]: names[row["availability_zone"]] for row in gateways}


def read_chassis(sb: Session) -> dict[str, bool]:
    """Return the local chassis, and for each whether it is enabled as an interconnection gateway."""
    return {
        row["name"]: row["other_config"].get("is-interconn") == "true"
        for row in select(sb, "Chassis", "name", "other_config")
        if row["other_config"].get("is-remote") != "true"
    }


def read_layouts(nb: Session) -> dict[str, Layout]:
    """Return the chassis of each peering by the name of its HA chassis group."""
    groups, chassis = nb.read(
        [
            op.select("HA_Chassis_Group", [], ["name", "ha_chassis", "external_ids"]),
            op.select("HA_Chassis", [], ["_uuid", "chassis_name", "priority"]),
        ]
    )
    by_uuid = {row["_uuid"]: (row["chassis_name"], row["priority"]) for row in chassis}
    members = {group["name"]: dict(by_uuid[uuid] for uuid in group["ha_chassis"]) for group in groups}
    layouts = {}
    for group in (each for each in groups if INTERCONNECT_MARK in each["external_ids"]):
        witnesses = members.get(Names(group["name"]).witness_group)
        reserves = Reserves.stored(group["external_ids"])
        layouts[group["name"]] = Layout(members[group["name"]], reserves, None if witnesses is None else tuple(witnesses))
    return layouts


def read_peerings(site: Site, switches: Switches) -> dict[str, Peering]:
    """Return the site's peerings by switch name. After an interrupted task or a restore, only one of the databases may have a peering."""
    stored = [*switches.values(), *(row["external_ids"] for row in select(site.nb, "Logical_Router", "external_ids"))]
    return {peering.switch: peering for external_ids in stored if (peering := load(external_ids, site.name))}


def read_networks(nb: Session, wanted: Collection[str], rewritten: Collection[str]) -> dict[str, Network]:
    """Return the wanted networks that exist and have a router. The routes of the peerings in C(rewritten) are ignored."""
    if not wanted:
        return {}
    switches, routers, ports, routes = nb.read(
        [
            op.select("Logical_Switch", [["external_ids", "includes", ["map", [[KIND_MARK, "networks"]]]]], ["external_ids"]),
            op.select("Logical_Router", [], ["_uuid", "name", "ports", "static_routes"]),
            op.select("Logical_Router_Port", [], ["_uuid", "name", "mac", "networks"]),
            op.select("Logical_Router_Static_Route", [], ["_uuid", "ip_prefix", "output_port", "external_ids"]),
        ]
    )
    named = {row["name"]: row for row in (*routers, *ports)}
    networks = {}
    for marks in (row["external_ids"] for row in switches):
        name, names = (recalled(marks, {}) or {}).get("name", ""), Names(marks.get(NETWORK_MARK, ""))
        if name not in wanted or not {names.router, names.internal_router_port} <= named.keys():
            continue
        port = named[names.internal_router_port]
        addresses = {6 if ":" in text else 4: text.partition("/")[0] for text in port["networks"]}
        own = [
            text
            for version in addresses
            for row in select(nb, "Address_Set", "addresses", name=names.routes(version))
            for text in row["addresses"]
        ]
        others = [
            (prefix, f"the uplink of {name}") for prefix in _destinations(named.get(names.external_router_port, {}).get("networks", ()))
        ]
        outgoing = [
            (prefix, row["external_ids"].get(INTERCONNECT_MARK, ""))
            for row in routes
            if row["_uuid"] in named[names.router]["static_routes"] and row["output_port"] != port["name"]
            for prefix in _destinations([row["ip_prefix"]])
        ]
        others += [(prefix, f"another peer or route of {name}") for prefix, switch in sorted(outgoing, key=str) if switch not in rewritten]
        routing = Routing(prefixes(map(str, _destinations(own))), tuple(others), frozenset(outgoing))
        connected = [named[each] for each in (names.internal_router_port, names.external_router_port) if each in named]
        networks[name] = Network(names, port["mac"], addresses, routing, tuple(_guards(named[names.router], connected)))
    return networks


def _guards(router: Record, ports: Iterable[Record]) -> Iterator[Guard]:
    yield from (Guard.same_references("Logical_Router", router, column) for column in ("ports", "static_routes"))
    for port in ports:
        where = ("_uuid", "==", ("uuid", port["_uuid"])), ("networks", "==", ("set", tuple(sorted(port["networks"]))))
        yield Guard("Logical_Router_Port", where, frozenset([port["_uuid"]]))


def _destinations(texts: Iterable[str]) -> Iterator[Prefix]:
    """Yield the valid prefixes other than default routes."""
    for text in sorted(texts):
        with suppress(ValueError):
            yield from (prefix for prefix in prefixes([text]) if prefix.prefixlen)
