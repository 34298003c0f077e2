# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reject the variables that a role is about to reject. Ansible's own error contains the role's whole argument specification."""

from __future__ import annotations

from collections.abc import Iterable

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput

from ..contract.step import Context
from ..inventory.lists import LISTS
from ..inventory.role_input import argument_faults, entry_points
from ..settings.site import Site
from ..settings.variables import Variables
from ..settings.work import SitePlan


def check_network_role(context: Context) -> None:
    """Validate the variables of the network role's entry point validate, which runs on the task's host."""
    if faults := _faults("network", "validate", [context.site.variables]):
        raise InvalidInput(faults)


def check_planned_roles(site: Site, plan: SitePlan) -> None:
    """Validate the variables of each role on the hosts where it has work. A feature with a validation step reports its own errors."""
    steps = [step for play in plan.plays.values() for step in play.steps]
    validated = {step.role for step in steps if step.entry == "validate"}
    faults = []
    for step in steps:
        if step.role not in validated:
            hosts = plan.work.get(step.role, []) if step.hosts is None else step.hosts
            faults += _faults(step.role, step.entry, (site.hostvars[host] for host in hosts))
    if faults:
        raise InvalidInput(list(dict.fromkeys(faults)))


def _faults(role: str, entry: str, hosts: Iterable[Variables]) -> list[Fault]:
    """Return the errors of each distinct value. A template that cannot be evaluated yet is left to the role."""
    found: dict[tuple[str, str], list[Fault]] = {}
    for variables in hosts:
        for name, option in entry_points(role).get(entry, {}).get("options", {}).items():
            value = None if name in LISTS else variables.optional(name)
            if value is not None and (key := (name, repr(value))) not in found:
                found[key] = argument_faults(name, option, value)
    return [fault for faults in found.values() for fault in faults]
