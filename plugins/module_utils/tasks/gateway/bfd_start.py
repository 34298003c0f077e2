# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Start the BFD sessions of an HA chassis group before a chassis joins it.

ovn-controller takes a session that is still starting for a dead peer. Without this step, the active gateway would release its routers,
and the joining one could claim them at any priority.
"""

from __future__ import annotations

import time
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from itertools import permutations

from ...connect import Connection
from ...errors import OvnError, first_few
from ...model.marks import BFD_OWNER
from ...model.rows import Row
from ...network.gateway.succession import Succession
from ...ovsdb import operations as op
from .gateways import read_gateways, read_southbound
from .liveness import POLL, Liveness
from .temporary_rows import Pair, create_pairs, remove_pairs

SECONDS = 15
# Each session needs two groups. Those of the active gateways come first.
MAX_SESSIONS = 200


class BfdStart:
    """Serves all attempts of one transaction. A failure only adds to `warnings`, because the join also works without this step."""

    def __init__(self, connection: Connection, task: str) -> None:
        """`task` is the same if the task is repeated, and differs from that of a concurrent one."""
        self._connection, self._task = connection, task
        self._chassis: set[str] = set()
        self.warnings: list[str] = []

    def prepare(self, rows: Collection[Row]) -> None:
        """Wait for the sessions that working groups need once these rows are written."""
        if self._chassis or self.warnings:
            return
        with self._warning("Cannot start BFD before the gateway joins, so external traffic can pause and connections can break"):
            with self._connection.northbound() as session:
                succession = Succession(read_gateways(session, frozenset()).places, rows)
            if succession.changed:
                self._start(succession)

    @contextmanager
    def joining(self) -> Iterator[None]:
        """Delete the temporary rows after the body, and those that an interrupted run of this task has left."""
        succeeded = False
        try:
            yield
            succeeded = True
        finally:
            with self._warning("Cannot delete the temporary HA chassis groups until the next run"):
                if self._chassis:  # they must first keep their sessions for the real groups
                    Liveness(self._connection, SECONDS).await_all(self._chassis)
                if self._chassis or succeeded:
                    remove_pairs(self._connection, [BFD_OWNER], self._task)

    def _start(self, succession: Succession) -> None:
        registered, bound, _remote = read_southbound(self._connection)
        required: set[tuple[str, str]] = set()
        others: set[tuple[str, str]] = set()
        for group in succession.changed:
            active = group.members.keys() & {bound.get(port) for port in group.ports}
            for session in succession.new_sessions(group) if active else ():
                if registered.issuperset(session):
                    is_required = succession.members[group.ref].issuperset(session) and not active.isdisjoint(session)
                    (required if is_required else others).add(session)
        if not (sessions := [*sorted(required), *sorted(others - required)][:MAX_SESSIONS]):
            return
        liveness, gateways = Liveness(self._connection, SECONDS), {name for session in required or others for name in session}
        self._chassis = set(liveness.compare(gateways).responding & {name for session in sessions for name in session})
        if not self._chassis:
            raise OvnError("no chassis responds.")
        # A port proves the session only for the chassis that binds it.
        pairs = [Pair(one, other) for session in sessions for one, other in permutations(session)]
        ports = create_pairs(self._connection, BFD_OWNER, pairs, self._task)
        deadline = time.monotonic() + SECONDS
        while waiting := self._unbound(ports, liveness.responding()):
            if time.monotonic() > deadline:
                raise OvnError(f"there is no session between {first_few(waiting)} after {SECONDS} s. Check their tunnels.")
            time.sleep(POLL)

    def _unbound(self, ports: dict[Pair, str], responding: frozenset[str]) -> list[str]:
        """Return the sessions that are not up yet. A chassis that is down does not delay the others."""
        with self._connection.southbound() as session:
            (rows,) = session.read([op.select("Port_Binding", [["type", "==", "external"]], ["logical_port", "chassis"])])
        bound = {row["logical_port"] for row in rows if row["chassis"]}
        pending = (sorted(pair[:2]) for pair, port in ports.items() if port not in bound and responding.issuperset(pair[:2]))
        return sorted({" and ".join(names) for names in pending})

    @contextmanager
    def _warning(self, consequence: str) -> Iterator[None]:
        try:
            yield
        except OvnError as exc:
            self.warnings = self.warnings or [f"{consequence}: {exc.reason}"]
