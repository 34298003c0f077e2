# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The reachability task: expectations of who reaches whom, judged by the logical flows that OVN made of the northbound database."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from ..arguments import CONNECTION, endpoints, merge
from ..connect import Connection, read_only
from ..ovsdb import operations as op
from ..ovsdb.endpoint import parse_endpoints
from ..ovsdb.session import Session
from ..reach.expectations import Finding, finding, in_words, read_expectations
from ..reach.judge import Judge, Verdict
from ..reach.packet import PROTOCOLS
from ..reach.places import Places
from ..reach.reasons import Reasons
from ..reach.tracer import ANSWER, FIRST, Tracer
from ..reach.wiring import COLUMNS, wiring

ENDS = {"type": "list", "elements": "str", "required": True}
EXPECTATION = {
    "from": ENDS,
    "to": ENDS,
    "protocol": {"type": "str", "choices": list(PROTOCOLS)},
    "port": {"type": "int"},
    "reachable": {"type": "bool", "default": True},
    "only": {"type": "bool", "default": False},
}
EXPECTATIONS = {"type": "list", "elements": "dict", "options": EXPECTATION}
ARGUMENTS = merge(
    {
        "expectations": {**EXPECTATIONS, "required": True},
        "ignore_down": {"type": "bool", "default": False},
        "sb_connection": endpoints("OVN_SB_DB", "unix:/var/run/ovn/ovnsb_db.sock"),
    },
    CONNECTION,
)
ACL_COLUMNS = ["priority", "match", "action", "name", "external_ids"]
# How many connections of one expectation are told of.
MOST_TOLD = 20


@read_only
def run_reachability(params: dict, connection: Connection) -> dict:
    """The result of the module."""
    results = told(judged(connection, params["expectations"], ignore_down=params["ignore_down"]))
    unmet = [f"- {each['expectation']}: {'; '.join(each['broken'])}." for each in results if not each["met"]]
    failed = {"failed": True, "msg": f"{len(unmet)} of {len(results)} expectations are not met:\n" + "\n".join(unmet)} if unmet else {}
    return {"changed": False, "expectations": results, **failed}


def judged(connection: Connection, given: list[dict], *, ignore_down: bool) -> list[Finding]:
    """What becomes of each expectation in both databases."""
    tracer = partial(Tracer, parse_endpoints(list(connection.sb), "sb_connection"), connection.tls)
    with connection.northbound() as session:
        return _judged(session, tracer, given, ignore_down)


def _judged(session: Session, tracer: Callable[..., Tracer], given: list[dict], ignore_down: bool) -> list[Finding]:
    there = session.schema.tables
    wires = wiring(dict(zip(COLUMNS, session.read([op.select(table, [], columns) for table, columns in COLUMNS.items() if table in there]))))
    expectations = read_expectations(given, Places(wires))
    reasons = Reasons(wires, lambda: session.read([op.select("ACL", [], ACL_COLUMNS)])[0])
    judge = Judge(wires, reasons, ignore_down=ignore_down)
    pairs = list(dict.fromkeys(pair for each in expectations for pair in each.pairs))
    verdicts = judge.judge(pairs, partial(tracer, FIRST), partial(tracer, ANSWER))
    by_pair = {verdict.pair: verdict for verdict in verdicts}
    return [finding(each, by_pair) for each in expectations]


def told(found: list[Finding]) -> list[dict]:
    """What a result says of them."""
    return [{
        "expectation": each.expectation.text,
        "met": not each.broken,
        "checked": len(each.broken) + len(each.kept),
        "broken": _first([in_words(verdict) for verdict in each.broken]),
        "connections": [_connection(verdict) for verdict in (*each.broken, *each.kept)[:MOST_TOLD]],
    } for each in found]


def _first(broken: list[str]) -> list[str]:
    left = len(broken) - MOST_TOLD
    return broken if left <= 0 else [*broken[:MOST_TOLD], f"and {left} more"]


def _connection(verdict: Verdict) -> dict:
    pair = verdict.pair
    return {"from": str(pair.source), "to": str(pair.target), "reached": verdict.is_reached, "reason": verdict.reason, "path": list(verdict.path)}
