# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Manage the systemd services and files of the interconnection daemons.

The units replace the packaged ones of the same name. Those differ between distributions, and Debian 12's accepts no options for ovn-ic.
"""

from __future__ import annotations

import os
from dataclasses import dataclass
from pathlib import Path

from ...errors import Fault, InvalidInput
from ...services import installer
from ...system.host_changes import Host, read
from ...system.processes import uses_replaced_library
from ...system.units import UNITS

FOLDER, RUN = Path("/etc/overlay-ovn/interconnect"), Path("/var/run/ovn")
HEADER = "# Written by the role overlay.ovn.interconnect.\n"
UNMANAGED = (
    "this file was not created by the interconnect role, and may belong to another OVN interconnection. Remove the file, or let "
    "the role take it over with force: true (-e ovn_interconnect_force=true)."
)
UNIT = (
    HEADER
    + """\
[Unit]
Description={description}
After=network.target
ConditionPathExists={condition}
StartLimitIntervalSec=0

[Service]
ExecStartPre=mkdir -p /var/run/ovn /var/log/ovn
ExecStart={command} -vconsole:off -vsyslog:err --log-file=/var/log/ovn/{name}.log --pidfile={pidfile}
Restart=on-failure
RestartSec=1

[Install]
WantedBy=multi-user.target
"""
)


def reject_unmanaged(paths: list[Path]) -> None:
    """Raise InvalidInput for units and databases of another installation."""
    if paths:
        raise InvalidInput([Fault(str(path), UNMANAGED) for path in paths])


@dataclass(frozen=True)
class Service:
    """A daemon that systemd runs in the foreground."""

    name: str
    description: str
    pidfile: Path

    @property
    def unit(self) -> Path:
        """The path of the unit file."""
        return UNITS / f"{self.name}.service"

    def is_unmanaged(self) -> bool:
        """Return whether the unit file exists, but was not written by this collection."""
        return self.unit.exists() and not read(self.unit).startswith(HEADER)

    def start(self, host: Host, command: list[str], condition: Path, restart_after: Path) -> None:
        """Enable and start the service. Restart it if its unit, its code or the file C(restart_after) changed after it started."""
        text = UNIT.format(**vars(self), command=" ".join(command), condition=condition)
        installer.install(host, [self.unit.name], {self.unit: text}, self._is_outdated(restart_after), "Start or restart")

    def remove(self, host: Host) -> None:
        """Stop the service and delete its unit, if this collection wrote it."""
        if read(self.unit).startswith(HEADER):
            installer.remove(host, [self.unit])

    def _is_outdated(self, file: Path) -> bool:
        try:
            started, program = self.pidfile.stat().st_mtime, os.readlink(f"/proc/{read(self.pidfile).strip()}/exe")
        except FileNotFoundError:
            return True
        replaced = program.endswith(" (deleted)") or uses_replaced_library(self.pidfile)
        return replaced or any(each.exists() and each.stat().st_mtime > started for each in (self.unit, file))
