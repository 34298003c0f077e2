# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Watch the cables of the Linux bridges of a host."""

from __future__ import annotations

import errno
import socket

from ...host.links.cables import Devices, find_cables, read_devices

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
            self._devices = read_devices()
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
