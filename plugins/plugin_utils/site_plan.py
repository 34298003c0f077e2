# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide which plays of the site playbook must run, and on which hosts.

Only this run's survey can exempt a host from a stage. A host that was not surveyed, for whatever reason, has work.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible.utils.display import Display

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED, first_few
from ansible_collections.overlay.ovn.plugins.module_utils.inventory import nics, uplinks
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import system_id, told
from ansible_collections.overlay.ovn.plugins.module_utils.run_plan import prune_warnings

from .missing_input import inventory_problem, review_removals
from .optional_roles import DEFAULT_ORIGIN, OPTIONAL_ROLES, enabled_hosts, reject_play_switches, role_runs, validation_runs
from .survey import HostVars, host_state

# The tags of the site playbook that select each stage, in the order in which the stages run.
STAGE_TAGS = {
    "pki": {"central", "chassis"},
    "central": {"central"},
    "chassis": {"chassis"},
    "uplink": {"uplinks"},
    # The networks play detaches deleted NICs.
    "instance_nic": {"nics", "networks"},
}
ALL_TAGS = {f"ovn_{name}" for name in OPTIONAL_ROLES}.union(*STAGE_TAGS.values())
CLUSTER_WORK = ("faults", "moves", "restarts", "rejoins", "failing", "listeners")
MOST_REASONS = 20
EVACUATED = "Skipping evacuated host {0}. To end its evacuation, run overlay.ovn.return_to_service with -e ovn_hosts={0}."


@dataclass(frozen=True)
class Site:
    """The hosts of this run, and the state of the control plane. A plan is empty if a central or CA host could not be read."""

    tags: Sequence[str]
    hosts: Sequence[str]
    central: Sequence[str]
    chassis: Sequence[str]
    evacuated: Sequence[str]
    tls: bool
    pki_plan: Mapping[str, Any]
    cluster_plan: Mapping[str, Any]
    members: Sequence[Mapping[str, Any]]
    firewall: bool
    northbound_read: bool
    origin: str = DEFAULT_ORIGIN
    # The variables that enable optional roles, as the play sees them on one host.
    switches: Mapping[str, Any] = field(default_factory=dict)
    switches_host: str = ""

    @property
    def selected_tags(self) -> set[str]:
        # A tag of a playbook that imports the site playbook may select all of its plays.
        return set(self.tags) if set(self.tags) - {"always"} <= ALL_TAGS else ALL_TAGS

    def stage_hosts(self) -> dict[str, list[str]]:
        """Return the hosts of this run that each stage applies to."""
        active = set(self.chassis) - set(self.evacuated)
        members = {"pki": set(self.hosts if self.tls else ()), "central": set(self.central)}
        return {stage: [host for host in self.hosts if host in members.get(stage, active)] if tags & self.selected_tags else []
                for stage, tags in STAGE_TAGS.items()}

    def has_cas(self) -> bool:
        return bool(self.pki_plan) and not self.pki_plan["faults"] and not self.pki_plan["missing"]

    def has_settled_cluster(self) -> bool:
        healthy = all(member["ready"] and member["guarded"] is (True if self.firewall else None) for member in self.members)
        return bool(self.cluster_plan) and healthy and not any(self.cluster_plan[key] for key in CLUSTER_WORK)


@dataclass(frozen=True)
class Networks:
    """What validating the network configuration in check mode found."""

    result: Mapping[str, Any]
    # The gateways of each uplink that the validation assumed.
    assumed_gateways: Mapping[str, list[str]]
    gateway_hosts: Sequence[str]
    nics: list[dict[str, Any]]
    nic_places: dict[str, str]
    # The network role must run even without changes: to wait for OVN, to simulate expectations or to draw the plan.
    required: bool
    # Chassis must leave HA chassis groups, or uplinks must be deleted.
    removals: bool
    expectations: bool

    @property
    def differ(self) -> bool:
        plan = self.result.get("plan")
        return not plan or any(plan[verb] for verb in ("add", "change", "destroy"))

    @property
    def prunes(self) -> bool:
        return any(orphan["status"] == "deleted" for orphan in self.result.get("orphans", ()))


def survey_scope(hostvars: HostVars, state: Mapping[str, Any]) -> dict[str, Any]:
    """Return the C(hosts) of each stage, the C(stages) worth surveying on each host, and what else site_plan needs of the site."""
    site = Site(**state)
    hosts = site.stage_hosts()
    central_pending = bool(hosts["central"]) and not (site.has_settled_cluster() and (site.has_cas() or not site.tls))
    # The pki role must also run to report that previous CAs are still trusted.
    worthwhile = {"pki": site.has_cas() and site.pki_plan["trusted"] == site.pki_plan["signing"], "central": not central_pending}
    stages: dict[str, list[str]] = {host: [] for host in site.hosts}
    for stage, of_stage in hosts.items():
        for host in of_stage if worthwhile.get(stage, site.northbound_read and not central_pending) else ():
            stages[host].append(stage)
    optional = enabled_hosts(hostvars, site.hosts, site.selected_tags)
    if site.switches_host:
        reject_play_switches(hostvars[site.switches_host], site.switches)
    for role, of_role in optional.items():
        for host in of_role if OPTIONAL_ROLES[role].surveyed and not central_pending else ():
            stages[host].append(role)
    return {"hosts": hosts, "stages": stages, "optional": optional, "northbound_read": site.northbound_read, "origin": site.origin,
            "validate_only": validation_runs(hostvars, site.hosts, site.selected_tags),
            "networks_selected": bool({"all", "networks"} & set(site.tags)) and bool(hosts["instance_nic"]),
            "evacuated": [host for host in site.hosts if host in site.evacuated]}


