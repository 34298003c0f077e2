# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Query ovn-northd, ovn-controller and the database servers through their local sockets."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..cluster.control import ask
from ..ovsdb.transport import RpcError
from ..system.flow_restore import MANAGED_RESTORE

NORTHD, CONTROLLER = "ovn-northd", "ovn-controller"
VERSION = re.compile(r"\d+\.\d+\.\d+")


@dataclass(frozen=True)
class Daemon:
    """A running daemon and its control socket."""

    socket: Path
    timeout: float
    version: str

    def ask(self, command: str, *arguments: str) -> str:
        """Run an ovn-appctl command and return its output. Raise OSError if the daemon has stopped or does not respond."""
        output = ask(self.socket, self.timeout, command, *arguments)
        if output is None:
            raise ConnectionError(f"the daemon at {self.socket} has stopped")
        return output.strip()

    def is_connected(self, command: str) -> bool:
        """Return whether a command such as connection-status reports a database connection."""
        return self.ask(command) == "connected"

    def counter(self, name: str) -> int:
        """Return the value of a coverage counter."""
        return int(self.ask("coverage/read-counter", name))


def find_daemon(run_folder: str, name: str, timeout: float) -> Daemon | None:
    """Return the daemon, or None if it is not running. Sockets that crashed processes left behind are skipped."""
    for socket in sorted(Path(run_folder).glob(f"{name}.*ctl")):
        if version := VERSION.search(ask(socket, timeout, "version") or ""):
            return Daemon(socket, timeout, version[0])
    return None


def awaits_flow_restore(vswitchd: Daemon | None, other_config: Mapping[str, str], external_ids: Mapping[str, str]) -> bool:
    """Return whether flow-restore-wait blocks new connections, now or after the next restart of ovs-vswitchd.

    Some ovn-controller releases, such as 26.03.1, keep the flag set on gateways and clear it briefly after each restart. ovs-vswitchd then
    starts its revalidator threads and ignores the flag.
    """
    if other_config.get("flow-restore-wait") != "true":
        return False
    return not (external_ids.get(MANAGED_RESTORE) == "true" and vswitchd and "revalidators:" in vswitchd.ask("memory/show"))


def select(socket: Path, timeout: float, database: str, *operations: dict[str, Any]) -> list[list[dict[str, Any]]]:
    """Return the rows of each select operation in OVSDB notation. Raise OSError or RpcError if the server does not provide them."""
    results = ask(socket, timeout, "transact", database, *operations)
    if results is None:
        raise ConnectionError(f"no database server listens at {socket}")
    if errors := [each["error"] for each in results if each and "error" in each]:
        raise RpcError(errors[0])
    return [each["rows"] for each in results]
