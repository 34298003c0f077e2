# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Real OVN daemons without containers, with the socket and file names of an installed host."""

from __future__ import annotations

import json
import os
import subprocess
import sys
from collections.abc import Callable
from contextlib import ExitStack
from pathlib import Path
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.features.metrics.collect import write_metrics
from ansible_collections.overlay.ovn.plugins.module_utils.features.timers.metrics import SETTINGS
from ansible_collections.overlay.ovn.plugins.module_utils.services.program import build_program

from .fabric import DummyChassis
from .northd import Northd
from .servers import Server


class Deployment:
    """A central host and one or two chassis on the dummy datapath. Closing `stack` stops them."""

    def __init__(self, northbound: Server, folder: Path, root: Path, stack: ExitStack, chassis: int = 2):
        self.northbound, self.folder, self.northd = northbound, folder, Northd(northbound, folder, root)
        stack.callback(self.northd.stop)
        self.southbound = self.northd.southbound
        self.chassis = [
            DummyChassis(number, folder, root, self.southbound, stack, f"{stream}:{folder}/wire")
            for number, stream in enumerate(("pstream=punix", "stream=unix")[:chassis])
        ]
        links = {
            folder / f"ovn{short}_db{suffix}": server.file.with_suffix(suffix)
            for short, server in (("nb", northbound), ("sb", self.southbound))
            for suffix in (".db", ".sock", ".ctl")
        }
        links |= {folder / f"ovn-{name}": folder / name for name in ("northd.ctl", "northd.log")}
        for each in self.chassis:
            links |= {
                each.folder / "ovs-vswitchd.ctl": each.folder / "vswitchd.ctl",
                each.folder / "ovn-controller.log": each.folder / "controller.log",
                each.folder / "db.sock": each.server.socket,
            }
        for link, target in links.items():
            link.symlink_to(target)

    def nbctl(self, command: str) -> None:
        subprocess.run(["ovn-nbctl", f"--db={self.northbound.endpoint}", "--timeout=60", *command.split()], check=True)

    def sbctl(self, command: str) -> None:
        subprocess.run(["ovn-sbctl", f"--db={self.southbound.endpoint}", "--timeout=60", *command.split()], check=True)


def appctl(folder: Path, daemon: str, *command: str) -> None:
    """Send a command to the daemon whose control socket is in a directory."""
    subprocess.run(["ovs-appctl", "--timeout=60", f"--target={next(folder.glob(f'{daemon}.*ctl'))}", *command], check=True)


def program_command(function: Callable[[dict[str, Any]], object], settings: dict[str, Any], folder: Path, root: Path) -> list[str]:
    """Write the program of a timer to a directory, and return the command that runs it without Ansible, as systemd does."""
    (folder / "program.pyz").write_bytes(build_program(function))
    (folder / "settings.json").write_text(json.dumps(settings, default=str))
    return [*with_ofctl(folder, root), sys.executable, "-I", "-S", f"{folder}/program.pyz", f"{folder}/settings.json"]


def with_ofctl(folder: Path, root: Path) -> list[str]:
    """Return the prefix of a command that needs the ovs-ofctl of the release under test."""
    ofctl = folder / "ovs-ofctl"
    ofctl.write_text((root / "bin/ovs-vsctl").read_text().replace("ovs-vsctl", ofctl.name))
    ofctl.chmod(0o755)
    return ["env", f"PATH={folder}:{os.environ['PATH']}"]


def metrics_command(folder: Path, root: Path, **settings: Any) -> list[str]:
    """Return the command that writes ovn.prom for the host whose files are all in one directory."""
    defaults = {name: folder if name.endswith("folder") else spec.get("default") for name, spec in SETTINGS.items()}
    return program_command(write_metrics, {**defaults, **settings}, folder, root)
