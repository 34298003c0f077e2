# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the state of a chassis's tunnels, and test whether the underlay carries full-size packets."""

from __future__ import annotations

import time
from collections.abc import Collection
from typing import Any

from ..ovsdb import operations as op
from ..ovsdb.database import Database
from .path_mtu import SMALL, Probe, answered

# The bytes that encapsulation adds over IPv4. An IPv6 header is 20 bytes longer.
OVERHEAD = {"geneve": 58, "vxlan": 50, "stt": 72}
# Without up to 3 bytes of padding.
ESP_OVERHEAD = 34
MAX_OTHER_BROKEN = 32
Tunnel = dict[str, Any]


def read_tunnels(database: Database, settle_seconds: float) -> list[Tunnel]:
    """Return the tunnels of ovn-controller, after giving new BFD sessions time to come up."""
    deadline = time.monotonic() + settle_seconds
    while True:
        tunnels = _tunnels(database)
        if time.monotonic() >= deadline or all(each["bfd"] in (None, "up") for each in tunnels):
            return tunnels
        time.sleep(0.5)


def with_peers(tunnels: list[Tunnel], peers: Collection[str] | None) -> list[Tunnel]:
    """Return the tunnels to some chassis, or all tunnels if `peers` is None."""
    names = set(peers or ())
    return [each for each in tunnels if peers is None or each["chassis"] in names]


def reported_tunnels(tunnels: list[Tunnel], peers: Collection[str] | None) -> list[Tunnel]:
    """Return the tunnels to `peers`, and some other tunnels that are known to be broken without a test."""
    broken = [
        each
        for each in tunnels
        if (each["error"] or each["bfd"] not in (None, "up")) and peers is not None and each["chassis"] not in peers
    ]
    return with_peers(tunnels, peers) + broken[:MAX_OTHER_BROKEN]


def tunnel_interfaces(database: Database) -> list[tuple[str, dict[str, Any]]]:
    """Return the remote chassis and the Interface row of each tunnel of ovn-controller."""
    ports, *by_type = database.read(
        [
            op.select("Port", [], ["name", "external_ids"]),
            *(
                op.select("Interface", [["type", "==", kind]], ["name", "type", "ofport", "options", "error", "bfd", "bfd_status"])
                for kind in OVERHEAD
            ),
        ]
    )
    peers = {port["name"]: port["external_ids"].get("ovn-chassis-id", "").rpartition("@")[0] for port in ports}
    return [
        (peers[row["name"]], row)
        for rows in by_type
        for row in sorted(rows, key=lambda row: row["name"])
        if peers.get(row["name"]) and row["options"].get("remote_ip", "flow") != "flow"
    ]


def _tunnels(database: Database) -> list[Tunnel]:
    return [
        {
            "chassis": chassis,
            "type": row["type"],
            "error": row["error"],
            **({"ipsec": True} if "remote_name" in row["options"] else {}),
            "local_ip": row["options"].get("local_ip", ""),
            "remote_ip": row["options"]["remote_ip"],
            "bfd": row["bfd_status"].get("state", "down") if row["bfd"].get("enable") == "true" else None,
        }
        for chassis, row in tunnel_interfaces(database)
    ]


def probe_paths(tunnels: list[Tunnel], mtus: Collection[int]) -> list[dict[str, Any]]:
    """Return, for each tunnel, whether its peer answers pings, and the network MTUs that are too large for the path."""

    def probe(tunnel: Tunnel, mtu: int) -> Probe:
        return Probe(tunnel["local_ip"], tunnel["remote_ip"], mtu + _overhead(tunnel))

    if not mtus:
        return []
    replies = answered([probe(tunnel, mtu) for mtu in sorted({SMALL, *mtus}) for tunnel in tunnels])
    return [
        {
            "chassis": each["chassis"],
            "remote_ip": each["remote_ip"],
            "overhead": _overhead(each),
            "answers": probe(each, SMALL) in replies,
            "failed_mtus": [mtu for mtu in mtus if probe(each, mtu) not in replies],
        }
        for each in tunnels
    ]


def _overhead(tunnel: Tunnel) -> int:
    return OVERHEAD[tunnel["type"]] + (20 if ":" in tunnel["remote_ip"] else 0) + (ESP_OVERHEAD if tunnel.get("ipsec") else 0)
