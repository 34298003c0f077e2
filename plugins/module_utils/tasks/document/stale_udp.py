# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Describe the tracked UDP connections that a change outdates. They keep their first translation for as long as packets flow.

OVN's option ct_flush covers only removed backends, and acts before the datapath has the new flows, so a fast stream escapes it.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from typing import NamedTuple

from ...connect import Connection
from ...model.marks import NIC_NETWORK_MARK
from ...network.base.addresses import address_and_port
from ...network.state.document import Document, Network
from ...ovsdb import operations as op
from ...reconcile.state.change import Plan, RowChange

# Each filter is a scan of the conntrack table, so more ports than this of one load balancer become one filter without a port.
MAX_PORTS = 16


class Stream(NamedTuple):
    """An item of the option streams of the udp_flush module."""

    source: str | None = None
    nat_source: str | None = None
    destination: str | None = None
    port: int | None = None
    target: str | None = None


def stale_streams(plan: Plan, document: Document) -> list[dict[str, str | int]]:
    """Return the filters for all changed translations in the networks that exist before and after the plan."""
    # The dictionary's own methods do not add all networks to the read set.
    existing = {each.names.base for each in dict.values(document.former.get("networks", {}))}
    networks = {each.names.base: each for each in dict.values(document.networks) if each.names.base in existing}
    found: set[Stream] = set()
    for change in plan.changes if networks else ():
        with suppress(ValueError):  # a row that was damaged by hand translated nothing
            if change.table == "NAT":
                found.update(_of_nat(change, networks))
            elif (
                "vips" in change.columns
                and not change.label.endswith("-tcp")
                and change.label.split()[-1].rpartition("-lb-")[0] in networks
            ):
                found.update(_of_load_balancer(change))
    # A NAT filter also matches the hairpin entry of an instance that sends to its own forward. Only a new connection restores that entry.
    hairpins = {Stream(each.source, destination=each.nat_source) for each in found if each.nat_source}
    return [{key: value for key, value in each._asdict().items() if value} for some in (found, hairpins) for each in sorted(some, key=str)]


def flush_arguments(streams: Iterable[dict[str, str | int]], connection: Connection) -> dict[str, object]:
    """Return the options of the udp_flush module for a change that was just written."""
    with connection.northbound() as session:
        rows = session.read([op.select("NB_Global", [], ["nb_cfg"])])[0]
    return {"streams": list(streams), "nb_cfg": rows[0]["nb_cfg"] if rows else 0}


def _of_nat(change: RowChange, networks: dict[str, Network]) -> Iterator[Stream]:
    row = {name: each.new if change.action == "create" else each.old for name, each in change.columns.items()}
    if row.get("type") != "snat" or change.action == "update":
        return
    if change.action == "delete":
        yield Stream(None if "/" in row["logical_ip"] else row["logical_ip"], row["external_ip"])
    elif network := networks.get(row["external_ids"].get(NIC_NETWORK_MARK)):
        side = network.settings.sides[address_and_port(row["logical_ip"])[0].version]
        if side.nat and side.version in network.outer:
            yield Stream(row["logical_ip"], str(side.nat_address or network.outer[side.version].ip))


def _of_load_balancer(change: RowChange) -> set[Stream]:
    """Select the streams to a removed backend, and all streams to a new VIP, which had no translation or that of a default target."""
    old, new = change.columns["vips"].old, change.columns["vips"].new
    found = set()
    for vip in old.keys() | new.keys():
        address, port = address_and_port(vip)
        for backend in set(old.get(vip, "").split(",")) - set(new.get(vip, "").split(",")):
            found.add(Stream(destination=str(address), port=port, target=str(address_and_port(backend)[0]) if backend else None))
    return found if len({each.port for each in found}) <= MAX_PORTS else {each._replace(port=None) for each in found}
