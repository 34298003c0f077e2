# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Inspect what a chassis needs to forward packets: the loaded flows, and the interfaces of NICs and uplinks."""

from __future__ import annotations

import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from ..ovsdb import operations as op
from ..ovsdb.database import Database
from .daemons import awaits_flow_restore, find_daemon
from .openflow import open_bridge
from .probes import answers_arp, is_local
from .tunnels import tunnel_interfaces

Row = dict[str, Any]


def read_forwarding(database: Database, params: dict[str, Any], wait: float) -> Row:
    """Return the subset `forwarding` of health_info, after giving a restarted daemon `wait` seconds to install its flows."""
    deadline = time.monotonic() + wait
    while True:
        switch = Switch(database, params)
        state = switch.integration_bridge()
        if state["has_flows"] and not state["flow_restore_wait"] or time.monotonic() >= deadline:
            return {**state, "nics_down": dict(switch.nics_down()), "uplinks": {each["name"]: switch.uplink(each) for each in params["uplinks"]}}
        time.sleep(0.5)


class Switch:
    """A snapshot of the Open vSwitch database."""

    def __init__(self, database: Database, params: dict[str, Any]) -> None:
        roots, bridges, ports, interfaces = database.read([
            op.select("Open_vSwitch", [], ["external_ids", "other_config"]), op.select("Bridge", [], ["name", "ports"]),
            op.select("Port", [], ["_uuid", "interfaces", "external_ids"]),
            op.select("Interface", [], ["_uuid", "name", "type", "admin_state", "link_state", "mtu", "external_ids"]),
        ])
        rows = {row["_uuid"]: row for row in (*ports, *interfaces)}
        self._root, self._folder, self._timeout = roots[0], Path(params["ovs_run_folder"]), params["timeout"]
        self._name = self._root["external_ids"].get("ovn-bridge", "br-int")
        # The interfaces of each bridge, without the patch ports of ovn-controller.
        self._interfaces = {bridge["name"]: [rows[each] for port in bridge["ports"] if "ovn-localnet-port" not in rows[port]["external_ids"]
                                             for each in rows[port]["interfaces"]] for bridge in bridges}
        self._tunnels = {row["ofport"]: row["options"]["remote_ip"] for _chassis, row in tunnel_interfaces(database) if (row["ofport"] or 0) > 0}

    def integration_bridge(self) -> Row:
        with open_bridge(self._folder / f"{self._name}.mgmt", self._timeout) as bridge:
            has_flows = bridge.default_flows() > 0 and self._tunnels.keys() <= {flow.in_port for flow in bridge.flows(table=0)}
            packets = bridge.received_packets()
        vswitchd = find_daemon(str(self._folder), "ovs-vswitchd", self._timeout)
        return {"bridge": self._name, "has_flows": has_flows,
                "flow_restore_wait": awaits_flow_restore(vswitchd, self._root["other_config"], self._root["external_ids"]),
                "counters": {address: packets.get(port, 0) for port, address in self._tunnels.items()}}

    def nics_down(self) -> Iterator[tuple[str, Row]]:
        """Yield the logical ports that have no working interface. OVN keeps them up for as long as an interface has a port number."""
        attached = [(port, _link(row)) for row in self._interfaces.get(self._name, ()) if (port := row["external_ids"].get("iface-id"))]
        working = {port for port, link in attached if link["state"] == "up"}
        yield from ((port, link) for port, link in attached if port not in working)

    def uplink(self, uplink: Row) -> Row | None:
        """Return the state of the bridge that an uplink is mapped to, or None if there is no such bridge."""
        mappings = dict(each.strip().partition(":")[::2] for each in self._root["external_ids"].get("ovn-bridge-mappings", "").split(","))
        name = mappings.get(uplink["name"])
        if name not in self._interfaces:
            return None
        with open_bridge(self._folder / f"{name}.mgmt", self._timeout) as bridge:
            has_flows = bool(bridge.flows(table=0))
        is_router = any(map(is_local, uplink["gateways"]))
        rows = sorted((row for row in self._interfaces[name] if is_router or row["name"] != name), key=lambda row: row["name"])
        devices = [row["name"] for row in rows if row["type"] in ("", "system") and _link(row)["state"] == "up"]
        gateway = next((each for each in uplink["gateways"] if ":" not in each), "")
        testable = devices and gateway and not is_router and all(row["type"] in ("", "system", "internal") for row in rows)
        return {"bridge": name, "has_flows": has_flows, "interfaces": [_link(row) for row in rows],
                "gateway_answers": answers_arp(devices, gateway, uplink["vlan"]) if testable else None}


def _link(row: Row) -> Row:
    state = {"up": "up" if row["link_state"] == "up" else "no carrier", "down": "down"}.get(row["admin_state"], "missing")
    # The userspace datapath reports a deleted interface as down.
    if state == "down" and row["type"] in ("", "system") and not Path("/sys/class/net", row["name"]).exists():
        state = "missing"
    # Open vSwitch cannot see the state of an internal port that was moved into a network namespace.
    return {"name": row["name"], "state": "up" if row["type"] == "internal" else state, "mtu": row["mtu"]}
