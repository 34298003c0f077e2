# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run a test host's boot units and shell commands, and read its kernel settings."""

from __future__ import annotations

import shlex
import subprocess
from pathlib import Path
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from ..unit.host.conftest import Host

WANTS = "multi-user.target.wants"


def units(host: Host) -> list[str]:
    folder = host.folder / "units"
    found = sorted(path.name for path in folder.glob("*.service"))
    assert sorted(path.name for path in folder.glob(f"{WANTS}/*") if path.exists()) == found
    return found


def start(host: Host) -> None:
    """Run the commands of the host's units, as systemd does at boot."""
    for name in units(host):
        for line in (host.folder / "units" / name).read_text().splitlines():
            if line.startswith("ExecStart="):
                command = line.partition("=")[2].replace("%%", "%")
                subprocess.run(shlex.split(command.removeprefix("-")), check=not command.startswith("-"), capture_output=True)


def sh(command: str) -> str:
    return subprocess.run(["sh", "-ec", command], check=True, capture_output=True, text=True).stdout


def forwarding() -> bool:
    return Path("/proc/sys/net/ipv4/ip_forward").read_text(encoding="ascii") == "1\n"
