# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The reachability task: evaluate expectations against OVN's logical flows."""

from __future__ import annotations

import json
from dataclasses import asdict, replace

from ..arguments import CONNECTION, endpoints, merge
from ..connect import Connection, read_only
from ..reach.evaluation import Finding
from ..reach.expectations import in_words
from ..reach.packet import PROTOCOLS
from ..reach.survey import Survey
from ..reach.topology import Door, Port
from ..reach.verdicts import Verdict
from ..run import uncollected

ENDS = {"type": "list", "elements": "str", "required": True}
EXPECTATION = {
    "from": ENDS,
    "to": ENDS,
    "protocol": {"type": "str", "choices": list(PROTOCOLS)},
    "port": {"type": "int"},
    "reachable": {"type": "bool", "default": True},
    "only": {"type": "bool", "default": False},
    "direct": {"type": "bool", "default": False},
}
EXPECTATIONS = {"type": "list", "elements": "dict", "options": EXPECTATION}
ARGUMENTS = merge(
    {
        "expectations": {**EXPECTATIONS, "required": True},
        "ignore_down": {"type": "bool", "default": False},
        "fail_on_advisory": {"type": "bool", "default": True},
        "details": {"type": "bool", "default": False},
        "sb_connection": endpoints("OVN_SB_DB", "unix:/var/run/ovn/ovnsb_db.sock"),
    },
    CONNECTION,
)


@uncollected
@read_only
def run_reachability(params: dict, connection: Connection) -> dict:
    """Evaluate the expectations and return the module result."""
    survey = Survey.of(connection)
    findings = survey.evaluate(params["expectations"], ignore_down=params["ignore_down"])
    if not (params["fail_on_advisory"] or params["ignore_down"]):
        findings = list(map(_tolerating_offline_backends, findings, survey.with_healthy_backends(findings, ignore_down=False)))
    results = [told(each, survey, details=params["details"]) for each in findings]
    warnings = [each.warning for each in findings if each.warning]
    unmet = []
    for finding, result in zip(findings, results):
        if finding.is_advisory and not params["fail_on_advisory"]:
            warnings.append(advisory_warning(finding))
        elif not finding.is_met:
            unmet.append(f"- {result['expectation']}: {'; '.join(result['broken'])}.")
    failed = {"failed": True, "msg": f"{len(unmet)} of {len(results)} expectations are not met:\n" + "\n".join(unmet)} if unmet else {}
    return {"changed": False, "expectations": results, **failed, **({"warnings": warnings} if warnings else {})}


def _tolerating_offline_backends(found: Finding, healthy: Finding) -> Finding:
    """Return an advisory finding if only health checks keep an expectation from being met, and otherwise the one with the other causes."""
    return replace(found, is_advisory=True) if healthy.is_met and not found.is_met else healthy


def advisory_warning(found: Finding) -> str:
    """Describe an unmet expectation that does not fail the task."""
    obstacle = found.broken[0].obstacle if found.broken else None
    examples = "; ".join(sentences(found.broken[:1], found.broken_count)) or found.expectation.gap
    remedy = f" {obstacle.remedy}" if obstacle and (obstacle.is_advisory or obstacle.is_offline) else ""
    return f"The expectation '{found.expectation.text}' is not met: {examples}.{remedy}"


def told(found: Finding, survey: Survey, *, details: bool = False) -> dict:
    """Return the module's result for one expectation."""
    shown = (*found.broken, *found.kept)
    return {
        "expectation": found.expectation.text,
        "met": found.is_met,
        **({"advisory": True} if found.is_advisory else {}),
        "checked": found.checked_count,
        "broken": [*filter(None, [found.expectation.lack, found.expectation.gap]), *sentences(found.broken, found.broken_count)],
        "connections": [{**_connection(each, survey), **(_details(each, survey) if details else {})} for each in shown],
    }


def sentences(verdicts: tuple[Verdict, ...], total: int, *, with_service: bool = False) -> list[str]:
    """Describe the first verdicts and count the rest."""
    left = total - len(verdicts)
    return [*(in_words(each, with_service=with_service) for each in verdicts), *([f"and {left} more"] if left > 0 else [])]


def _connection(verdict: Verdict, survey: Survey) -> dict:
    hosts = [host.name for stop in verdict.stops if (host := survey.placement.host(stop))]
    return {
        "from": str(verdict.pair.source),
        "to": str(verdict.pair.target),
        "reached": verdict.is_reached,
        "reason": verdict.reason,
        "remedy": verdict.obstacle.remedy if verdict.obstacle else "",
        "path": list(verdict.path),
        "chassis": list(dict.fromkeys(hosts)),
        "via": list(verdict.via),
        "partial": verdict.is_partial,
        "blocked_by_policy": bool(verdict.obstacle and verdict.obstacle.is_policy),
    }


def _details(verdict: Verdict, survey: Survey) -> dict:
    nics = [stop for stop in verdict.stops if isinstance(stop, Port)]
    named = [*verdict.path, *(f"ACL {acl}" for nic in nics for acl in sorted(nic.acls))]
    intents = {**{f"NIC {nic}": nic.intent for nic in nics}, **{name: survey.topology.intents.get(name) for name in named}}
    return {
        "entries": {name: json.loads(text) for name, text in intents.items() if text},
        "ports": [_stop(stop, survey) for stop in verdict.stops],
        "flows": list(map(str, verdict.flows)),
        "blocking_flow": asdict(verdict.obstacle.flow) if verdict.obstacle and verdict.obstacle.flow else None,
        "uplink_source": verdict.uplink_source,
        "forwarded_to": list(verdict.forwarded_to),
    }


def _stop(stop: Port | Door, survey: Survey) -> dict:
    host = survey.placement.host(stop)
    place = {"name": stop.name, "chassis": host.name if host else ""}
    if isinstance(stop, Door):
        return {
            **place,
            "addresses": [stop.beside.mac, *map(str, stop.beside.interfaces)],
            "up": bool(host),
            "requested_chassis": "",
            "uplink": stop.port.network,
        }
    return {
        **place,
        "addresses": [str(each) for each in (stop.mac, *stop.addresses) if each],
        "up": stop.is_up,
        "requested_chassis": stop.requested_chassis,
        "uplink": "",
    }
