# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Install, confine and remove the systemd services of all features."""

from __future__ import annotations

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ..errors import first_few
from ..system.drop_ins import added_commands, allow_lists
from ..system.files import remove_empty_directories
from ..system.host_changes import Host, has_content, read
from ..system.units import UNITS, restart_marker
from .program import interpreter

PROGRAMS = Path("/usr/local/lib/overlay-ovn")
HEADER = "# Written by the Ansible collection overlay.ovn.\n"
SYSTEM_CALLS = "NoNewPrivileges=yes\nSystemCallFilter=@system-service\nSystemCallErrorNumber=EPERM"
NO_SANDBOX = "# This service has no sandbox, because a drop-in adds a command."
# A drop-in can extend these lists. Without the service's own items, only those of the drop-in would remain allowed.
MERGED_LISTS = {"CapabilityBoundingSet", "RestrictNamespaces", "SystemCallFilter"}


def install(
    host: Host, units: list[str], files: Mapping[Path, str | bytes], outdated: bool = False, verb: str = "Enable and start"
) -> None:
    """Write the files, and enable and start the units. Restart them if a file changes, a restart is still due or they are `outdated`."""
    marker = restart_marker(units[0])
    outdated = outdated or marker.exists() or not all(has_content(*each) for each in files.items())
    if outdated and not host.check_mode:
        marker.touch()
    for path, content in files.items():
        host.write(path, content)
    states = {} if outdated else dict(zip(units, host.systemd.states(*units)))
    starting = [unit for unit in units if outdated or not states[unit].active]
    pending = [unit for unit in units if unit in starting or not states[unit].enabled]
    if pending and host.announce(f"{verb if starting else 'Enable'} {', '.join(pending)}."):
        host.systemd.enable(*pending, reset=any(path.name in pending for path in files))
        if starting:
            host.systemd.restart(*starting)


def remove(host: Host, units: list[Path], *others: Path) -> None:
    """Stop the units, and delete their unit files and the `others`."""
    files = [file for file in (*units, *others) if file.exists()]
    if files and host.announce(f"Stop {units[0].name} and delete {', '.join(map(str, files))}."):
        host.systemd.remove(*units)
        for file in others:
            file.unlink(missing_ok=True)
        remove_empty_directories(PROGRAMS)


def is_running(host: Host, unit: Path) -> bool:
    """Return whether a unit is installed, enabled and active."""
    return unit.exists() and (state := host.systemd.state(unit.name)).active and state.enabled


class PythonService:
    """The unit overlay-ovn-JOB.service with its program and settings."""

    def __init__(self, job: str, description: str, host: Host) -> None:
        self.name, self.description, self.host = f"overlay-ovn-{job}", description, host
        self.service, self.program, self.settings = UNITS / f"{self.name}.service", PROGRAMS / f"{job}.pyz", PROGRAMS / f"{job}.json"

    def files(self, program: bytes, settings: Mapping[str, Any], template: str, *options: str) -> dict[Path, str | bytes]:
        """Return the content of the files. The service can write only if it has the setting `folder`."""
        lines = "\n".join([sandbox(self.host, self.service, confinement(settings.get("folder", ""))), *options])
        unit = HEADER + template.format(**vars(self), python=interpreter(), options=lines)
        return {self.settings: json.dumps(settings, indent=2, sort_keys=True) + "\n", self.program: program, self.service: unit}


def sandbox(host: Host, service: Path, settings: str) -> str:
    """Return those of the sandbox settings that cannot break a command from a drop-in. Warn when the service loses its sandbox."""
    commands = added_commands(service.name)
    confined = dict.fromkeys(str(each.file) for each in commands if not each.privileged)
    if not confined:
        # PrivateDevices also sets a device policy for the whole control group, which the prefix + does not lift.
        return settings.replace("PrivateDevices=yes\n", "") if commands else settings
    if NO_SANDBOX not in read(service):
        host.warnings.append(
            f"{service.name} gets no sandbox, because it could break the commands in {first_few(confined)}. "
            "To keep the sandbox, give these commands systemd's prefix +."
        )
    # The error number restricts nothing. It keeps a drop-in's own filter from killing the service.
    kept = {"NoNewPrivileges", "SystemCallErrorNumber", *MERGED_LISTS & allow_lists(service.name)}
    return "\n".join([NO_SANDBOX, *(line for line in settings.splitlines() if line.partition("=")[0] in kept)])


def confinement(directory: str) -> str:
    """Return the sandbox settings of a Python service that writes at most to one directory.

    A protection that covers the directory is omitted, because ReadWritePaths does not work for one that is missing or is itself protected.
    Home directories stay readable, because they can hold the interpreter or certificates.
    """

    def writes(*trees: str) -> bool:
        return bool(directory) and any(Path(directory).resolve().is_relative_to(Path(tree).resolve()) for tree in trees)

    system = "no" if writes("/usr", "/boot", "/efi") else "yes" if writes("/etc") else "full"
    return f"""\
{SYSTEM_CALLS}
CapabilityBoundingSet=CAP_DAC_OVERRIDE{" CAP_FOWNER" if directory else ""}
ProtectSystem={system if directory else "strict"}
ProtectHome={"no" if writes("/home", "/root", "/run/user") else "read-only"}
PrivateDevices=yes
ProtectKernelTunables=yes
RestrictNamespaces=yes"""
