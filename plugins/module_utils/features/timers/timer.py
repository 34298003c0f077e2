# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Install, inspect and remove a systemd timer together with its service, program and settings."""

from __future__ import annotations

import json
import sys
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from ...errors import Fault, Refused
from ...finding import ERROR, Finding
from ...services.host_changes import Host, read
from ...system.files import remove_empty_directories, write_file
from ...system.units import UNITS, UnitState
from .program import build_program

PROGRAMS = Path("/usr/local/lib/overlay-ovn")
HEADER = "# Written by the Ansible collection overlay.ovn.\n"
SERVICE = (
    HEADER
    + """\
[Unit]
Description={description}
After=ovn-ovsdb-server-nb.service ovn-ovsdb-server-sb.service
StartLimitIntervalSec=0

[Service]
Type=oneshot
ExecStart="{python}" -I -S {program} {settings}
SyslogIdentifier={name}
SyslogLevel=warning
NoNewPrivileges=yes
UMask=0022
{options}
"""
)
TIMER = (
    HEADER
    + """\
[Unit]
Description={description}

[Timer]
AccuracySec=1
{options}

[Install]
WantedBy=timers.target
"""
)
PATH_MAX, NAME_MAX = 4096, 255


class Timer:
    """The units overlay-ovn-JOB.timer and overlay-ovn-JOB.service on a host."""

    def __init__(self, job: str, description: str, host: Host):
        self.name, self.description, self.host = f"overlay-ovn-{job}", description, host
        self.timer, self.service = UNITS / f"{self.name}.timer", UNITS / f"{self.name}.service"
        self.program, self.settings = PROGRAMS / f"{job}.pyz", PROGRAMS / f"{job}.json"
        self.remedy = f"Read the output of journalctl -u {self.name} on the host, then run the overlay.ovn.site playbook."

    def installed_settings(self) -> dict[str, Any]:
        """Return the settings of the installed program, or an empty dictionary."""
        try:
            return json.loads(read(self.settings))
        except ValueError:
            return {}

    def findings(self) -> Iterator[Finding]:
        """Yield a finding if the timer is stopped or its last run failed."""
        if not self._is_active():
            yield Finding("timer-failed", f"{self.timer.name} is not enabled and running", "Run the overlay.ovn.site playbook.", ERROR)
        elif self._state(self.service).result != "success":
            yield Finding("timer-failed", f"the last run of {self.service.name} failed", self.remedy, ERROR)

    def install(self, function: Callable[[dict[str, Any]], object], settings: dict[str, Any], timer: list[str], service: list[str]) -> None:
        """Make the timer call the function with the settings. C(timer) and C(service) are additional lines for the units."""
        self.host.write(self.settings, json.dumps(settings, indent=2, sort_keys=True) + "\n")
        program = build_program(function)
        if not (self.program.exists() and self.program.read_bytes() == program) and self.host.announce(f"Write {self.program}."):
            write_file(self.program, program, 0o644)
        outdated = [
            self.host.write(unit, template.format(**vars(self), python=interpreter(), options="\n".join(options)))
            for unit, template, options in ((self.service, SERVICE, service), (self.timer, TIMER, timer))
        ]
        if (any(outdated) or not self._is_active()) and self.host.announce(f"Enable and start {self.timer.name}."):
            self.host.systemd.enable(self.timer.name)
            self.host.systemd.restart(self.timer.name)

    def run_now(self) -> None:
        """Run the service and wait for it. Raise Refused with its log messages if it fails."""
        if self.host.announce(f"Run {self.service.name}."):
            try:
                self.host.systemd.restart(self.service.name)
            except Refused as exc:
                log = self.host.run("journalctl", f"--identifier={self.name}", "--since=-1min", "--lines=1", "--output=cat", check=False)
                raise Refused(
                    f"{self.service.name} failed: {log.strip() or exc.reason}", "The timer is installed and will try again."
                ) from exc

    def remove(self) -> None:
        """Stop the units and delete their files."""
        files = [file for file in (self.timer, self.service, self.program, self.settings) if file.exists()]
        if not files or not self.host.announce(f"Stop {self.timer.name} and delete {', '.join(map(str, files))}."):
            return
        self.host.systemd.remove(self.timer, self.service)
        for file in (self.program, self.settings):
            file.unlink(missing_ok=True)
        remove_empty_directories(PROGRAMS)

    def _is_active(self) -> bool:
        state = self._state(self.timer)
        return state.active and state.enabled

    def _state(self, unit: Path) -> UnitState:
        return self.host.systemd.state(unit.name) if unit.exists() else UnitState()


def interpreter() -> str:
    """Return the running Python, if possible by its unversioned name, which survives an upgrade of the operating system."""
    unversioned = Path(sys.executable).with_name("python3")
    return str(unversioned) if unversioned.exists() and unversioned.samefile(sys.executable) else sys.executable


def folder_faults(params: dict[str, Any]) -> list[Fault]:
    """Return an error for each directory option that the service could not use."""
    return [
        Fault(name, f"{value!r} is not usable as a directory. Give an absolute path of valid length that is not an existing file.")
        for name, value in params.items()
        if name.endswith("folder") and not _is_usable(value)
    ]


def _is_usable(directory: str) -> bool:
    too_long = len(directory.encode()) >= PATH_MAX or any(len(name) > NAME_MAX for name in directory.encode().split(b"/"))
    return directory.startswith("/") and not too_long and not Path(directory).is_file()
