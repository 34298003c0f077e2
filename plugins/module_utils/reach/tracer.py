# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run ovn-trace(8) as a daemon, so that it reads the southbound database once for many packets."""

from __future__ import annotations

import shutil
import tempfile
import time
from fractions import Fraction
from pathlib import Path

from ..errors import UNTOUCHED, Refused
from ..ovsdb.endpoint import Endpoint, Tls
from ..ovsdb.transport import RpcError, Transport
from ..system.commands import run
from .programs import PATIENCE, Sweeper, credentials, program, remote
from .trace import Trace, odds, read_trace

PROGRAM = "ovn-trace"
PLAINLY = ("--no-leader-only", "--no-friendly-names", "-vconsole:off")
FORMS = ("--detailed", "--summary")
# The conntrack states of the first packet of a connection and of a reply.
FIRST, ANSWER = "new", "est,rpl"
# The ovn-trace daemon consumes one --ct state per conntrack lookup. It starts with this many, and is restarted when they run out.
STATES = 20000
# The text that ovn-trace prints when no --ct states are left.
USED_UP = "use --ct to customize"
# An outcome with probability 1/N is missed by N * REPEATS runs with a probability of less than 1e-10.
REPEATS = 24
MAX_BRANCHES = 1024


class Tracer:
    """A context manager for one daemon. C(state) is the connection tracking state of its packets: FIRST or ANSWER."""

    def __init__(self, endpoints: list[Endpoint], tls: Tls, state: str):
        self._command = [program(PROGRAM), f"--db={remote(endpoints)}", *credentials(endpoints, tls), *PLAINLY]
        self._state = state
        self._transport: Transport | None = None
        self._sweeper: Sweeper | None = None

    def __enter__(self) -> Tracer:
        return self

    def __exit__(self, *exc: object) -> None:
        self._stop()

    def follow(self, packet: str) -> list[Trace]:
        """Return every distinct trace of a packet, over all ECMP members and load balancer backends, in a stable order.

        ovn-trace picks among them at random, and its options cannot enumerate them: --select-id sets one ID for all routers on the path,
        and --lb-dst ignores the port and translates the packet before the sender's ACLs. So the packet is traced until the probabilities
        of the outputs add up to 1. Backends with identical output never add up; REPEATS ends the search for those.
        """
        seen: dict[str, int] = {}
        covered, runs_left = Fraction(0), 1
        while covered < 1 and runs_left:
            text = self._ask(packet)
            runs_left -= 1
            if text not in seen:
                seen[text] = odds(text)
                if seen[text] > MAX_BRANCHES:
                    raise Refused(f"the packet {packet} can take more than {MAX_BRANCHES} paths. Check the ECMP routes for a loop.")
                covered += Fraction(1, seen[text])
                runs_left = REPEATS * max(seen.values())
        try:
            return [read_trace(text) for text in sorted(seen)]
        except ValueError as exc:
            raise Refused(f"{PROGRAM} cannot trace the packet {packet}: {exc}.") from None

    def _ask(self, packet: str) -> str:
        text = self._running().call("trace", [*FORMS, packet], time.monotonic() + PATIENCE)
        if USED_UP in text:
            self._stop()
            text = self._running().call("trace", [*FORMS, packet], time.monotonic() + PATIENCE)
        return text

    def _running(self) -> Transport:
        if self._transport is None:
            folder = tempfile.mkdtemp(prefix="ovn-trace.")
            try:
                socket, pid = Path(folder, "ctl"), Path(folder, "pid")
                run(*self._command, "--detach", "--no-chdir", f"--unixctl={socket}", f"--pidfile={pid}", *[f"--ct={self._state}"] * STATES,
                    timeout=PATIENCE, left=UNTOUCHED)
                self._sweeper = Sweeper("/bin/sh", "-c", f"kill {int(pid.read_text(encoding='ascii'))}")
                self._transport = Transport(Endpoint("unix", str(socket)), Tls(), time.monotonic() + PATIENCE)
            finally:
                shutil.rmtree(folder)  # the socket file is not needed after connecting
        return self._transport

    def _stop(self) -> None:
        if self._sweeper:
            self._sweeper.dismiss()
            self._sweeper = None
        if self._transport:
            try:
                self._transport.call("exit", [], time.monotonic() + PATIENCE)
            except (OSError, RpcError):
                pass  # the daemon has already exited
            self._transport.close()
            self._transport = None
