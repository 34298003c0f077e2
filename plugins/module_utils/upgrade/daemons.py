# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Inspect the running OVN and Open vSwitch daemons of a host."""

from __future__ import annotations

import fcntl
import filecmp
import json
import os
import re
import socket
import struct
from array import array
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ..cluster.control import ask
from ..features.units import CHASSIS_SERVICES
from ..ovsdb.transport import TIMEOUTS
from ..system.processes import uses_replaced_library
from .system import run

OVS_RUN = Path("/var/run/openvswitch")
CONTROLLER, NORTHD = "ovn-controller", "ovn-northd"
DATABASE_SERVERS = ("ovnnb_db", "ovnsb_db")
SWITCH = ("ovsdb-server", "ovs-vswitchd")
SIOCETHTOOL, ETHTOOL_STXCSUM = 0x8946, 0x17
PIN = "ovn-match-northd-version"


def upstream_version(text: str) -> str:
    """Return the upstream version in a package version or in the output of --version, or an empty string."""
    found = re.search(r"\d+\.\d+(\.\d+)?", text)
    return found[0] if found else ""


@dataclass(frozen=True)
class Daemon:
    """A daemon, identified by the name of its PID file."""

    name: str
    directory: Path
    timeout: int
    # A rollback does not downgrade libraries, so it restarts no daemon because of them.
    ignore_libraries: bool = False

    def _pid(self) -> str:
        return (self.directory / f"{self.name}.pid").read_text(encoding="ascii").strip()

    def ask(self, command: str) -> str:
        """Return the answer to an ovs-appctl command, or an empty string if the daemon does not respond."""
        try:
            control = f"{self.name}.ctl" if self.name in DATABASE_SERVERS else f"{self.name}.{self._pid()}.ctl"
            return (ask(self.directory / control, self.timeout, command) or "").strip()
        except (FileNotFoundError, *TIMEOUTS):
            return ""

    def version(self) -> str:
        """Return the running version, or an empty string if the daemon does not respond."""
        return upstream_version(self.ask("version"))

    def needs_restart(self) -> bool:
        """Return whether the daemon is stopped, or runs another program or library than the installed one."""
        try:
            running = f"/proc/{self._pid()}/exe"
            program = os.readlink(running).removesuffix(" (deleted)").removesuffix(".dpkg-tmp")
            libraries = not self.ignore_libraries and uses_replaced_library(self.directory / f"{self.name}.pid")
            return libraries or not filecmp.cmp(running, program, shallow=False)
        except FileNotFoundError:
            return True


def daemons(params: dict[str, Any]) -> dict[str, Daemon]:
    """Return the daemons that the host must run, by name."""
    names = [*((*DATABASE_SERVERS, NORTHD) if params["central"] else ()), *((*SWITCH, CONTROLLER) if params["chassis"] else ())]
    return {
        name: Daemon(name, OVS_RUN if name in SWITCH else Path(params["run_folder"]), params["timeout"], params["rollback"])
        for name in names
    }


def daemon_problems(*expected: Daemon) -> list[str]:
    """Return a message for each daemon that is stopped or disconnected."""
    problems = []
    for daemon in expected:
        if not daemon.version():
            problems.append(f"{daemon.name} is not running or does not respond")
        elif daemon.name == CONTROLLER and daemon.ask("connection-status") != "connected":
            problems.append("ovn-controller is not connected to the southbound database")
    return problems


def outdated_services(params: dict[str, Any]) -> list[str]:
    """Return the units of features that are running and need a restart."""
    return [unit for unit, service in CHASSIS_SERVICES.items() if params["chassis"] and service.needs_restart(params["rollback"])]


def vsctl(*words: str) -> str:
    """Run ovs-vsctl and return its output. The tool may be newer than the database schema, so its warnings are suppressed."""
    return run("ovs-vsctl", "-vconsole:err", "--timeout=30", "--no-wait", *words)


def chassis_settings() -> dict[str, str]:
    """Return the external_ids of the Open_vSwitch table."""
    return dict(json.loads(vsctl("--format=json", "--columns=external_ids", "list", "Open_vSwitch"))["data"][0][0][1])


def write_chassis_settings(settings: dict[str, str | None]) -> None:
    """Set keys in the external_ids of the Open_vSwitch table, and delete those whose value is None."""
    for key, value in settings.items():
        if value is None:
            vsctl("remove", "Open_vSwitch", ".", "external_ids", key)
        else:
            vsctl("set", "Open_vSwitch", ".", f"external_ids:{key}={json.dumps(value)}")


def disable_tap_checksum_offload() -> None:
    """Make the kernel compute checksums on the internal ports of the userspace datapath.

    These TAP devices keep the offload that a newer Open vSwitch has enabled, and Open vSwitch 3.1 then forwards invalid TCP and UDP packets.
    """
    for name in vsctl("--bare", "--columns=name", "find", "Interface", "type=internal").split():
        if Path("/sys/class/net", name, "tun_flags").exists():
            request = array("I", [ETHTOOL_STXCSUM, 0])
            with socket.socket(type=socket.SOCK_DGRAM) as handle:
                fcntl.ioctl(handle, SIOCETHTOOL, struct.pack("16sP16x", name.encode(), request.buffer_info()[0]))
