# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the listen addresses that are in effect. A forward without a target has no VIP, and does not answer."""

from __future__ import annotations

import random
from collections.abc import Iterator, Sequence
from ipaddress import ip_address
from typing import Any

from ..model.marks import DRAINED_MARK, FORWARD_MARK, LOAD_BALANCER_MARK, NETWORK_MARK
from ..ovsdb import operations as op
from ..ovsdb.database import Database

Row = dict[str, Any]
# A default target is tested on the first of these TCP ports that has no target of its own.
DEFAULT_PORTS = (80, 443, 22, 9)


def read_listeners(northbound: Database) -> dict[str, dict[str, list[Any]]]:
    """Return the `listen_addresses` and `listen_samples` of the forwards and load balancers on each router, by its network's base name."""
    routers, balancers, nats = northbound.read(
        [
            op.select("Logical_Router", [], ["external_ids", "load_balancer", "nat"]),
            op.select("Load_Balancer", [], ["_uuid", "external_ids", "vips", "protocol", "health_check"]),
            op.select("NAT", [["type", "==", "dnat"]], ["_uuid", "external_ids", "external_ip", "logical_ip"]),
        ]
    )
    translations = [{**row, "vips": {row["external_ip"]: row["logical_ip"]}, "protocol": None} for row in nats]
    rows = {row["_uuid"]: row for row in (*balancers, *translations) if row["external_ids"].keys() & {FORWARD_MARK, LOAD_BALANCER_MARK}}
    networks = {
        router["external_ids"][NETWORK_MARK]: [rows[uuid] for uuid in sorted(router["load_balancer"] | router["nat"]) if uuid in rows]
        for router in routers
        if NETWORK_MARK in router["external_ids"]
    }
    return {
        "listen_addresses": {
            name: sorted({_endpoint(vip)[0] for row in own for vip in row["vips"]} - {""}) for name, own in networks.items()
        },
        "listen_samples": {name: list(_samples(own)) for name, own in networks.items()},
    }


def _samples(rows: Sequence[Row]) -> Iterator[Row]:
    """Yield a random port of each row, with the addresses and ports of its `backends`, and whether their health is `checked`."""
    mapped = {_endpoint(vip) for row in rows if row["protocol"] != "udp" for vip in row["vips"]}
    for row in rows:
        served = [vip for vip, targets in row["vips"].items() if targets]
        for vip in random.sample(served, min(1, len(served))):
            address, port = _endpoint(vip)
            protocol = (row["protocol"] or "tcp") if port else "tcp"
            port = port or next((each for each in DEFAULT_PORTS if (address, each) not in mapped), 0)
            backends = [[target, number or port] for target, number in map(_endpoint, row["vips"][vip].split(",")) if target]
            if address and port and backends and protocol in ("tcp", "udp"):
                yield {
                    "target": address,
                    "protocol": protocol,
                    "port": port,
                    "backends": backends,
                    "checked": bool(row.get("health_check")),
                }


def read_checked_vips(northbound: Database) -> list[dict[str, Any]]:
    """Return the VIPs of the load balancers that have health checks. Each backend is a logical port, an address and a port number.

    Drained backends are omitted.
    """
    found = []
    for row in northbound.read(
        [op.select("Load_Balancer", [["health_check", "!=", ["set", []]]], ["vips", "protocol", "ip_port_mappings", "external_ids"])]
    )[0]:
        ports = {address: mapping.partition(":")[0] for address, mapping in row["ip_port_mappings"].items()}
        drained = row["external_ids"].get(DRAINED_MARK, "").split()
        for vip, targets in row["vips"].items():
            backends = [
                [ports.get(address, ""), address.strip("[]"), port]
                for each in targets.split(",")
                for address, _colon, port in [each.rpartition(":")]
                if address not in drained
            ]
            found.append({"vip": vip, "protocol": row["protocol"] or "tcp", "backends": backends})
    return found


def _endpoint(text: str) -> tuple[str, int]:
    """Return the address, and the port or 0. The address is empty for a value that was damaged by hand, which is reported as drift."""
    address, port = text.rpartition(":")[::2] if "]" in text or text.count(":") == 1 else (text, "0")
    try:
        return (str(ip_address(address.strip("[]"))), int(port)) if 0 <= int(port) <= 0xFFFF else ("", 0)
    except ValueError:
        return "", 0
