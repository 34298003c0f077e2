# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Read the parts of both databases that reachability checks and graphs need."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterable, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from threading import Lock

from ..connect import Connection, current_endpoints
from ..errors import OvnError
from ..model.marks import DERIVED_MARK
from ..ovsdb import operations as op
from ..ovsdb.session import Session
from ..system.progress import PROGRESS
from .endpoints import EndpointResolver
from .equivalence import COLUMNS as FLOWS
from .equivalence import Equivalence
from .evaluation import Evaluation, Finding
from .expectations import Expectation, read_expectations
from .health_checks import without_health_checks
from .placement import COLUMNS as SOUTHBOUND
from .placement import Placement, placement
from .reasons import Reasons
from .topology import COLUMNS as NORTHBOUND
from .topology import Topology, read_topology
from .tracer import STATES
from .tracers import TraceLog, Tracers
from .verdicts import Pair, Verdict, VerdictEvaluator

# The derived rows only exempt NICs without ACLs, or frames that are dropped, and so cannot block a reply.
STATELESS_RULES = [["action", "==", "allow-stateless"], ["external_ids", "excludes", ["map", [[DERIVED_MARK, "true"]]]]]
ACLS = {"ACL": ["priority", "match", "action", "name", "external_ids"]}
# Each ovn-trace process loads all flows. The number of connections that justifies another process, and the process limit.
SHARE, MOST_TRACERS = 2000, 4
# Up to this many combinations of sources and targets in an expectation, tracing all of them is cheaper than finding equivalent ports.
MAX_EXHAUSTIVE = 400
# One daemon traces both directions if the site has this many ports for each connection. It gets these states for the first packets.
PORTS_PER_CONNECTION, LEAD, LEAD_PER_CONNECTION = 16, 128, 12
# Serializes reads, because all threads of a process share one session per database.
READING = Lock()


