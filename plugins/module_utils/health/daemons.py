# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Query ovn-northd, ovn-controller and the database servers through their local sockets."""

from __future__ import annotations

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..cluster.control import ask
from ..ovsdb.transport import RpcError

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


def select(socket: Path, timeout: float, database: str, *operations: dict[str, Any]) -> list[list[dict[str, Any]]]:
    """Return the rows of each select operation in OVSDB notation. Raise OSError or RpcError if the server does not provide them."""
    results = ask(socket, timeout, "transact", database, *operations)
    if results is None:
        raise ConnectionError(f"no database server listens at {socket}")
    if errors := [each["error"] for each in results if each and "error" in each]:
        raise RpcError(errors[0])
    return [each["rows"] for each in results]
