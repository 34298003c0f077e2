# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Install, inspect and remove a systemd timer together with its service, program and settings."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

from ...errors import Fault, Refused
from ...finding import ERROR, Finding
from ...services import installer
from ...services.installer import HEADER, is_running
from ...services.program import build_program
from ...system.host_changes import Host, read

SERVICE = """\
[Unit]
Description={description}
After=ovn-ovsdb-server-nb.service ovn-ovsdb-server-sb.service
StartLimitIntervalSec=0

[Service]
Type=oneshot
ExecStart="{python}" -I -S {program} {settings}
SyslogIdentifier={name}
SyslogLevel=warning
UMask=0022
{options}
"""
TIMER = """\
[Unit]
Description={description}

[Timer]
AccuracySec=1
{options}

[Install]
WantedBy=timers.target
"""
PATH_MAX, NAME_MAX = 4096, 255


class Timer(installer.PythonService):
    """The units overlay-ovn-JOB.timer and overlay-ovn-JOB.service on a host."""

    def __init__(self, job: str, description: str, host: Host):
        super().__init__(job, description, host)
        self.timer = self.service.with_suffix(".timer")
        self.remedy = f"Read the output of journalctl -u {self.name} on the host, then run the overlay.ovn.site playbook."

    def installed_settings(self) -> dict[str, Any]:
        """Return the settings of the installed program, or an empty dictionary."""
        try:
            return json.loads(read(self.settings))
        except ValueError:
            return {}

    def findings(self) -> Iterator[Finding]:
        """Yield a finding if the timer is stopped or its last run failed."""
        if not is_running(self.host, self.timer):
            yield Finding("timer-failed", f"{self.timer.name} is not enabled and running", "Run the overlay.ovn.site playbook.", ERROR)
        elif not self.service.exists() or self.host.systemd.state(self.service.name).result != "success":
            yield Finding("timer-failed", f"the last run of {self.service.name} failed", self.remedy, ERROR)

    def install(self, function: Callable[[dict[str, Any]], object], settings: dict[str, Any], timer: list[str], service: list[str]) -> None:
        """Make the timer call the function with the settings. C(timer) and C(service) are additional lines for the units."""
        files = self.files(build_program(function), settings, SERVICE, *service)
        files[self.timer] = HEADER + TIMER.format(**vars(self), options="\n".join(timer))
        installer.install(self.host, [self.timer.name], files)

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
        installer.remove(self.host, [self.timer, self.service], self.program, self.settings)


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
