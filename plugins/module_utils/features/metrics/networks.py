# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Metrics of gateways and load balancers. They compare the northbound configuration with the southbound state."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any

from ...cluster.places import Places, places
from ...health.daemons import select
from ...model.marks import CONFIG_MARK, DRAINED_MARK, KIND_MARK, NETWORK_MARK
from ...network.base.names import Names
from ...network.gateway.demotion import normal_priority
from ...network.state.evacuation import evacuated
from ...network.state.overrides import Overrides
from ...network.state.reserves import Reserves
from ...ovsdb import operations as op
from ...ovsdb.transport import TIMEOUTS
from .exposition import Sample, sample
from .nics import nic_names

UNAVAILABLE = (ConnectionError, *TIMEOUTS)
EMPTY = ["set", []]


def network_metrics(settings: dict[str, Any]) -> Iterator[Sample]:
    """Yield nothing if a local server is down or cut off from its cluster. Other metrics report that, and its data may be outdated."""
    north, south = places(settings, "OVN_Northbound"), places(settings, "OVN_Southbound")
    if not _is_connected(north):
        return
    yield from nic_names(north)
    if _is_connected(south):
        yield from _gateways(north, south)
        yield from _backends(north, south)


def _is_connected(place: Places) -> bool:
    try:
        (rows,) = select(place.socket, place.timeout, "_Server", op.select("Database", [["name", "==", place.database]], ["connected"]))
    except UNAVAILABLE:
        return False
    return any(row["connected"] for row in rows)


def _read(place: Places, *operations: dict[str, Any]) -> list[list[dict[str, Any]]]:
    return [
        [{column: _decode(value) for column, value in row.items()} for row in rows]
        for rows in select(place.socket, place.timeout, place.database, *operations)
    ]


def _decode(value: Any) -> Any:
    """Return a map as a dictionary, and references as a list of UUIDs, even if there is only one. An unset value is an empty list."""
    if not isinstance(value, list):
        return value
    kind, content = value
    if kind == "map":
        return dict(content)
    return [content] if kind == "uuid" else [uuid for _kind, uuid in content]


def _gateways(north: Places, south: Places) -> Iterator[Sample]:
    """A witness is in a group of its own, so it does not count as a gateway."""
    roots, switches, ports, groups, members = _read(
        north,
        op.select("NB_Global", [], ["external_ids"]),
        op.select("Logical_Switch", [["external_ids", "includes", ["map", [[KIND_MARK, "networks"]]]]], ["external_ids"]),
        op.select("Logical_Router_Port", [], ["name"]),
        op.select("HA_Chassis_Group", [], ["name", "ha_chassis", "external_ids"]),
        op.select("HA_Chassis", [], ["_uuid", "chassis_name", "priority", "external_ids"]),
    )
    registered, bindings = _read(
        south,
        op.select("Chassis", [], ["name"]),
        op.select("Port_Binding", [["type", "==", "chassisredirect"], ["chassis", "!=", EMPTY]], ["logical_port"]),
    )
    existing, bound = {row["name"] for row in ports}, {row["logical_port"] for row in bindings}
    used = set()
    for marks in (row["external_ids"] for row in switches):
        names = Names(marks.get(NETWORK_MARK, ""))
        if names.external_router_port in existing:
            used.add(names.chassis_group)
            yield sample(
                "network_gateway_active",
                "Whether a chassis has claimed the gateway port of a network with an uplink.",
                f"cr-{names.external_router_port}" in bound,
                network=_network_name(marks),
            )
    gateways, failed = _members([row for row in groups if row["name"] in used], {row["_uuid"][0]: row for row in members})
    running = {row["name"] for row in registered}
    for name in sorted(gateways.difference(*(evacuated(row["external_ids"]) for row in roots))):
        yield sample(
            "gateway_registered",
            "Whether a gateway or cold standby is registered in the southbound database.",
            name in running,
            chassis=name,
        )
        yield sample("gateway_demoted", "Whether uplink failover ranks a gateway last for any network.", name in failed, chassis=name)


def _members(groups: list[dict[str, Any]], by_uuid: Mapping[str, dict[str, Any]]) -> tuple[set[str], set[str]]:
    """Return the gateways and cold standbys of HA chassis groups, and those that are demoted."""
    gateways: set[str] = set()
    failed: set[str] = set()
    for group in groups:
        rows = [by_uuid[uuid] for uuid in group["ha_chassis"]]
        normal = {row["chassis_name"]: normal_priority(row) for row in rows}
        gateways.update(normal, Reserves.stored(group["external_ids"]).standby)
        failed.update(Overrides.stored(rows).demoted(normal))
    return gateways, failed


def _network_name(marks: Mapping[str, str]) -> str:
    """Return the stored name, or the base name if the stored configuration is damaged."""
    try:
        return str(json.loads(marks[CONFIG_MARK])["name"])
    except (ValueError, LookupError, TypeError):
        return marks[NETWORK_MARK]


def _in_service(south: Places) -> set[tuple[str, str, str, str]]:
    """Return the backends that are online, and those without a status whose port is bound."""
    (monitors,) = _read(
        south, op.select("Service_Monitor", [["status", "!=", "offline"]], ["logical_port", "ip", "port", "protocol", "status"])
    )
    bound = set()
    if not all(row["status"] for row in monitors):
        bound = {row["logical_port"] for row in _read(south, op.select("Port_Binding", [["chassis", "!=", EMPTY]], ["logical_port"]))[0]}
    working = [row for row in monitors if row["status"] == "online" or not row["status"] and row["logical_port"] in bound]
    return {(row["logical_port"], row["ip"], str(row["port"]), row["protocol"] or "tcp") for row in working}


def _backends(north: Places, south: Places) -> Iterator[Sample]:
    """A backend without a logical port cannot be checked, and counts as up. So does one whose first probes are running."""
    balancers, checks = _read(
        north,
        op.select(
            "Load_Balancer",
            [["health_check", "!=", EMPTY]],
            ["name", "protocol", "vips", "ip_port_mappings", "health_check", "external_ids"],
        ),
        op.select("Load_Balancer_Health_Check", [], ["_uuid", "vip"]),
    )
    online = _in_service(south)
    vips = {row["_uuid"][0]: row["vip"] for row in checks}
    for row, vip in ((each, vips[uuid]) for each in balancers for uuid in each["health_check"]):
        protocol = row["protocol"] or "tcp"
        for backend in dict.fromkeys(filter(None, row["vips"].get(vip, "").split(","))):
            address, _colon, port = backend.rpartition(":")
            labels = {"load_balancer": row["name"], "vip": vip, "backend": backend}
            is_drained = address in row["external_ids"].get(DRAINED_MARK, "").split()
            yield sample("load_balancer_backend_drained", "Whether a backend of a load balancer is drained.", is_drained, **labels)
            if is_drained:
                continue
            logical_port = row["ip_port_mappings"].get(address, "").partition(":")[0]
            yield sample(
                "load_balancer_backend_up",
                "Whether a backend of a load balancer passes its health check.",
                not logical_port or (logical_port, address.strip("[]"), port, protocol) in online,
                **labels,
                logical_port=logical_port,
            )
