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
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field

from ...errors import OvnError
from .docker_state import Container
from .interfaces import configure_interface, read_interfaces
from .records import ContainerNic
from .routing import add_routing_rules, is_outranked

START_SECONDS, POLL_SECONDS = 300, 0.002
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
    finished: bool = False
    lock: threading.Lock = field(default_factory=threading.Lock)

    def configure(self) -> None:
        """Configure the interface once, if it has arrived. Docker accepts no error at this point, so errors are logged."""
        with self.lock:
            if self.finished or _is_on_host(self.interface):
                return
            try:
                if not (interface := read_interfaces(self.netns).get(self.nic.hwaddr)):
                    return
                if not self.addressed:
                    configure_interface(self.nic, interface["ifname"], self.netns)
                add_routing_rules(self.nic, interface["ifname"], self.netns, not (self.container and is_outranked(self.nic, self.container.networks)))
            except OvnError as exc:
                log(f"Cannot configure {self.nic}: {exc}")
            self.finished = True

    def configure_when_moved(self) -> None:
        """Wait for the interface, and configure it."""
        deadline = time.monotonic() + START_SECONDS
        while not self.finished:
            if time.monotonic() > deadline:
                log(f"Cannot configure {self.nic}: it did not appear in {self.netns} within {START_SECONDS} s.")
                return
            time.sleep(POLL_SECONDS)
            self.configure()
        if self.container and not self.addressed:
            for delay in HOSTS_DELAYS:
                time.sleep(delay)
                self.container.add_hostname(self.nic)


def _is_on_host(name: str) -> bool:
    with suppress(OSError):
        return bool(socket.if_nametoindex(name))
    return False