def assumed_gateways(hostvars: HostVars, hosts: Iterable[str], wanted: list[dict[str, Any]], membership: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return the gateways that each uplink has if all registered gateway hosts are attached to their uplinks."""
    in_service = {chassis["name"] for chassis in membership.get("chassis", ()) if chassis["registered"] and not chassis["evacuated"]}
    gateways: dict[str, list[str]] = {}
    for host in hosts:
        variables = hostvars[host]
        if (name := system_id(host, variables)) in in_service:
            for uplink in uplinks.uplink_wishes(wanted, told(variables, "ovn_uplink_parents"), all_go=False):
                gateways.setdefault(uplink["name"], []).append(name)
    return gateways


def site_plan(hostvars: HostVars, scope: Mapping[str, Any], validation: Mapping[str, Any]) -> dict[str, Any]:
    """Return the C(hosts) with work in each stage, the plays that are C(idle), and C(lines) that explain the plan."""
    networks = Networks(**validation)
    variables = {host: hostvars[host] for host in scope["stages"]}
    states = {host: its.get("__survey_state") or host_state({}, ()) for host, its in variables.items()}
    work = {stage: [host for host in hosts if stage not in states[host]["converged"]] for stage, hosts in scope["hosts"].items()}
    # Restarting or rebuilding the databases invalidates what the survey saw on the chassis.
    invalid = ("chassis", "uplink", "instance_nic") if work["central"] else ("instance_nic",) if networks.prunes else ()
    work.update({stage: list(scope["hosts"][stage]) for stage in invalid})

    moves = nics.nics_that_moved(networks.nics, nics.attached_nics(variables, scope["hosts"]["instance_nic"]), networks.nic_places)
    # The host that a NIC leaves must check again, immediately before the move, that no instance is using the NIC.
    leaving = [host for host in scope["hosts"]["instance_nic"] if moves["hosts"][host] or moves["busy"][host]]
    work["instance_nic"] = list(dict.fromkeys([*work["instance_nic"], *leaving]))
    nic_work = any((work["instance_nic"], moves["moving"], moves["left"]))
    host_work = nic_work or any(work[stage] for stage in ("central", "chassis", "uplink"))
    gateways = uplinks.wired_gateways(variables, [host for host in networks.gateway_hosts if host in variables])
    network_work = networks.differ or networks.required or gateways != networks.assumed_gateways
    stray_uplinks = any((its.get("__chassis_registered") or {}).get("uplinks") for host, its in variables.items()
                        if host not in networks.gateway_hosts)
    optional = role_runs(scope["optional"], states, scope["evacuated"], survey_is_valid=not work["central"], origin=scope["origin"])
    optional, warnings = review_removals(optional, hostvars)
    if networks.removals and (problem := inventory_problem(hostvars)):
        raise AnsibleFilterError(f"This run would remove gateways or uplinks, but {problem}. Correct or remove that source. {UNTOUCHED}")
    for warning in (*warnings, *prune_warnings(variables)):
        Display().warning(warning)
    runs = {
        **{stage: bool(work[stage]) for stage in ("pki", "central", "chassis", "uplink")},
        "ports": bool(work["central"] or work["chassis"]),
        "membership": bool(work["central"]) or not scope["northbound_read"],
        "network": host_work or network_work,
        # Without the networks play, the instance_nic role writes the logical ports.
        "instance_nic": nic_work or network_work and not scope["networks_selected"],
        "removal": host_work or networks.removals or networks.prunes or stray_uplinks,
        "expectations": networks.expectations,
        "optional": bool(optional or scope["validate_only"]),
        "early_optional": any(run["early"] for run in optional),
        "late_optional": not all(run["early"] for run in optional),
    }
    return {
        "all": list(variables),
        "hosts": work,
        "optional": optional,
        "warnings": warnings,
        "validated": [*scope["validate_only"], *optional],
        "idle": {play: not needed for play, needed in runs.items()},
        "networks_unchanged": scope["networks_selected"] and not runs["network"],
        "lines": [*map(EVACUATED.format, scope["evacuated"]),
                  *_lines({**work, **{run["name"]: run["apply"] + run["remove"] for run in optional}}, states)],
    }


def _lines(work: Mapping[str, list[str]], states: Mapping[str, Mapping[str, Any]]) -> Iterator[str]:
    yield from [f"{host}: {state['reason']}." for host, state in states.items() if state["reason"]][:MOST_REASONS]
    yield from (f"The {stage} role must check or update these hosts: {first_few(hosts)}." for stage, hosts in work.items() if hosts)
    if not any(work.values()):
        yield "The configuration of all checked hosts matches the inventory."
