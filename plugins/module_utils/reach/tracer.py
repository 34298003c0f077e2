# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run ovn-trace(8) as a daemon, so that it reads the southbound database once for many packets."""

from __future__ import annotations

import re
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
from .trace import SUMMARY, Trace, odds, read_trace

PROGRAM = "ovn-trace"
PLAINLY = ("--no-leader-only", "--no-friendly-names", "-vconsole:off")
FORMS = ("--detailed", "--summary")
# The conntrack states of the first packet of a connection and of a reply.
FIRST, ANSWER = "new", "est,rpl"
# The ovn-trace daemon consumes one --ct state per conntrack lookup. It starts with this many, and is restarted when they run out.
STATES = 20000
# The text that ovn-trace prints when no --ct states are left.
USED_UP = "use --ct to customize"
# The actions that may consume a state, and those that always do.
MAY_CONSUME, CONSUMES = re.compile(r"^ *ct_.*;$", re.MULTILINE), re.compile(r"^ *ct_(?:next|lb).*;$", re.MULTILINE)
# An outcome with probability 1/N is missed by N * REPEATS runs with a probability of less than 1e-10.
REPEATS = 24
MAX_BRANCHES = 1024


class LeadUsedUp(Exception):
    """A daemon for replies cannot trace more first packets."""


class Tracer:
    """A context manager for one daemon. C(state) is the connection tracking state of its packets: FIRST or ANSWER.

    The first C(lead) lookups yield FIRST instead, so that a few connections need only one daemon to load all flows.
    """

    def __init__(self, endpoints: list[Endpoint], tls: Tls, state: str, lead: int = 0):
        self._command = [program(PROGRAM), f"--db={remote(endpoints)}", *credentials(endpoints, tls), *PLAINLY]
        self._state = state
        # Bounds on the leading states that are left, because the output does not show every lookup.
        self._min_lead = self._max_lead = lead
        self._transport: Transport | None = None
        self._sweeper: Sweeper | None = None

    def __enter__(self) -> Tracer:
        return self

    def __exit__(self, *exc: object) -> None:
        self.stop()

    def follow(self, packet: str, state: str) -> list[Trace]:
        """Return every distinct trace of a packet, over all ECMP members and load balancer backends, in a stable order.

        ovn-trace picks among them at random, and its options cannot enumerate them: --select-id sets one ID for all routers on the path,
        and --lb-dst ignores the port and translates the packet before the sender's ACLs. So the packet is traced until the probabilities
        of the outputs add up to 1. Backends with identical output never add up; REPEATS ends the search for those.
        """
        seen: dict[str, int] = {}
        covered, runs_left = Fraction(0), 1
        while covered < 1 and runs_left:
            text = self._ask(packet) if state == self._state else self._ask_leading(packet)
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

    def _ask_leading(self, packet: str) -> str:
        """Trace a first packet with the leading states. Raises LeadUsedUp."""
        if self._min_lead > 0:
            text = self._call(packet)
            if self._min_lead >= 0:
                return text
        raise LeadUsedUp

    def _ask(self, packet: str) -> str:
        """Trace a packet with the daemon's own state. It is repeated until the leading states are consumed."""
        while (left := self._max_lead) > 0:
            text = self._call(packet)
            if not MAY_CONSUME.search(text):
                return text
            if self._max_lead == left:
                self.stop()
        text = self._call(packet)
        if USED_UP in text:
            self.stop()
            text = self._call(packet)
        return text

    def _call(self, packet: str) -> str:
        text = self._running().call("trace", [*FORMS, packet], time.monotonic() + PATIENCE)
        if self._max_lead > 0:
            details = text.partition(SUMMARY)[0]
            self._min_lead -= len(MAY_CONSUME.findall(details))
            self._max_lead -= len(CONSUMES.findall(details))
        return text

    def _running(self) -> Transport:
        if self._transport is None:
            folder = tempfile.mkdtemp(prefix="ovn-trace.")
            try:
                socket, pid = Path(folder, "ctl"), Path(folder, "pid")
                run(
                    *self._command,
                    "--detach",
                    "--no-chdir",
                    f"--unixctl={socket}",
                    f"--pidfile={pid}",
                    *[f"--ct={FIRST}"] * self._max_lead,
                    *[f"--ct={self._state}"] * STATES,
                    timeout=PATIENCE,
                    left=UNTOUCHED,
                )
                self._sweeper = Sweeper("/bin/sh", "-c", f"kill {int(pid.read_text(encoding='ascii'))}")
                self._transport = Transport(Endpoint("unix", str(socket)), Tls(), time.monotonic() + PATIENCE)
            finally:
                shutil.rmtree(folder)  # the socket file is not needed after connecting
        return self._transport

    def stop(self) -> None:
        """Stop the daemon. The next packet starts a new one without leading states."""
        self._min_lead = self._max_lead = 0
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
