# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn about static routes that low-level modules add to a network's router if they overlap the routes to its NICs or peers."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator
from contextlib import suppress

from ..errors import Fault
from ..model import northbound as nb
from ..model.marks import INTERCONNECT_MARK, NETWORK_MARK, NIC_MARK, PEER_MARK
from ..ovsdb import operations as op
from ..ovsdb.database import Database
from ..reconcile.state.change import Plan, RowChange

USERS = {NIC_MARK: "the NIC", PEER_MARK: "the peering", INTERCONNECT_MARK: "the peering"}


def overlapping_routes(plan: Plan, northbound: Database) -> Iterator[Fault]:
    """Yield a warning for each overlap. Default routes, source routes and other route tables are exempt."""
    added: dict[str, list[RowChange]] = {}
    for change in plan.changes:
        if change.table == nb.STATIC_ROUTE.name and change.action == "create" and change.holder:
            values = {name: column.new for name, column in change.columns.items()}
            if values.get("policy") != "src-ip" and not values.get("route_table"):
                added.setdefault(change.holder[1], []).append(change)
    if not added:
        return
    queries = [op.select(nb.LOGICAL_ROUTER.name, [op.by_uuid(uuid)], ["_uuid", "static_routes", "external_ids"]) for uuid in added]
    for router in (row for rows in northbound.read_in_pieces(queries) for row in rows if NETWORK_MARK in row["external_ids"]):
        routes = northbound.read_in_pieces(
            [op.select(nb.STATIC_ROUTE.name, [op.by_uuid(uuid)], ["ip_prefix", "external_ids"]) for uuid in sorted(router["static_routes"])]
        )
        managed = [
            (row["ip_prefix"], f"{user} {row['external_ids'][key]}")
            for rows in routes
            for row in rows
            for key, user in USERS.items()
            if key in row["external_ids"]
        ]
        for change in added[router["_uuid"]]:
            new = change.columns["ip_prefix"].new
            yield from (
                change.wanted.fault("ip_prefix", f"{new} overlaps {prefix}, which is routed to {user}. The longer prefix gets the traffic.")
                for prefix, user in managed
                if _overlaps(new, prefix)
            )


def _overlaps(new: str, existing: str) -> bool:
    with suppress(ValueError):
        prefix = ipaddress.ip_network(new, strict=False)
        return prefix.prefixlen > 0 and prefix.overlaps(ipaddress.ip_network(existing, strict=False))
    return False
