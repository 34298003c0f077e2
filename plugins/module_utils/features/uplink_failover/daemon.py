# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What the two uplink failover services share: the main loop, database replicas and the protocol with systemd."""

from __future__ import annotations

import os
import socket
import sys
import time
from collections.abc import Callable
from typing import Any

from ...errors import OvnError, Unreachable
from ...ovsdb.replica import await_change, replica
from ...ovsdb.session import Session
from ...system.commands import command_output
from ...system.units import systemctl_command

# Seconds between two checks of a connection, and between two attempts to connect.
TICK = 1.0


def log(message: str) -> None:
    """Write a line to the journal."""
    sys.stderr.write(f"{message}\n")


def notify(state: str) -> None:
    """Send a message to systemd, as described in sd_notify(3)."""
    if address := os.environ.get("NOTIFY_SOCKET"):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as client:
            client.sendto(state.encode(), "\0" + address[1:] if address.startswith("@") else address)


def run_forever(watch: Callable[[], None]) -> None:
    """Call the function again whenever it loses a database. A repeated error is logged once a minute."""
    notify("READY=1")
    logged = None
    while True:
        try:
            watch()
        except (OSError, OvnError) as error:
            notify("WATCHDOG=1\nSTATUS=" + " ".join(str(error).split()))
            if (entry := (str(error), time.monotonic() // 60)) != logged:
                log(str(error))
            logged = entry
            time.sleep(TICK)


def report_working() -> None:
    """Reset the watchdog, and clear the error in the unit's status text."""
    notify("WATCHDOG=1\nSTATUS=")


def will_resume(unit: str) -> bool:
    """Return whether the unit stops for a requested restart or a shutdown of the host, which must not move any gateway."""
    return (
        "restart" in command_output(*systemctl_command("list-jobs", "--no-legend", unit)).split()
        or command_output(*systemctl_command("show", "--value", "--property=SystemState")).strip() == "stopping"
    )


class Watch:
    """A replica of some columns on the server that leads a database."""

    def __init__(self, session: Session, columns: dict[str, list[str]]) -> None:
        self.session, self.idl = session, replica(session, columns)
        self._endpoint, self._checked = session.endpoint, time.monotonic()
        if not await_change(self.idl, time.monotonic() + session.timeout):
            self.close()
            raise Unreachable(f"{self._endpoint} did not send the rows of {session.database}.")

    def rows(self, table: str) -> list[Any]:
        """Return the current rows of a table."""
        return list(self.idl.tables[table].rows.values())

    def changed(self, timeout: float) -> bool:
        """Wait for a change, and return whether there was one. Raise Unreachable if the server fails or stops leading."""
        if time.monotonic() >= self._checked + TICK:
            if not self.session.is_usable() or self.session.endpoint != self._endpoint:
                raise Unreachable(f"{self._endpoint} no longer serves or leads {self.session.database}.")
            self._checked = time.monotonic()
        return await_change(self.idl, time.monotonic() + timeout)

    def close(self) -> None:
        """Disconnect the replica."""
        self.idl.close()
