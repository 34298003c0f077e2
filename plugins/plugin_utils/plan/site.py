# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turn the survey into the steps of each play of the site playbook.

Only this run's survey can exempt a host from a stage. A host that was not surveyed, for whatever reason, has work.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cached_property
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED, first_few
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import PRESENT
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.uplinks import ROUTING_TABLES

from .. import run_state
from ..awx_output import in_awx
from ..features import hooks
from ..inventory_sources import inventory_problem
from ..required_ports import required_ports
from ..settings.networks import Networks
from ..settings.site import Site
from ..settings.work import Play, SitePlan, Step
from ..summary import journal
from ..summary.progress import Planned, provisional_artifact
from ..summary.results import resource_phrases
from . import approval, deployment, features, gateways, orphans, stored
from .control_plane import ControlPlane
from .networks import Validation, save_deletions
from .nics import require_registered
from .step import Context, PlanError, Result
from .survey import HostState, Scope

MAX_REASONS = 20


class Planner:
    """Derives the work of a run from the results of the survey."""

    def __init__(self, site: Site) -> None:
        self.site, self.networks = site, Networks(site)
        self.scope, self.validation = Scope.load(), Validation.load()
        self.tags = set(self.scope.tags)
        self.states = {host: HostState.load(host) for host in site.hosts.active}
        self.hosts = {stage: [host for host in hosts if host in self.states] for stage, hosts in self.scope.hosts.items()}

    @cached_property
    def moves(self) -> dict[str, Any]:
        return self.networks.nics.moves(self.hosts["instance_nic"])

    @cached_property
    def work(self) -> dict[str, list[str]]:
        """The hosts on which each role must run."""
        work = {stage: [host for host in hosts if stage not in self.states[host].converged] for stage, hosts in self.hosts.items()}
        # Restarting or rebuilding the databases invalidates what the survey saw on the chassis.
        invalid = ("chassis", "uplink", "instance_nic") if work["central"] else ("instance_nic",) if self.validation.prunes else ()
        work.update({stage: self.hosts[stage] for stage in invalid})
        # The host that a NIC leaves must check again, immediately before the move, that no instance is using the NIC.
        leaving = [host for host in self.hosts["instance_nic"] if self.moves["hosts"][host] or self.moves["busy"][host]]
        return {**work, "instance_nic": list(dict.fromkeys([*work["instance_nic"], *leaving]))}

    @cached_property
    def features(self) -> features.FeatureWork:
        return features.FeaturePlanner(
            self.site, self.tags, self.scope.features, {host: state.optional_roles for host, state in self.states.items()},
            converged={} if self.work["central"] else {host: state.converged for host, state in self.states.items()},
            networks_change=self.networks_change, undefined_lists=list(self.networks.prune_scope.get("undefined", {}).values()),
            busy_roles=[role for role, hosts in self.work.items() if hosts],
        ).plan()

    @cached_property
    def removals(self) -> list[dict[str, Any]]:
        return [*gateways.leaving(self.networks), *gateways.deleted_uplinks(self.networks)]

    @property
    def nics_change(self) -> bool:
        return any((self.work["instance_nic"], self.moves["moving"], self.moves["left"], self.moves.get("blocked")))

    @cached_property
    def hosts_change(self) -> bool:
        return any(self.work[stage] for stage in ("central", "chassis", "uplink")) or self.networks.attached_gateways != self.networks.assumed_gateways

    @cached_property
    def networks_change(self) -> bool:
        """Whether the northbound database may change. This is the same in check mode and in a real run."""
        return self.hosts_change or self.nics_change or self.validation.differs

    @cached_property
    def runs_networks(self) -> bool:
        """Even without changes, the module may have to wait for OVN, simulate the expectations or draw the plan."""
        run = self.site.run
        reports = run.check_mode and (run.simulation != "never" or self.site.variables.is_set("ovn_plan_graph"))
        return self.networks_change or reports or run.wait in self.site.stored.networks.get("pending", ())

    @property
    def stored_is_valid(self) -> bool:
        return self.scope.northbound_read and not self.work["central"]

    def plan(self) -> SitePlan:
        hosts, work = self.site.hosts, self.work
        central, chassis, everyone = [hosts.central_group], [hosts.chassis_group], hosts.selected
        expects = self.site.variables.value("ovn_expectations") and self.tags & {"networks", "nics"}
        plays = {
            "validation": Play(everyone, list(self._validation_steps())),
            "certificates": Play(hosts.certified, [Step("pki")] if work["pki"] else []),
            "databases": Play(central if work["central"] else chassis, list(self._database_steps())),
            "chassis": Play(chassis, [Step("chassis", hosts=work["chassis"])] if work["chassis"] else [], skips_evacuated=True),
            "early_features": Play(everyone, self.features.early),
            "uplinks": Play(chassis, [Step("uplink", hosts=work["uplink"])] if work["uplink"] else [], skips_evacuated=True),
            "networks": Play(chassis, list(self._network_steps()), skips_evacuated=True),
            "late_features": Play(everyone, self.features.late),
            "removal": Play(chassis, list(self._removal_steps()), skips_evacuated=True),
            # The expectations follow the summary, because a failed one ends the run although the changes were applied.
            "summary": Play(everyone, [Step("common", "summary"), *([Step("network", "expect")] if expects else [])]),
        }
        return SitePlan({name: play for name, play in plays.items() if play.steps}, everyone, work, self.stored_is_valid and not work["chassis"])

    def _validation_steps(self) -> Iterator[Step]:
        yield from self.features.validate
        if bridges := [host for host in self.work["uplink"] if self.states[host].has_managed_bridges]:
            yield Step("uplink", "validate_bridges", bridges)
        if self.ports:
            yield Step("common", "check_ports")
        if self.work["central"]:
            yield Step("central", "preflight", [host for host in self.hosts["central"] if self.site.hostvars[host].flag("ovn_manage_services", True)])

    @cached_property
    def ports(self) -> dict[str, dict[str, list[str]]]:
        """The ports that each host must open, if a host is added or changed."""
        site = self.site
        chassis = list(dict.fromkeys([*self.work["chassis"], *site.hosts.chassis]))
        return required_ports(site.hostvars, chassis, site.db.central["addresses"], site.db.tls) if self.work["central"] or self.work["chassis"] else {}

    def _database_steps(self) -> Iterator[Step]:
        if self.work["central"]:
            yield Step("central")
        if not self.stored_is_valid and any(self.hosts[stage] for stage in ("chassis", "uplink", "instance_nic")):
            yield Step("common", "find_evacuated")

    def _network_steps(self) -> Iterator[Step]:
        validation = self.validation
        if "networks" in self.tags and self.runs_networks:
            routing = self.hosts_change or ROUTING_TABLES.intersection(validation.plan.get("kinds", ROUTING_TABLES))
            prunes = self.site.variables.flag("ovn_prune") and (not validation.plan or any("lsp" in each for each in validation.orphans))
            if routing and len(self.site.hosts.chassis) + len(self.site.stored.gateway_chassis) > 1:
                yield Step("network", "admit_gateways")
            if prunes:
                yield Step("network", "plan_prune")
            if prunes or self.nics_change and any(each["state"] != PRESENT for each in self.networks.nics.entries):
                yield Step("instance_nic", "remove")
            yield Step("network", "apply")
            if self.site.run.check_mode and self.site.variables.is_set("ovn_plan_graph"):
                yield Step("network", "graph")
            if routing:
                yield Step("uplink", "ping_routers")
        if self.applies_nics:
            yield Step("instance_nic", "apply")

    @property
    def applies_nics(self) -> bool:
        """Without the tag networks, the instance_nic role writes the logical ports."""
        return "nics" in self.tags and (self.nics_change or self.runs_networks and "networks" not in self.tags)

    def _removal_steps(self) -> Iterator[Step]:
        others = self.states.keys() - set(self.site.hosts.gateways)
        stray_uplinks = any(self.networks.work.result("chassis", host).get("uplinks") for host in others)
        if {"uplinks", "networks"} <= self.tags and (self.hosts_change or self.removals or self.validation.prunes or stray_uplinks):
            yield Step("network", "cleanup")
        elif self.applies_nics:
            yield Step("instance_nic", "report_unserved")

    def lines(self) -> Iterator[str]:
        """Yield the reasons for the work, and the hosts of each role."""
        roles: dict[tuple[str, ...], list[str]] = {}
        for role, hosts in {**self.work, **self.features.hosts}.items():
            roles.setdefault(tuple(hosts), []).append(role)
        yield from [f"{host}: {state.reason}." for host, state in self.states.items() if state.reason][:MAX_REASONS]
        yield from (f"Roles that must check or update {first_few(hosts)}: {', '.join(names)}." for hosts, names in roles.items() if hosts)
        if self.removals:
            yield f"Gateways or uplinks to remove: {first_few(each['name'] for each in self.removals)}."

    def intentions(self, plan: SitePlan) -> Planned:
        """Return what the summary lists as not applied if the run ends early."""
        work = {**self.work, **self.features.hosts}
        roles = {name: {step.role: work[step.role] for step in play.steps if work.get(step.role) and step.entry != "ping_routers"}
                 for name, play in plan.plays.items() if name not in ("validation", "removal")}
        writes = "networks" in self.tags and self.hosts["instance_nic"] and self.validation.differs
        return Planned(roles, resource_phrases(self.validation.plan) if writes else [],
                       [f"remove gateway or uplink {each['name']}" for each in self.removals if {"uplinks", "networks"} <= self.tags], self.site.run.check_mode)

    def identity(self) -> dict[str, Any]:
        """Return everything that the plan ID covers. It does not depend on the order of the inventory's hosts."""
        site, resources = self.site, self.networks.resources
        networks = [{**each, "chassis": sorted(each.get("chassis") or ())} for each in resources["networks"]]
        work = {role: sorted(hosts) for role, hosts in {**self.work, **self.features.hosts}.items() if hosts}
        return {
            "tags": self.scope.tags, "work": work, "hosts": {host: state.digest for host, state in self.states.items()},
            "groups": [sorted(each, key=str) for each in (site.hosts.central, site.hosts.gateways, site.hosts.identities, site.stored.evacuated)],
            "control_plane": ControlPlane.load().pending, "removals": sorted(self.removals, key=str),
            "networks": [{**resources, "networks": networks}, site.resources.instances, self.validation.plan.get("kinds"), self.validation.digest],
        }


