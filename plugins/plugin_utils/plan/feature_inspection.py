# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Collect the features' parts of the status and drift reports."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from ansible.errors import AnsibleError
from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError

from ..contract.feature import SYNC, Feature
from ..contract.record import lines_of
from ..contract.registry import feature
from ..contract.step import Context, PlanError, Result, StepResult
from ..reports.health import observations
from ..runtime import run_state
from ..runtime.feature_classes import BUILT_IN, FEATURES
from ..settings.site import Site

SELECTION: run_state.Key[dict[str, list[str]]] = run_state.Key("run/features.inspected")
FAILURES: run_state.Key[dict[str, dict[str, Any]]] = run_state.Key("run/features.failures")
ERRORS = (AnsibleError, OvnError, PlanError, UndefinedError)


def _implementing(site: Site, method: str) -> list[Feature]:
    found = (feature(site, name) for name in (*BUILT_IN, *FEATURES))
    return [each for each in found if getattr(type(each), method) is not getattr(Feature, method)]


def _selected(site: Site) -> list[Feature]:
    return [feature(site, name) for name, hosts in run_state.load(SELECTION, {}).items() if site.host.name in hosts]


def select_for_status(site: Site, hosts: Sequence[str], sync: Result) -> None:
    """Record which hosts use each feature that has health checks. If the inventory does not tell, all hosts report that error."""
    run_state.save(SYNC, sync)
    selection, failures = {}, {}
    for each in _implementing(site, "health"):
        try:
            selection[each.name] = each.hosts(hosts)
        except ERRORS as exc:
            failures[each.name] = {"failed": True, "msg": str(exc)}
    run_state.save(SELECTION, selection)
    run_state.save(FAILURES, failures)


def status_checks(site: Site) -> dict[str, dict[str, Any]]:
    """Return the arguments of the checks that this host's features add to its inspection. health() reports invalid settings."""
    found = {}
    for each in _selected(site):
        with suppress(*ERRORS):
            if (arguments := each.status_check()) is not None:
                found[each.name] = arguments
    return found


def record_checks(site: Site, results: dict[str, Result]) -> dict[str, Result]:
    """Pass the results of status_checks() to their features, and return the other results."""
    for name in results.keys() & FEATURES.keys():
        feature(site, name).record_check(results[name])
    return {name: result for name, result in results.items() if name not in FEATURES}


def _is_expected(each: Feature) -> bool:
    """Return whether the host should have a feature already. Only the site playbook applies one that is on by default."""
    if not each.on_by_default or each.variables.is_set(each.switch):
        return True
    return bool(lines_of(each.name, observations.load(each.site.host.name).get("recorded_features", ())))


def health(context: Context) -> None:
    """Record the health of this host's features. A feature that fails does not hide the others."""
    reports = run_state.load(FAILURES, {})
    for each in filter(_is_expected, _selected(context.site)):
        try:
            report = each.health(context)
        except ERRORS as exc:
            report = {"failed": True, "msg": str(exc)}
        if report is not None:
            reports[each.name] = {key: report[key] for key in ("lines", "findings", "failed", "msg") if key in report}
    observations.save(context.site.host.name, features=reports)


def select_for_drift(context: Context) -> None:
    """Record which hosts of the play use each feature that detects drift."""
    run_state.save(SELECTION, {each.name: each.hosts(context.site.hosts.selected) for each in _implementing(context.site, "drift")})


class Drift(StepResult):
    differences: list[str]


def drift(context: Context) -> Drift:
    """Return the `differences` between the features of this host and the inventory."""
    return {"differences": [line for each in _selected(context.site) for line in each.drift(context)]}
