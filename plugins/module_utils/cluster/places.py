# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where a central host keeps its databases, their schemas and the sockets of the daemons."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import Any

from . import control

DATABASES = {"OVN_Northbound": "nb", "OVN_Southbound": "sb"}
# Where clients connect, and where the servers of a cluster speak to each other.
PORTS = {"OVN_Northbound": 6641, "OVN_Southbound": 6642}
CLUSTER_PORTS = {"OVN_Northbound": 6643, "OVN_Southbound": 6644}
# Of the southbound database, for ovn-northd and tools: without the role that chassis have.
ADMIN_PORT = 16642
# The interconnection databases, which several sites share.
IC_DATABASES = {"OVN_IC_Northbound": "ic-nb", "OVN_IC_Southbound": "ic-sb"}
IC_PORTS = {"OVN_IC_Northbound": 6645, "OVN_IC_Southbound": 6646}
IC_CLUSTER_PORTS = {"OVN_IC_Northbound": 6647, "OVN_IC_Southbound": 6648}
ARGUMENTS = {
    "database_folder": {"type": "path", "default": "/var/lib/ovn"},
    "run_folder": {"type": "path", "default": "/var/run/ovn"},
    "schema_folder": {"type": "path", "default": "/usr/share/ovn"},
    "timeout": {"type": "int", "default": 10},
}


@dataclass(frozen=True)
class Places:
    """The files of one database, and its server, which has C(timeout) seconds for an answer."""

    database: str
    file: Path
    control: Path
    socket: Path
    schema: Path
    timeout: int

    def ask(self, command: str, *words: str) -> Any:
        """A command of ovs-appctl(8)."""
        return control.ask(self.control, self.timeout, command, *words)

    def call(self, method: str, *words: dict) -> Any:
        """A method of ovsdb-server(7), for this database."""
        return control.ask(self.socket, self.timeout, method, self.database, *words)

    def stop(self) -> None:
        control.stop(self.control, self.timeout)


def places(params: dict, database: str) -> Places:
    short = {**DATABASES, **IC_DATABASES}[database]
    stem = f"ovn{short.replace('ic-', '_ic_')}_db"
    socket = Path(params["run_folder"], f"{stem}.ctl")
    return Places(
        database, Path(params["database_folder"], f"{stem}.db"), socket, socket.with_suffix(".sock"),
        Path(params["schema_folder"], f"ovn-{short}.ovsschema"), params["timeout"],
    )
