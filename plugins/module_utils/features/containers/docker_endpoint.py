# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Complete the configuration of an interface after Docker has moved it into a container.

Docker 28 and later call the driver between the move and the start of the application. With older releases, a thread waits for the move.
"""

from __future__ import annotations

import os
import socket
import sys
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field

from ...errors import OvnError
from ...host.containers.interfaces import configure_interface, read_interfaces, restore_hwaddr
from ...host.containers.records import ContainerNic
from .docker_state import Container
from .routing import Routing

START_SECONDS, POLL_SECONDS = 300, 0.002
# Docker adds the default route shortly after it has moved the interfaces.
ROUTE_DELAYS = (0, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 4, 8)
# How long Docker may take to announce an interface before it calls the driver again.
ANNOUNCEMENT_SECONDS = 5
# Above the kernel's default for IPv6, so that the container's own routes take precedence.
METRIC = 1025
# Docker rewrites the hosts file shortly after it has moved the interfaces.
HOSTS_DELAYS = (0, *[0.01] * 50, *[0.5] * 10)


def log(message: str) -> None:
    """Write an error to the journal."""
    sys.stderr.write(f"<3>{message}\n")


def sandbox_path(daemon: int, key: str) -> str:
    """Return the path of a container's network namespace. The daemon with this process ID may have its own mounts, as in a snap."""
    # /var/run is an absolute symbolic link, which would lead out of the daemon's root.
    return f"/proc/{daemon}/root{os.path.realpath(key)}"


@dataclass
class Attachment:
    """A NIC that joins a container. `interface` is its name on the host, and `addressed` whether Docker knows its addresses."""

    nic: ContainerNic
    interface: str
    netns: str
    addressed: bool
    container: Container | None = None
    # The routes that Docker was told to add.
    routes: Sequence[tuple[str, str | None]] = ()
    # Whether Docker was offered the IPv4 gateway.
    has_gateway: bool = False
    # The MAC address that Docker sets, if it is not that of the NIC.
    copied_hwaddr: str = ""
    configured: bool = False
    # Whether the rules were adapted to a default route.
    routed: bool = False
    left: bool = False
    lock: threading.Lock = field(default_factory=threading.Lock)

    def configure(self) -> None:
        """Configure the interface once it has arrived, and update its rules. Docker accepts no error at this point, so errors are logged."""
        with self.lock:
            if self.left or _is_on_host(self.interface):
                return
            try:
                self.configured = self.configured or self._configure_interface()
                if self.configured:
                    self.routed = Routing(
                        self.nic, self.netns, self.has_gateway, self.container.networks if self.container else {}
                    ).update()
            except OvnError as exc:
                log(f"Cannot configure {self.nic}: {exc}")
                self.configured = self.routed = True

    def _configure_interface(self) -> bool:
        """Return whether the interface is in the container."""
        if not (interface := read_interfaces(self.netns).get(self.copied_hwaddr or self.nic.hwaddr)):
            return False
        if self.copied_hwaddr:
            restore_hwaddr(self.nic, interface["ifname"], self.netns)
        if not self.addressed:
            configure_interface(self.nic, interface["ifname"], self.netns, METRIC + self.nic.order)
        return True

    def configure_when_moved(self, moves_at_once: bool, others: Callable[[], Sequence[Attachment]]) -> None:
        """Wait for the interface, and configure it. `others` returns the container's other NICs, whose rules depend on this one."""
        if self.copied_hwaddr and moves_at_once:
            # Docker 28 fails if the MAC address changes before its first announcement. Its next request normally does the work.
            time.sleep(ANNOUNCEMENT_SECONDS)
        deadline = time.monotonic() + START_SECONDS
        while not (self.configured or self.left):
            if time.monotonic() > deadline:
                log(f"Cannot configure {self.nic}: it did not appear in {self.netns} within {START_SECONDS} s.")
                return
            time.sleep(POLL_SECONDS)
            self.configure()
        for each in others():
            each.configure()
        for delay in ROUTE_DELAYS:
            if not self.routed:
                time.sleep(delay)
                self.configure()
        if self.container and not self.addressed:
            for delay in HOSTS_DELAYS:
                time.sleep(delay)
                self.container.add_hostname(self.nic)


def _is_on_host(name: str) -> bool:
    with suppress(OSError):
        return bool(socket.if_nametoindex(name))
    return False