def create(context: Context) -> Result:
    """Save the plan of the site playbook, or fail if it is unsafe or was not approved."""
    site = context.site
    deployment.verify(context)
    planner = Planner(site)
    if planner.removals and (problem := inventory_problem(site.hostvars)):
        raise PlanError(f"This run would remove gateways or uplinks, but {problem}. Correct or remove that source. {UNTOUCHED}")
    if "nics" in planner.tags and "chassis" not in planner.tags:
        require_registered(planner.networks.nics, planner.hosts["instance_nic"])
    # If the database could not be read, the deletions are planned later, unless they need approval.
    if planner.validation.plan or approval.VARIABLE in site.variables:
        save_deletions(planner.validation.orphans)
    for warning in planner.features.warnings:
        journal.warn(warning)
    if planner.validation.plan:
        orphans.report(planner.networks, planner.validation.orphans)
    if "networks" in planner.tags and planner.hosts["instance_nic"] and not planner.runs_networks:
        journal.networks_checked()
    stored.report_evacuated(context, site.hosts.selected)
    context.lines += planner.lines()
    if approval.is_wanted(site):
        networks = planner.validation.plan.get("text", "not checked.").removeprefix("Plan: ")
        approval.enforce(context, planner.identity(), [*context.lines, *ControlPlane.load().pending, f"Networks: {networks}"])
    for host, ports in planner.ports.items():
        run_state.save(f"run/ports-{host}", ports)
    plan = planner.plan()
    plan.save()
    planner.intentions(plan).save()
    run_state.save(journal.UNREPORTED, True)
    # The validation assumed all changes, including those that the tags leave out.
    hooks.record_prediction(site, {})
    return provisional_artifact() if in_awx() else {}
