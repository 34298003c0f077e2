# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare a change with what the network configuration does not store: peerings with other sites, and manually added routes."""

from __future__ import annotations

import ipaddress
from collections.abc import Collection
from contextlib import suppress
from functools import partial
from typing import Any

from ...errors import Fault, InvalidInput
from ...model import northbound as nb
from ...model.marks import ENTRY_MARKS, INTERCONNECT_MARK, MEMBERSHIP_MARK
from ...model.rows import Guard
from ...network.base.addresses import Prefix
from ...network.document.compiler import Compiled
from ...ovsdb import operations as op
from ...ovsdb.database import Database
from .questions import Questions

Record = dict[str, Any]


def check_other_routes(database: Database, change: Compiled) -> None:
    """Raise InvalidInput if a new route overlaps another site, and warn if it overlaps a manual route, which may be deliberate.

    Add the precondition that no route is added to these routers concurrently.
    """
    networks = {each.network for each in change.new_routes}
    routers, routes = _read_children(database, change, networks, "static_routes", ["ip_prefix", "policy", "route_table", "external_ids"])
    change.want.guards += [Guard.same_references(nb.LOGICAL_ROUTER.name, router, "static_routes") for router in routers]
    others = {
        name: [(prefix, route["external_ids"].get(INTERCONNECT_MARK)) for route in routes[name] if (prefix := _other_prefix(route))]
        for name in networks
    }
    faults = []
    for new in change.new_routes:
        for prefix, switch in others[new.network]:
            if prefix.overlaps(new.destination.prefix):
                overlap = f"{new.destination} overlaps {prefix}, which the router of network {new.network} reaches through"
                if switch:
                    faults.append(
                        Fault(
                            new.path, f"{overlap} a peering with another site ({switch}). Change the prefix, or delete that peering first."
                        )
                    )
                else:
                    change.document.notices.append(f"{overlap} a manually added route. The longer prefix gets the traffic.")
    if faults:
        raise InvalidInput(faults)


def report_site_peerings(database: Database, change: Compiled) -> None:
    """Warn about deleted networks that are peered with another site."""
    document = change.document
    if not (document.observed.notes and MEMBERSHIP_MARK in dict(document.observed.notes.marks)):
        return
    deleted = sorted(name for (name,) in dict.keys(document.former["networks"]) - dict.keys(document.entries["networks"]))
    for name, ports in _read_children(database, change, deleted, "ports", ["external_ids"])[1].items():
        document.notices += [
            f"The deleted network {name} has a peering with another site ({switch}). That site keeps its routes until the interconnect "
            "module or the site playbook deletes the peering."
            for port in ports
            if (switch := port["external_ids"].get(INTERCONNECT_MARK))
        ]


def _other_prefix(route: Record) -> Prefix | None:
    """Return the destination of a route in the main table, unless it is a default route or derived from the network configuration."""
    if ENTRY_MARKS.intersection(route["external_ids"]) <= {INTERCONNECT_MARK} and route["policy"] != "src-ip" and not route["route_table"]:
        with suppress(ValueError):
            prefix = ipaddress.ip_network(route["ip_prefix"], strict=False)
            return prefix if prefix.prefixlen else None
    return None


def _read_children(
    database: Database, change: Compiled, networks: Collection[str], column: str, columns: list[str]
) -> tuple[list[Record], dict[str, list[Record]]]:
    """Return the routers of stored networks and, by network, the rows that one of their columns references."""
    table = {"ports": nb.LOGICAL_ROUTER_PORT, "static_routes": nb.STATIC_ROUTE}[column]
    questions = Questions(database)
    routers: list[Record] = []
    children: dict[str, list[Record]] = {name: [] for name in networks}

    def take(name: str, rows: list[Record]) -> None:
        routers.extend(rows)
        for uuid in sorted(uuid for row in rows for uuid in row[column]):
            questions.ask(table, [op.by_uuid(uuid)], columns, children[name].extend)

    for name in networks:
        if settings := change.document.former_network((name,)):
            questions.ask_named(nb.LOGICAL_ROUTER, settings.names.router, ["_uuid", "name", column], partial(take, name))
    questions.run()
    return routers, children
