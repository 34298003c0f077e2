# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Manage the systemd services and files of the interconnection daemons.

The units replace the packaged ones of the same name. Those differ between distributions, and Debian 12's accepts no options for ovn-ic.
"""

from __future__ import annotations

import os
import subprocess
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ..errors import REST, Refused
from ..pki.generations import create_directory

FOLDER, UNITS, RUN = Path("/etc/overlay-ovn/interconnect"), Path("/etc/systemd/system"), Path("/var/run/ovn")
HEADER = "# Written by the role overlay.ovn.interconnect.\n"
UNIT = HEADER + """\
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


@dataclass
class Host:
    """Applies changes to this host, unless in check mode, and collects their diff."""

    check_mode: bool
    timeout: int
    diff: list[dict[str, str]] = field(default_factory=list)

    def announce(self, change: str) -> bool:
        """Record a change, and return whether to carry it out."""
        self.diff.append({"prepared": f"{change}\n"})
        return not self.check_mode

    def write(self, path: Path, text: str) -> bool:
        """Replace a file atomically, and return whether its content changes."""
        before = read(path)
        if before == text:
            return False
        self.diff.append({"before_header": str(path), "after_header": str(path), "before": before, "after": text})
        if not self.check_mode:
            create_directory(path.parent)
            new = path.with_name(f".{path.name}.new")
            new.write_text(text, encoding="utf-8")
            new.chmod(0o644)
            new.replace(path)
        return True

    def run(self, *command: str, check: bool = True) -> str:
        """Run a command and return its output. Raises Refused."""
        try:
            done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=self.timeout)
        except subprocess.TimeoutExpired as exc:
            raise Refused(f"{' '.join(command)} did not finish within {self.timeout} s.", REST) from exc
        if check and done.returncode:
            raise Refused(f"{' '.join(command)} failed: {done.stderr.strip()[-300:]}", REST)
        return done.stdout

    def result(self) -> dict[str, Any]:
        """Return the module result."""
        return {"changed": bool(self.diff), "diff": self.diff}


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

    def start(self, host: Host, command: list[str], condition: Path, restart_after: Path) -> None:
        """Enable and start the service. Restart it if its unit, its program or the file C(restart_after) changed after it started."""
        rewritten = host.write(self.unit, UNIT.format(**vars(self), command=" ".join(command), condition=condition))
        properties = host.run("systemctl", "show", "--property=ActiveState,UnitFileState", self.unit.name).split()
        restart = rewritten or "ActiveState=active" not in properties or self._is_outdated(restart_after)
        if (rewritten or "UnitFileState=enabled" not in properties) and host.announce(f"Enable {self.unit.name}."):
            host.run("systemctl", "reenable", "--no-reload", self.unit.name)
        if restart and host.announce(f"Start or restart {self.unit.name}."):
            host.run("systemctl", "daemon-reload")
            host.run("systemctl", "restart", self.unit.name)

    def remove(self, host: Host) -> None:
        """Stop the service and delete its unit, if this collection wrote it."""
        if read(self.unit).startswith(HEADER) and host.announce(f"Stop and delete {self.unit.name}."):
            host.run("systemctl", "disable", "--now", self.unit.name)
            self.unit.unlink()
            host.run("systemctl", "daemon-reload")

    def _is_outdated(self, file: Path) -> bool:
        try:
            started, program = self.pidfile.stat().st_mtime, os.readlink(f"/proc/{read(self.pidfile).strip()}/exe")
        except FileNotFoundError:
            return True
        return program.endswith(" (deleted)") or any(each.exists() and each.stat().st_mtime > started for each in (self.unit, file))


def read(path: Path) -> str:
    """Return the content of a file, or an empty string if it does not exist."""
    return path.read_text(encoding="utf-8") if path.exists() else ""
