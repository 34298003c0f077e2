# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A pair of databases, as far as packets and pictures ask for them."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import partial

from ..connect import Connection
from ..ovsdb import operations as op
from ..ovsdb.endpoint import parse_endpoints
from ..ovsdb.session import Session
from .expectations import Finding, finding, read_expectations
from .judge import Judge
from .placement import COLUMNS as SOUTHBOUND
from .placement import Placement, placement
from .places import Places
from .reasons import Reasons
from .tracer import ANSWER, FIRST, Tracer
from .wiring import COLUMNS as NORTHBOUND
from .wiring import Wiring, wiring

ACLS = {"ACL": ["priority", "match", "action", "name", "external_ids"]}


@dataclass(frozen=True)
class Survey:
    """What was read of them."""

    connection: Connection
    wiring: Wiring
    placement: Placement

    @classmethod
    def of(cls, connection: Connection) -> Survey:
        """Without a southbound database nothing is anywhere."""
        wires = wiring(_read(connection.northbound(), NORTHBOUND))
        return cls(connection, wires, placement(_read(connection.southbound(), SOUTHBOUND)) if connection.sb else Placement())

    def judge(self, given: list[dict], *, ignore_down: bool = False, partly: bool = False) -> list[Finding]:
        """What becomes of each expectation. Raises InvalidInput where one speaks of somebody who is not there, unless C(partly)."""
        if not given:
            return []
        expectations = read_expectations(given, Places(self.wiring), partly=partly)
        reasons = Reasons(self.wiring, lambda: _read(self.connection.northbound(), ACLS)["ACL"])
        tracer = partial(Tracer, parse_endpoints(list(self.connection.sb), "sb_connection"), self.connection.tls)
        pairs = dict.fromkeys(pair for each in expectations for pair in each.pairs)
        judge = Judge(self.wiring, reasons, self.placement, ignore_down=ignore_down)
        verdicts = dict(zip(pairs, judge.judge(pairs, partial(tracer, FIRST), partial(tracer, ANSWER))))
        return [finding(each, verdicts) for each in expectations]


def _read(session: Session, wanted: Mapping[str, list[str]]) -> dict[str, list[dict]]:
    """A table that the release does not have is empty."""
    with session:
        there = [table for table in wanted if table in session.schema.tables]
        found = dict(zip(there, session.read([op.select(table, [], wanted[table]) for table in there])))
    return {table: found.get(table, []) for table in wanted}
