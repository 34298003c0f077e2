# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The part of the optional features in the site plan."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from ..bgp_keys import is_speaker
from ..missing_input import review_removals
from ..optional_roles import OPTIONAL_ROLES, SWITCHES, enabled_hosts, reject_play_switches, role_runs, validation_runs
from ..settings.networks import Networks
from ..settings.site import Site
from ..settings.work import Step
from .step import Context

TAGS = {f"ovn_{name}" for name in OPTIONAL_ROLES}


@dataclass(frozen=True)
class FeatureWork:
    """The steps that validate features, and those that apply them before and after the networks."""

    validate: list[Step]
    early: list[Step]
    late: list[Step]
    # The hosts with work, by feature. This is part of the plan ID, so it must not depend on check mode.
    hosts: dict[str, list[str]]
    warnings: list[str]


def _hostvars(site: Site) -> Any:
    extra = {"__common_stored_ipsec": site.stored.membership.get("ipsec", {}), "__network_prune": Networks(site).prune_scope,
             "__network_has_external_ports": any(each.get("tunnels") or each.get("bridge_external_interfaces") for each in site.resources.networks)}
    for host in site.hosts.active:
        site.hostvars[host].raw = {**site.hostvars[host].raw, **extra}
    return site.hostvars


def enabled(context: Context, tags: Collection[str]) -> dict[str, list[str]]:
    """Return the hosts of each feature that the tags select."""
    site = context.site
    found = enabled_hosts(_hostvars(site), site.hosts.active, tags)
    reject_play_switches(site.hostvars[site.host.name], {name: site.variables.value(name) for name in SWITCHES})
    return found


def plan(site: Site, tags: Collection[str], hosts: Mapping[str, list[str]], states: Mapping[str, Mapping[str, Any]], survey_is_valid: bool) -> FeatureWork:
    """Return the work of all features."""
    hostvars = _hostvars(site)
    runs, warnings = review_removals(role_runs(hosts, states, site.stored.evacuated, survey_is_valid, site.run.origin), hostvars)
    validate = [Step("common", "feature", run["apply"], {"role": run["name"], "entry": "validate", "run": run})
                for run in (*validation_runs(hostvars, site.hosts.active, tags), *runs) if run["apply"]]
    early, late = ([Step("common", "feature", None, {"role": "common", "entry": "optional_role", "run": run}) for run in runs if run["early"] == when]
                   for when in (True, False))
    if {"networks", "nics"} & set(tags) and any(is_speaker(hostvars[host]) for host in site.hosts.chassis if host not in states):
        late.append(Step("common", "feature", None, {"role": "bgp", "entry": "refresh", "run": {}}))
    return FeatureWork(validate, early, late, {run["name"]: run["apply"] + run["remove"] for run in runs}, warnings)
