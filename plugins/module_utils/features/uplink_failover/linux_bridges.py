# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the cables of a Linux bridge: the ports that lead to the physical network. Any other port gives the bridge itself a carrier."""

from __future__ import annotations

import errno
import json
import socket
from collections.abc import Mapping
from typing import Any

from ...host.links.names import MARK
from ...system.commands import command_output

# The output of "ip link", by interface name.
Devices = Mapping[str, Mapping[str, Any]]
# A physical interface has no kind, unless it is a port of an embedded switch.
CABLE_KINDS = ("", "dsa", "bond", "team")
# Guests and OVN's own veth pairs. A veth that is the cable of a container cannot be told from these.
LOCAL_KINDS = ("veth", "tun", "dummy")
RTMGRP_LINK = 1


class LinuxBridges:
    """The bridges of this host. The interfaces are listed on demand, and again only after the kernel has announced a change."""

    def __init__(self) -> None:
        self._events: socket.socket | None = None
        self._devices: Devices = {}
        self._cables: dict[str, list[str]] = {}

    def master(self, port: str) -> str | None:
        """Return the bridge that an interface belongs to."""
        return self._current().get(port, {}).get("master")

    def carriers(self, bridge: str) -> dict[str, bool]:
        """Return whether each cable of a bridge has a carrier. The result is empty if no cable is known to be its only way out."""
        devices = self._current()
        cables = find_cables(devices, bridge)
        # NetworkManager removes a port from its bridge a few seconds after it has lost its carrier.
        self._cables[bridge] = [] if cables is None else cables or self._cables.get(bridge, [])
        return {name: "LOWER_UP" in devices.get(name, {}).get("flags", ()) for name in self._cables[bridge]}

    def close(self) -> None:
        """Stop listening to the kernel."""
        if self._events:
            self._events.close()

    def _current(self) -> Devices:
        if self._has_changed() or not self._devices:
            self._devices = _read_devices()
        return self._devices

    def _has_changed(self) -> bool:
        if self._events is None:
            self._events = socket.socket(socket.AF_NETLINK, socket.SOCK_RAW | socket.SOCK_NONBLOCK, socket.NETLINK_ROUTE)
            self._events.bind((0, RTMGRP_LINK))
        changed = False
        while True:
            try:
                self._events.recv(1)
            except BlockingIOError:
                return changed
            except OSError as error:
                # The kernel reports once that it has dropped events.
                if error.errno != errno.ENOBUFS:
                    raise
            changed = True


def _read_devices() -> Devices:
    """Return no interfaces if ip fails or prints invalid JSON. It does not escape all control characters of an alias."""
    try:
        listing = json.loads(command_output("ip", "-json", "-details", "link", "show"), strict=False)
    except ValueError:
        return {}
    return {each["ifname"]: each for each in listing if each}


def find_cables(devices: Devices, bridge: str) -> list[str] | None:
    """Return the cables of a bridge, or None if its traffic may leave another way: through a tunnel, or the routes of a managed bridge."""
    if _kind(devices.get(bridge, {})) != "bridge" or devices[bridge].get("ifalias", "").startswith(f"{MARK} bridge "):
        return None
    cables = []
    for name, port in devices.items():
        if port.get("master") != bridge or _kind(port) in LOCAL_KINDS:
            continue
        lower = _below_vlans(devices, name)
        found = [name] if lower and _kind(devices[lower]) in CABLE_KINDS else find_cables(devices, lower)
        if not found:
            return None
        cables += found
    return cables


def _below_vlans(devices: Devices, name: str) -> str:
    """Return the interface that carries a VLAN, or any other interface itself. The name is empty if it is in another namespace."""
    while _kind(devices.get(name, {})) == "vlan":
        name = devices[name].get("link") or ""
    return name if name in devices else ""


def _kind(device: Mapping[str, Any]) -> str:
    return str(device.get("linkinfo", {}).get("info_kind", ""))
