# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A private ovs-vswitchd and ovn-controller for a host of a test; they live in the network namespace in which they are started."""

from __future__ import annotations

import os
import signal
import subprocess
import time
from functools import partial
from pathlib import Path

from .servers import Server

DEADLINE = 10


class Vswitchd:
    """Open vSwitch's daemon, in user space, on a private database."""

    def __init__(self, folder: Path, root: Path, server: Server, options: tuple[str, ...] = ()):
        binary = next(root.rglob("openvswitch-switch/ovs-vswitchd"))
        self.pidfile = folder / "vswitchd.pid"
        loader = next(root.rglob("ld-linux-*.so.*"), None)
        libraries = ":".join(str(path) for path in (*root.glob("usr/lib/*-linux-gnu"), *root.glob("lib/*-linux-gnu")))
        starter = [loader, "--library-path", libraries] if loader else []
        if "--enable-dummy" in options:
            # Any route change in the daemon's network namespace flushes its dummy routes, which breaks the tunnels.
            starter = ["unshare", "--net", *starter]
        command = [*starter, binary, server.endpoint, "--disable-system", f"--pidfile={self.pidfile}", "--detach", "--no-chdir"]
        command += [f"--log-file={folder / 'vswitchd.log'}", f"--unixctl={folder / 'vswitchd.ctl'}", "-vconsole:off", *options]
        self.start = partial(subprocess.run, command, check=True, env={**os.environ, "OVS_RUNDIR": str(folder)})
        self.start()

    def stop(self) -> None:
        if not self.pidfile.exists():
            return
        pid = int(self.pidfile.read_text())
        os.kill(pid, signal.SIGTERM)
        deadline = time.monotonic() + DEADLINE
        while self.pidfile.exists() and time.monotonic() < deadline:
            time.sleep(0.01)


class Controller:
    """It follows the host's Open_vSwitch database, and drives the integration bridge of the ovs-vswitchd beside it."""

    def __init__(self, endpoint: str, folder: Path):
        command = ["ovn-controller", endpoint, f"--log-file={folder}/controller.log", "-vconsole:off"]
        own = {name: str(folder) for name in ("OVS_RUNDIR", "OVN_RUNDIR", "OVN_SYSCONFDIR")}
        self.process = subprocess.Popen(command, env={**os.environ, **own})

    def stop(self) -> None:
        self.process.kill()
        self.process.wait()
