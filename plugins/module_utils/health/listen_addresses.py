# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the listen addresses that are in effect. A forward without a target has no VIP, and does not answer."""

from __future__ import annotations

from ipaddress import ip_address
from typing import Any

from ..model.marks import FORWARD_MARK, LOAD_BALANCER_MARK, NETWORK_MARK
from ..ovsdb import operations as op
from ..ovsdb.database import Database


def read_listen_addresses(northbound: Database) -> dict[str, list[str]]:
    """Return the addresses of the forwards and load balancers on each network's router, by the network's base name."""
    routers, balancers, nats = northbound.read(
        [
            op.select("Logical_Router", [], ["external_ids", "load_balancer", "nat"]),
            op.select("Load_Balancer", [], ["_uuid", "external_ids", "vips"]),
            op.select("NAT", [["type", "==", "dnat"]], ["_uuid", "external_ids", "external_ip"]),
        ]
    )
    addresses = {
        row["_uuid"]: set(map(_address, row["vips"] if "vips" in row else [row["external_ip"]]))
        for row in (*balancers, *nats)
        if row["external_ids"].keys() & {FORWARD_MARK, LOAD_BALANCER_MARK}
    }
    return {
        row["external_ids"][NETWORK_MARK]: sorted(
            {each for uuid in row["load_balancer"] | row["nat"] for each in addresses.get(uuid, ()) if each}
        )
        for row in routers
        if NETWORK_MARK in row["external_ids"]
    }


def read_checked_vips(northbound: Database) -> list[dict[str, Any]]:
    """Return the VIPs of the load balancers that have health checks. Each backend is a logical port, an address and a port number."""
    found = []
    for row in northbound.read(
        [op.select("Load_Balancer", [["health_check", "!=", ["set", []]]], ["vips", "protocol", "ip_port_mappings"])]
    )[0]:
        ports = {address: mapping.partition(":")[0] for address, mapping in row["ip_port_mappings"].items()}
        for vip, targets in row["vips"].items():
            backends = [
                [ports.get(address, ""), address.strip("[]"), port]
                for each in targets.split(",")
                for address, _colon, port in [each.rpartition(":")]
            ]
            found.append({"vip": vip, "protocol": row["protocol"] or "tcp", "backends": backends})
    return found


def _address(vip: str) -> str:
    """Return the address of a VIP, or an empty string for one that was damaged by hand, which is reported as drift."""
    try:
        return str(ip_address(vip.rpartition(":")[0].strip("[]") if "]" in vip or vip.count(":") == 1 else vip))
    except ValueError:
        return ""
