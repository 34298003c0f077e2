# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan the removal of features from hosts."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Any

from ..contract.feature import Feature
from ..contract.record import line_for, lines_of, recorded
from ..contract.registry import features
from ..contract.step import Context, StepResult
from ..settings.work import Step


def removal_steps(feature: Feature, records: Mapping[str, Sequence[str]], all_origins: bool = False) -> list[Step]:
    """Return the steps that remove a feature from the hosts whose `records` list it.

    The line is deleted last, so that a later run can remove whatever an interrupted run left.
    """
    name, line = feature.name, line_for(feature)
    found = {host: lines for host, record in records.items() if (lines := lines_of(name, record)) and (all_origins or line in lines)}
    steps = [
        Step(name, "absent", [host for host, lines in found.items() if all_origins or lines == {line}]),
        Step("common", "forget_feature", list(found), {"feature": name, "pattern": f"{name}(@.*)?" if all_origins else re.escape(line)}),
    ]
    return [step for step in steps if step.hosts]


class Removals(StepResult):
    steps: list[dict[str, Any]]
    late: list[dict[str, Any]]


def plan(context: Context) -> Removals:
    """Return the `steps` and the `late` steps of the playbook decommission or teardown, in reverse order of application."""
    site, playbook = context.site, context.options["playbook"]
    teardown = playbook == "teardown"
    removes_central = teardown and site.variables.flag("ovn_teardown_central")
    result: Removals = {"steps": [], "late": []}
    for feature in sorted(features(site), key=lambda each: each.blocks_removal)[::-1]:
        kept = site.hosts.central if playbook in feature.central_keeps_in and not removes_central else ()
        records = {host: recorded(site, host) for host in site.hosts.active if host not in kept}
        # The late steps run only on the chassis.
        late = {host: records.pop(host) for host in site.hosts.chassis if host in records and teardown and feature.outlasts_networks}
        all_origins = removes_central or not teardown or feature.blocks_removal
        result["steps"] += map(asdict, removal_steps(feature, records, all_origins))
        result["late"] += map(asdict, removal_steps(feature, late, all_origins))
    return result
