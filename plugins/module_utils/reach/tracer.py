# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""ovn-trace(8) as a daemon that has read the southbound database once, and follows one packet after the other."""

from __future__ import annotations

import shutil
import tempfile
import time
from pathlib import Path

from ..errors import Refused
from ..ovsdb.endpoint import Endpoint, Tls
from ..ovsdb.transport import RpcError, Transport
from .programs import PATIENCE, Sweeper, credentials, program, remote, run
from .trace import Trace, read_trace

PROGRAM = "ovn-trace"
PLAINLY = ("--no-leader-only", "--no-friendly-names", "-vconsole:off")
FORMS = ("--detailed", "--summary")
# What a packet is to connection tracking: the first one of a connection, or an answer.
FIRST, ANSWER = "new", "est,rpl"
# The daemon takes one state for each look at connection tracking, and forgets none: so many are given to it, then it starts anew.
STATES = 20000
# What it says when they are used up.
USED_UP = "use --ct to customize"


class Tracer:
    """To be used as a context manager. C(state) is FIRST or ANSWER."""

    def __init__(self, endpoints: list[Endpoint], tls: Tls, state: str):
        self._command = [program(PROGRAM), f"--db={remote(endpoints)}", *credentials(endpoints, tls), *PLAINLY]
        self._state = state
        self._transport: Transport | None = None
        self._sweeper: Sweeper | None = None

    def __enter__(self) -> Tracer:
        return self

    def __exit__(self, *exc) -> None:
        self._stop()

    def follow(self, packet: str, backend: str | None = None) -> Trace:
        """Follow a packet. C(backend) is who is to answer, ADDRESS:PORT, where a load balancer may choose among several."""
        text = self._alone(packet, backend) if backend else self._ask(packet)
        try:
            return read_trace(text)
        except ValueError as exc:
            raise Refused(f"{PROGRAM} does not follow the packet {packet}: {exc}.") from None

    def _ask(self, packet: str) -> str:
        text = self._running().call("trace", [*FORMS, packet], time.monotonic() + PATIENCE)
        if USED_UP in text:
            self._stop()
            text = self._running().call("trace", [*FORMS, packet], time.monotonic() + PATIENCE)
        return text

    def _alone(self, packet: str, backend: str) -> str:
        """The daemon takes no backend, so a process does it that reads the whole database for one packet."""
        states = [f"--ct={self._state}"] * 100
        return run([*self._command, *FORMS, *states, f"--lb-dst={backend}", packet])

    def _running(self) -> Transport:
        if self._transport is None:
            folder = tempfile.mkdtemp(prefix="ovn-trace.")
            try:
                socket, pid = Path(folder, "ctl"), Path(folder, "pid")
                run([*self._command, "--detach", "--no-chdir", f"--unixctl={socket}", f"--pidfile={pid}", *[f"--ct={self._state}"] * STATES])
                self._sweeper = Sweeper("/bin/sh", "-c", f"kill {int(pid.read_text(encoding='ascii'))}")
                self._transport = Transport(Endpoint("unix", str(socket)), Tls(), time.monotonic() + PATIENCE)
            finally:
                shutil.rmtree(folder)  # a socket needs its name to be found only
        return self._transport

    def _stop(self) -> None:
        if self._sweeper:
            self._sweeper.dismiss()
            self._sweeper = None
        if self._transport:
            try:
                self._transport.call("exit", [], time.monotonic() + PATIENCE)
            except (OSError, RpcError):
                pass  # it is gone already
            self._transport.close()
            self._transport = None
