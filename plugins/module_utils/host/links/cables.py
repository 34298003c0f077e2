# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the cables of a Linux bridge: the ports that lead to the physical network. Any other port gives the bridge itself a carrier."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

from ...system.commands import command_output
from .names import MARK

# The output of "ip link", by interface name.
Devices = Mapping[str, Mapping[str, Any]]
# A physical interface has no kind, unless it is a port of an embedded switch.
CABLE_KINDS = ("", "dsa", "bond", "team")
# Guests and OVN's own veth pairs. A veth that is the cable of a container cannot be told from these.
LOCAL_KINDS = ("veth", "tun", "dummy")


def read_devices() -> Devices:
    """Return no interfaces if ip fails or prints invalid JSON. It does not escape all control characters of an alias."""
    try:
        listing = json.loads(command_output("ip", "-json", "-details", "link", "show"), strict=False)
    except ValueError:
        return {}
    return {each["ifname"]: each for each in listing if each}


def find_cables(devices: Devices, bridge: str) -> list[str] | None:
    """Return the cables of a bridge, or None if its traffic may leave another way: through a tunnel, or the routes of a managed bridge."""
    if kind_of(devices.get(bridge, {})) != "bridge" or devices[bridge].get("ifalias", "").startswith(f"{MARK} bridge "):
        return None
    cables = []
    for name, port in devices.items():
        if port.get("master") != bridge or kind_of(port) in LOCAL_KINDS:
            continue
        lower = _below_vlans(devices, name)
        found = [name] if lower and kind_of(devices[lower]) in CABLE_KINDS else find_cables(devices, lower)
        if not found:
            return None
        cables += found
    return cables


def _below_vlans(devices: Devices, name: str) -> str:
    """Return the interface that carries a VLAN, or any other interface itself. The name is empty if it is in another namespace."""
    while kind_of(devices.get(name, {})) == "vlan":
        name = devices[name].get("link") or ""
    return name if name in devices else ""


def kind_of(device: Mapping[str, Any]) -> str:
    return str(device.get("linkinfo", {}).get("info_kind", ""))
