# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tunnel_info module: send test frames through the tunnels of a chassis, and report from which peers packets arrive.

OVN runs BFD only for HA chassis groups with several members, so BFD cannot test a host before it joins one.
"""

from __future__ import annotations

import time
from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..arguments import OPEN_VSWITCH_CONNECTION
from ..connect import Connection
from ..errors import Refused
from ..firewall.firewalld import firewalld_warnings
from ..firewall.ports import IKE_PORTS, TUNNEL_PORTS
from ..firewall.ufw import ufw_warnings
from ..ovsdb import operations as op
from ..ovsdb.database import Database
from ..system import xfrm
from .openflow import Bridge, open_bridge
from .path_mtu import SMALL, Probe, answered
from .tunnels import tunnel_interfaces

ARGUMENTS = {
    **OPEN_VSWITCH_CONNECTION,
    "peers": {"type": "list", "elements": "str", "required": True},
    "since": {"type": "dict"},
    "wait_timeout": {"type": "int", "default": 10},
}
# The EtherType is reserved for experiments. The frame has the tunnel key 0, which no logical datapath uses, so the peer counts and drops it.
FRAME = bytes.fromhex("020000000000 020000000001 88b5") + b"overlay.ovn tunnel test".ljust(46)
INTERVAL, MIN_FRAMES = 0.2, 3


@dataclass(frozen=True)
class Tunnel:
    """A tunnel port of the integration bridge."""

    chassis: str
    ofport: int
    remote_ip: str
    port: str
    ipsec: bool


def run_tunnel_info(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Run the tunnel_info module and return its result."""
    connection = Connection.of(params)
    sockets = [Path(each.removeprefix("unix:")) for each in connection.ovs if each.startswith("unix:")]
    stopped = {"changed": False, "running": False, "counters": {}, "tunnels": {}}
    if len(sockets) == len(connection.ovs) and all(map(_is_missing, sockets)):
        return stopped
    with connection.open_vswitch() as session:
        settings: dict[str, str] = next(
            (row["external_ids"] for row in session.read([op.select("Open_vSwitch", [], ["external_ids"])])[0]), {}
        )
        path = Path(sockets[0].parent if sockets else "/var/run/openvswitch", f"{settings.get('ovn-bridge', 'br-int')}.mgmt")
        try:
            with open_bridge(path, params["timeout"]) as bridge:
                return {
                    "changed": False,
                    "running": True,
                    **_probe(session, bridge, {*params["peers"]} - {settings.get("system-id")}, params),
                }
        except (FileNotFoundError, ConnectionRefusedError):
            return stopped
        except OSError as exc:
            raise Refused(
                f"Cannot test the tunnels through {path}: {exc}. Check that ovs-vswitchd works and that the task runs as root."
            ) from exc


def _is_missing(path: Path) -> bool:
    with suppress(PermissionError):
        return not path.exists()
    return False


def _probe(database: Database, bridge: Bridge, peers: set[str], params: dict[str, Any]) -> dict[str, Any]:
    """Send frames until all tunnels are set up or, with the option since, until all have received packets."""
    since, deadline, frames = params["since"], time.monotonic() + params["wait_timeout"], 0
    while True:
        tunnels = list(_tunnels(database, peers))
        for tunnel in tunnels:
            bridge.transmit(tunnel.ofport, FRAME)
        packets = bridge.received_packets()
        counters = {each.remote_ip: packets.get(each.ofport, 0) for each in tunnels}
        heard = {each.chassis for each in tunnels if since is not None and counters[each.remote_ip] > int(since.get(each.remote_ip, 0))}
        silent = [each for each in tunnels if each.chassis not in heard]
        done = peers <= _set_up(tunnels) if since is None else not silent
        # Earlier frames may have missed a tunnel that was not set up yet.
        if done or time.monotonic() >= deadline:
            frames += 1
        if frames >= MIN_FRAMES:
            break
        time.sleep(INTERVAL)
    if since is None:
        return {"counters": counters, "tunnels": {}}
    return {"counters": counters, "tunnels": {**{name: {"receiving": True} for name in heard}, **_diagnose(silent)}}


def _tunnels(database: Database, peers: Collection[str]) -> Iterator[Tunnel]:
    for chassis, row in tunnel_interfaces(database):
        if chassis in peers and (row["ofport"] or 0) > 0:
            options, (number, protocol) = row["options"], TUNNEL_PORTS[row["type"]].split("/")
            yield Tunnel(
                chassis, row["ofport"], options["remote_ip"], f"{options.get('dst_port', number)}/{protocol}", "remote_name" in options
            )


def _set_up(tunnels: list[Tunnel]) -> set[str]:
    """Return the peers to which frames can be sent. With IPsec, the first frames only start the key exchange."""
    encrypted = xfrm.packet_counts()[0] if any(each.ipsec for each in tunnels) else None
    return {each.chassis for each in tunnels if not each.ipsec or encrypted and encrypted[each.remote_ip]}


def _diagnose(silent: list[Tunnel]) -> dict[str, dict[str, Any]]:
    """Return, for each peer from which nothing arrives, whether it answers pings and whether the local firewall blocks it."""
    replies = {probe.target for probe in answered([Probe("", each.remote_ip, SMALL) for each in silent])}
    reports = {}
    for each in sorted(silent, key=lambda tunnel: tunnel.remote_ip in replies):
        ports = [each.port, *(IKE_PORTS if each.ipsec else ())]
        needed = [*ports, *(["esp"] if each.ipsec else [])]
        reports[each.chassis] = {
            "receiving": False,
            "remote_ip": each.remote_ip,
            "ports": needed,
            "answers_ping": each.remote_ip in replies,
            "firewall": ufw_warnings({each.remote_ip: needed}) + firewalld_warnings({each.remote_ip: ports}),
        }
    return reports
