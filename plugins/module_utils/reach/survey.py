# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the parts of both databases that reachability checks and graphs need."""

from __future__ import annotations

import os
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from threading import Lock

from ..connect import Connection, current_endpoints
from ..ovsdb import operations as op
from ..ovsdb.session import Session
from ..progress import PROGRESS
from .expectations import Finding, finding, read_expectations
from .judge import Judge, Pair, Verdict
from .placement import COLUMNS as SOUTHBOUND
from .placement import Placement, placement
from .places import Places
from .reasons import Reasons
from .tracers import Tracers
from .wiring import COLUMNS as NORTHBOUND
from .wiring import Wiring, wiring

ACLS = {"ACL": ["priority", "match", "action", "name", "external_ids"]}
# Each ovn-trace process loads all flows. The number of connections that justifies another process, and the process limit.
SHARE, MOST_TRACERS = 2000, 4
# Serializes reads, because all threads of a process share one session per database.
READING = Lock()


@dataclass(frozen=True)
class Survey:
    """A snapshot of the logical topology and the port bindings."""

    connection: Connection
    wiring: Wiring
    placement: Placement

    @classmethod
    def of(cls, connection: Connection) -> Survey:
        """Read a snapshot. Without a southbound connection it has no chassis or bindings."""
        wires = wiring(_read(connection.northbound, NORTHBOUND))
        return cls(connection, wires, placement(_read(connection.southbound, SOUTHBOUND)) if connection.sb else Placement())

    def judge(self, given: list[dict], *, ignore_down: bool = False, partly: bool = False) -> list[Finding]:
        """Evaluate expectations. Raises InvalidInput for unknown names, unless C(partly) is set."""
        if not given:
            return []
        expectations = read_expectations(given, Places(self.wiring), partly=partly)
        verdicts = self.verdicts(list(dict.fromkeys(pair for each in expectations for pair in each.pairs)), ignore_down=ignore_down)
        return [finding(each, verdicts) for each in expectations]

    def verdicts(self, pairs: list[Pair], *, ignore_down: bool = False) -> dict[Pair, Verdict]:
        """Trace the connections, using several ovn-trace processes if there are many."""
        with READING, self.connection.northbound() as session:
            (stateless,) = session.read([op.select("ACL", [["action", "==", "allow-stateless"]], ["action"])])
        reasons = Reasons(self.wiring, lambda: _read(self.connection.northbound, ACLS)["ACL"])
        judge = Judge(self.wiring, reasons, self.placement, ignore_down, bool(stateless))
        tracers = partial(Tracers, current_endpoints(self.connection.southbound()), self.connection.tls, self.wiring)
        parts = min(1 + len(pairs) // SHARE, os.cpu_count() or 1, MOST_TRACERS)
        PROGRESS.begin("tracing connections", len(pairs))
        with ThreadPoolExecutor(parts) as several:
            judged = several.map(lambda part: judge.judge(pairs[part::parts], tracers), range(parts))
            return {verdict.pair: verdict for some in judged for verdict in some}


def _read(opened: Callable[[], Session], wanted: Mapping[str, list[str]]) -> dict[str, list[dict]]:
    """Read columns by table. A table that the schema lacks is returned empty."""
    with READING, opened() as session:
        there = [table for table in wanted if table in session.schema.tables]
        found = dict(zip(there, session.read([op.select(table, [], wanted[table]) for table in there])))
    return {table: found.get(table, []) for table in wanted}
