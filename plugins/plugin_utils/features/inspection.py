# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planning steps that collect the features' parts of the status and drift reports."""

from __future__ import annotations

from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError

from .. import run_state
from ..plan.step import Context, PlanError, Result
from ..settings.site import Site
from .base import Feature
from .registry import BUILT_IN, FEATURES, feature

SELECTION = "run/features.inspected"


def select(context: Context) -> None:
    """Record which hosts of the play use each feature. This step runs once, before the others."""
    site = context.site
    run_state.save(SELECTION, {name: feature(site, name).hosts(site.hosts.selected) for name in (*BUILT_IN, *FEATURES)})


def _selected(site: Site) -> list[Feature]:
    return [feature(site, name) for name, hosts in run_state.load(SELECTION).items() if site.host.name in hosts]


def health(context: Context) -> Result:
    """Return the health `reports` of this host by feature. A feature that fails does not hide the others."""
    reports = {}
    for each in _selected(context.site):
        try:
            report = each.health(context)
        except (OvnError, PlanError, UndefinedError) as exc:
            report = {"failed": True, "msg": str(exc)}
        if report is not None:
            reports[each.name] = {key: report[key] for key in ("lines", "findings", "failed", "msg") if key in report}
    return {"reports": reports}


def drift(context: Context) -> Result:
    """Return the `differences` between the features of this host and the inventory."""
    return {"differences": [line for each in _selected(context.site) for line in each.drift(context)]}
