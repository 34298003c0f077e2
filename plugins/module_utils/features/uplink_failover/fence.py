# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keep the routers of an isolated gateway off the physical network.

A gateway's BFD sessions expire up to an interval apart, so an isolated standby can claim the routers before it has lost the last one. That
write never reaches the database, and ovn-controller keeps the routers' flows while it waits for the reply.

The fence is a lease: drop flows that expire unless they are renewed. A monitor that hangs or dies therefore never blocks a gateway.
"""

from __future__ import annotations

import math
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

from ...health.daemons import CONTROLLER, find_daemon
from ...ovsdb.transport import RpcError
from ...system.commands import CommandError, run
from .daemon import log
from .peers import Peers

# In seconds: the lifetime of the flows, the shortest time between two renewals, and the wait for a daemon.
LEASE, RENEWAL, TIMEOUT = 5, 0.5, 2
OFCTL = "ovs-ofctl", "--no-names", "--protocols=OpenFlow10,OpenFlow13,OpenFlow15"
# "ovnfence" in ASCII.
COOKIE = "0x6f766e66656e6365"
# A false claim needs one session that has expired and another that has not. With a single session, the gateway may be the last one of its
# groups, which OVN keeps active.
MIN_SESSIONS = 2


class Fence:
    """Drops what the routers send to their uplinks while the gateway reaches no other chassis."""

    def __init__(self, ovs_run_folder: Path, run_folder: str) -> None:
        self._ovs_run_folder, self._run_folder = ovs_run_folder, run_folder
        self.is_closed = False
        # Whether the control socket of ovn-controller is known to be in run_folder. It is elsewhere if the daemon runs in a container.
        self._sees_controller = False
        self._renewed = -math.inf
        self._bridges: set[str] = set()
        self._error = ""

    def follow(self, peers: Peers) -> None:
        """Decide whether the fence is closed. Sessions that are only starting do not close it."""
        if peers.reachable:
            closed = False
        elif peers.count >= MIN_SESSIONS:
            closed = self.is_closed or peers.has_expired
        else:
            # A stopping ovn-controller deletes its tunnels, but not its flows.
            closed = self.is_closed and self._controller_is_outdated()
        if closed != self.is_closed:
            log(f"This gateway {'reaches no other chassis, and fences' if closed else 'no longer fences'} its routers.")
        self.is_closed = closed

    def renew(self, ports: Mapping[str, Sequence[int]]) -> None:
        """Extend the lease for these OpenFlow ports of each bridge, if that is due."""
        if time.monotonic() < self._renewed + RENEWAL:
            return
        self._renewed = time.monotonic()
        for bridge, numbers in ports.items():
            self._bridges.add(bridge)
            flows = (f"cookie={COOKIE},priority=65535,hard_timeout={LEASE},in_port={number},actions=drop\n" for number in numbers)
            self._ofctl("add-flows", bridge, "-", stdin="".join(flows))
        if not self._sees_controller:
            self._controller_is_outdated()

    def release(self) -> None:
        """End the lease early, because OVN returns the routers as soon as a session is up."""
        self._renewed = -math.inf
        while self._bridges:
            self._ofctl("del-flows", self._bridges.pop(), f"cookie={COOKIE}/-1")

    def _controller_is_outdated(self) -> bool:
        """Return whether ovn-controller is known to be stopped, hung or without its database."""
        try:
            if controller := find_daemon(self._run_folder, CONTROLLER, TIMEOUT):
                self._sees_controller = True
                return not controller.is_connected("connection-status")
        except (OSError, RpcError):
            pass
        return self._sees_controller

    def _ofctl(self, command: str, bridge: str, argument: str, stdin: str = "") -> None:
        """Log a new error, which must not stop the monitor's other work."""
        try:
            run(*OFCTL, command, f"unix:{self._ovs_run_folder}/{bridge}.mgmt", argument, stdin=stdin, timeout=TIMEOUT)
        except CommandError as error:
            if error.reason != self._error:
                log(error.reason)
            self._error = error.reason