@dataclass(frozen=True)
class Survey:
    """A snapshot of the logical topology and the port bindings."""

    connection: Connection
    topology: Topology
    placement: Placement

    @classmethod
    def of(cls, connection: Connection) -> Survey:
        """Read a snapshot. Without a southbound connection it has no chassis or bindings."""
        tables = _read(connection.northbound, NORTHBOUND)
        placed = placement(_read(connection.southbound, SOUTHBOUND)) if connection.sb else Placement()
        ports = [{**row, "up": True} if row["name"] in placed.additional else row for row in tables["Logical_Switch_Port"]]
        return cls(connection, read_topology({**tables, "Logical_Switch_Port": ports}), placed)

    def resolve(self, given: list[dict], *, partly: bool = False) -> list[Expectation]:
        """Resolve the names in expectations. Raises InvalidInput for unknown ones, unless C(partly) is set."""
        return read_expectations(given, EndpointResolver(self.topology), partly=partly) if given else []

    def evaluate(
        self, given: list[dict], *, ignore_down: bool = False, partly: bool = False, before: Sequence[Finding] = ()
    ) -> list[Finding]:
        """Resolve and evaluate expectations. C(before) has earlier results to compare with.

        C(ignore_down) assumes that all ports are up, and that the services of all load balancer backends run.
        """
        findings = self._findings(self.resolve(given, partly=partly), ignore_down, before)
        return self.with_healthy_backends(findings, ignore_down=True, before=before) if ignore_down else findings

    def with_healthy_backends(self, findings: list[Finding], *, ignore_down: bool, before: Sequence[Finding] = ()) -> list[Finding]:
        """Return the findings as they would be if the services of all backends ran. They stay as they are if that cannot be simulated."""
        chosen = [index for index, each in enumerate(findings) if each.has_offline_backend]
        if not chosen:
            return findings
        expectations = [findings[index].expectation for index in chosen]
        earlier = [before[index] for index in chosen] if before else []
        healthy: dict[int, Finding] = {}
        with suppress(OvnError, OSError), without_health_checks(self.connection) as copies:
            healthy.update(zip(chosen, replace(self, connection=copies)._findings(expectations, ignore_down, earlier)))
        return [healthy.get(index, each) for index, each in enumerate(findings)]

    def _findings(self, expectations: list[Expectation], ignore_down: bool, before: Sequence[Finding]) -> list[Finding]:
        """Equivalent ports share their traces. If these depend on something that the classes ignored, the classes are divided further."""
        log = TraceLog()
        equivalence, scope = self._equivalence(expectations)
        classes = equivalence.classes(scope) if equivalence else {}
        verdicts: dict[Pair, Verdict] = {}

        def trace(pairs: Iterable[Pair]) -> None:
            if missing := [pair for pair in dict.fromkeys(pairs) if pair not in verdicts]:
                verdicts.update(self.verdicts(missing, ignore_down=ignore_down, log=log))

        while True:
            evaluations = [
                Evaluation(each, self.topology, classes, verdicts, before[index].outcomes if before else None)
                for index, each in enumerate(expectations)
            ]
            trace(pair for each in evaluations for pair in each.representatives())
            trace(pair for each in evaluations for pair in each.examples())
            if equivalence and (entered := equivalence.scope(log.inports) - scope):
                scope |= entered
                classes = equivalence.classes(scope)
            elif unreliable := {
                classes[port] for port in log.located.union(*(each.misclassified() for each in evaluations)) if port in classes
            }:
                classes = {port: number for port, number in classes.items() if number not in unreliable}
            else:
                return [each.finding() for each in evaluations]

    def _equivalence(self, expectations: list[Expectation]) -> tuple[Equivalence | None, set[str]]:
        """Read the logical flows if an expectation has many connections, and return them with the datapaths of all endpoints."""
        groups = [group for each in expectations for group in (each.wanted, each.others)]
        if all(len(group.sources) * len(group.targets) <= MAX_EXHAUSTIVE for group in groups):
            return None, set()
        PROGRESS.begin("finding equivalent ports")
        found = Equivalence(
            _read(self.connection.southbound, FLOWS), _read(self.connection.northbound, ACLS)["ACL"], self.topology, self.placement
        )
        return found, found.scope(end.port.name for group in groups for end in (*group.sources, *group.targets) if end.port)

    def verdicts(self, pairs: list[Pair], *, ignore_down: bool = False, log: TraceLog | None = None) -> dict[Pair, Verdict]:
        """Trace the connections, using several ovn-trace processes if there are many."""
        with READING, self.connection.northbound() as session:
            (stateless,) = session.read([op.select("ACL", STATELESS_RULES, ["action"])])
        reasons = Reasons(self.topology, lambda: _read(self.connection.northbound, ACLS)["ACL"])
        log = log or TraceLog()
        evaluator = VerdictEvaluator(self.topology, reasons, self.placement, ignore_down, bool(stateless), log)
        tracers = partial(
            Tracers, current_endpoints(self.connection.southbound()), self.connection.program_tls, self.topology, log, self._lead(pairs)
        )
        parts = min(1 + len(pairs) // SHARE, os.cpu_count() or 1, MOST_TRACERS)
        PROGRESS.begin("tracing connections", len(pairs))
        with ThreadPoolExecutor(parts) as several:
            batches = several.map(lambda part: evaluator.evaluate(pairs[part::parts], tracers), range(parts))
            return {verdict.pair: verdict for some in batches for verdict in some}

    def _lead(self, pairs: list[Pair]) -> int:
        """Return the leading states of a Tracer. They pay off if loading the flows dominates, and no packet is flooded to all ports."""
        if len(pairs) * PORTS_PER_CONNECTION > len(self.topology.ports) or any(
            pair.via and pair.via.address.is_multicast for pair in pairs
        ):
            return 0
        return min(LEAD + LEAD_PER_CONNECTION * len(pairs), STATES)


def _read(opened: Callable[[], Session], wanted: Mapping[str, list[str]]) -> dict[str, list[dict]]:
    """Read columns by table. A table that the schema lacks is returned empty, and a column that it lacks is omitted."""
    with READING, opened() as session:
        there = {
            table: [name for name in columns if name == "_uuid" or session.schema.column(table, name)]
            for table, columns in wanted.items()
            if table in session.schema.tables
        }
        found = dict(zip(there, session.read([op.select(table, [], columns) for table, columns in there.items()])))
    return {table: found.get(table, []) for table in wanted}
