# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Determine whether the uplinks of a host have a carrier. Where the interfaces do not prove it either way, the state is unknown."""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from ..host.links.names import MARK, uplink_pair
from ..system.commands import command_output
from .forwarding import Row, Switch
from .probes import is_local

UP, FAILED, UNKNOWN = "up", "failed", "unknown"
# The types of Open vSwitch interfaces that have a carrier. The dummy datapath simulates one.
PHYSICAL_TYPES = ("", "system", "dpdk", "afxdp", "afxdp-nonpmd", "dummy")
# Interfaces of these kinds may belong to guests, so their carrier says nothing about the other ports of a bridge.
GUEST_KINDS = ("veth", "tun")
POLL = 0.5


def read_carrier(snapshot: Callable[[], Switch], uplinks: Sequence[Row], wait: float) -> dict[str, Any]:
    """Return the subset `carrier` of health_info, after giving failed uplinks `wait` seconds to negotiate a link."""
    deadline = time.monotonic() + wait
    while True:
        switch = snapshot()
        listing = command_output("ip", "-json", "-details", "link", "show")
        devices = {each["ifname"]: each for each in json.loads(listing or "[]") if each}
        states = {each["name"]: _uplink(switch, devices, each) for each in uplinks}
        if all(each["state"] != FAILED for each in states.values()) or time.monotonic() >= deadline:
            return {"system_id": switch.system_id, "uplinks": states}
        time.sleep(POLL)


def _uplink(switch: Switch, devices: Mapping[str, Row], uplink: Row) -> Row:
    """Return the `state` of an uplink and the `interfaces` that connect it. A host that is the uplink's router needs no carrier."""
    bridge = switch.mapped_bridge(uplink["name"])
    if not bridge or any(map(is_local, uplink["gateways"])):
        return {"state": UNKNOWN, "interfaces": []}
    inner, outer = uplink_pair(uplink["name"])
    links = []
    for link in switch.links(bridge):
        name = link["name"]
        if link["type"] == "internal" and (name == bridge or name in devices):
            continue
        if name == outer and link["state"] == UP:
            links += _bridge_ports(devices, devices.get(inner, {}).get("master"))
        elif link["type"] not in PHYSICAL_TYPES or (link["state"] == UP and _is_on_bridge(switch, devices, name)):
            links.append({"name": name, "state": UNKNOWN})
        else:
            links.append({"name": name, "state": link["state"]})
    return {"state": _state(links, devices), "interfaces": sorted(links, key=lambda link: link["name"])}


def _state(links: Sequence[Row], devices: Mapping[str, Row]) -> str:
    working = [link["name"] for link in links if link["state"] == UP]
    if not working:
        return FAILED if links and all(link["state"] != UNKNOWN for link in links) else UNKNOWN
    has_physical = any(_kind(devices, name) not in GUEST_KINDS for name in working)
    return UP if has_physical or len(working) == len(links) else UNKNOWN


def _bridge_ports(devices: Mapping[str, Row], bridge: str | None) -> list[Row]:
    """Return the ports of a Linux bridge, without those that connect it to OVN."""
    return [
        {"name": name, "state": UP if "LOWER_UP" in each["flags"] else "no carrier" if "UP" in each["flags"] else "down"}
        for name, each in devices.items()
        if bridge and each.get("master") == bridge and not each.get("ifalias", "").startswith(f"{MARK} uplink ")
    ]


def _is_on_bridge(switch: Switch, devices: Mapping[str, Row], name: str) -> bool:
    """Return whether an interface is a VLAN on a bridge, which has a carrier even without a cable."""
    lower = devices.get(name, {}).get("link", "")
    return _kind(devices, lower) == "bridge" or lower in switch.bridges


def _kind(devices: Mapping[str, Row], name: str) -> str:
    return str(devices.get(name, {}).get("linkinfo", {}).get("info_kind", ""))
