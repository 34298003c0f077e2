# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Real OVN daemons without containers, with the socket and file names of an installed host."""

from __future__ import annotations

import subprocess
from contextlib import ExitStack
from pathlib import Path

from .fabric import DummyChassis
from .northd import Northd
from .servers import Server


class Deployment:
    """A central host and two chassis on the dummy datapath. Closing `stack` stops them."""

    def __init__(self, northbound: Server, folder: Path, root: Path, stack: ExitStack):
        self.northbound, self.folder, self.northd = northbound, folder, Northd(northbound, folder, root)
        stack.callback(self.northd.stop)
        self.southbound = self.northd.southbound
        self.chassis = [DummyChassis(number, folder, root, self.southbound, stack, f"{stream}:{folder}/wire")
                        for number, stream in enumerate(("pstream=punix", "stream=unix"))]
        links = {folder / f"ovn{short}_db{suffix}": server.file.with_suffix(suffix)
                 for short, server in (("nb", northbound), ("sb", self.southbound)) for suffix in (".db", ".sock", ".ctl")}
        links |= {folder / f"ovn-{name}": folder / name for name in ("northd.ctl", "northd.log")}
        for each in self.chassis:
            links |= {each.folder / "ovs-vswitchd.ctl": each.folder / "vswitchd.ctl", each.folder / "ovn-controller.log": each.folder / "controller.log",
                      each.folder / "db.sock": each.server.socket}
        for link, target in links.items():
            link.symlink_to(target)

    def nbctl(self, command: str) -> None:
        subprocess.run(["ovn-nbctl", f"--db={self.northbound.endpoint}", "--timeout=60", *command.split()], check=True)

    def sbctl(self, command: str) -> None:
        subprocess.run(["ovn-sbctl", f"--db={self.southbound.endpoint}", "--timeout=60", *command.split()], check=True)


def appctl(folder: Path, daemon: str, *command: str) -> None:
    """Send a command to the daemon whose control socket is in a directory."""
    subprocess.run(["ovs-appctl", "--timeout=60", f"--target={next(folder.glob(f'{daemon}.*ctl'))}", *command], check=True)
