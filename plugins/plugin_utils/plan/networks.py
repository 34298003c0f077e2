# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate and prepare changes to the logical networks. All steps run once, on the host for northbound tasks."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from dataclasses import asdict, dataclass, field
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED, OvnError, first_few
from ansible_collections.overlay.ovn.plugins.module_utils.model.stored_format import LATER, confirmation_request, confirms
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.pool_names import pooled_labels
from ansible_collections.overlay.ovn.plugins.module_utils.network.gateway.groups import GatewayGroups
from ansible_collections.overlay.ovn.plugins.module_utils.network.update.layout import cold_standby_effect
from ansible_collections.overlay.ovn.plugins.module_utils.picture.formats import format_of
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.distributions import manages
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.lists import host_values

from ..contract import hooks
from ..contract.step import Context, PlanError, Result, StepResult, succeeded
from ..inventory.lists import LISTS
from ..inventory.prune import IDENTITY
from ..runtime import predicted_acls, run_state
from ..runtime.survey import without_nulls
from ..settings import contributions
from ..settings.gateway_layout import GatewayLayout
from ..settings.inventory_paths import with_inventory_paths
from ..settings.networks import APPLIED, DELETIONS, IS_RECOVERY, IS_REPAIR, VALIDATION, Networks
from ..settings.nics import PRUNED
from ..settings.resources import Resource
from ..settings.scale import Scale
from ..settings.serving_gateways import ServingGateways
from ..settings.site import Site
from ..settings.work import Work
from ..summary import journal
from ..summary.results import describe
from . import approval, availability, deployment, handover, limit, orphans, role_review, scale, stored, unused_input
from .control_plane import has_failed_member, has_no_databases
from .final_hosts import validate_final_hosts
from .gateway_moves import Move
from .provider_networks import trunk_warnings
from .site_tags import selected_tags
from .status import attempt

PREDICTED_INPUT: run_state.Key[str] = run_state.Key("run/predicted-input")
PREDICTED_RESOURCES: run_state.Key[dict[str, list[Resource]]] = run_state.Key("run/predicted-resources")
NIC_DEPENDENCIES = ("uplinks", "networks", "network_address_sets", "network_acls", "network_peers")
LABELS = {
    "networks": "network",
    "network_address_sets": "address set",
    "network_acls": "ACL",
    "network_forwards": "forward",
    "network_load_balancers": "load balancer",
    "network_peers": "peer",
    "network_nics": "NIC",
}


@dataclass(frozen=True)
class Validation:
    """What comparing the inventory with the northbound database found. The plan is empty if the database could not be read."""

    plan: dict[str, Any] = field(default_factory=dict)
    orphans: list[dict[str, Any]] = field(default_factory=list)
    simulated: bool = False
    # A digest of the change, without the rows of environments.
    digest: str = ""
    repairs_southbound: bool = False
    drops_backends: bool = False
    moves_gateways: bool = False
    format_changes: list[str] = field(default_factory=list)

    @classmethod
    def load(cls) -> Validation:
        return cls(**run_state.load(VALIDATION, {}))

    @property
    def differs(self) -> bool:
        return not self.plan or any(self.plan[verb] for verb in ("add", "change", "destroy"))

    @property
    def prunes(self) -> bool:
        return any(orphan["status"] == "deleted" for orphan in self.orphans)


def validate(context: Context) -> None:
    """Fail if the resources are invalid. If the northbound database is not available, only the inventory is validated."""
    site = context.site
    site.db = site.db.current
    is_new = site.db.detected.get("reachable") and not site.db.detected["host"] and not site.variables.is_set("ovn_northbound_connection")
    is_empty = is_new and has_no_databases(site)
    read = {} if is_empty else stored.read_all(context, timeout=2 if is_new else 5)
    networks, available = Networks(site), "document" in read
    if available:
        deployment.inspect_databases(context)
    _require_no_environments(site)
    applies_networks = bool(selected_tags(context) & {"networks", "nics"})
    run_state.save(IS_REPAIR, not (available and applies_networks) or has_failed_member(site))
    _review_hosts(networks, selected_tags(context), is_new=bool(is_new), available=available)
    drops = available and _has_unprobed_backends(context, networks)
    # A dry run simulates later, when the gateways are known.
    simulates = site.run.simulation != "never" and available and not site.run.check_mode
    # The end of the run verifies the expectations, so unchanged networks are traced here only if that can prevent changes to hosts.
    simulation = {**networks.simulation_arguments, "verify_unchanged": site.run.simulation == "required"} if simulates else {}
    # A run that leaves the networks alone cannot break an expectation, and may be the repair of a host.
    if simulates and site.run.simulation == "auto" and not applies_networks:
        simulation["unmet"] = "warn"
    # A collision with another origin must not prevent the repair of the hosts. It fails the task that applies the networks.
    arguments = {**_arguments(networks), "ignore_origins": (run_state.load(IS_REPAIR) and not site.run.removing) or None}
    result = context.try_module(
        "networks",
        {
            **arguments,
            **simulation,
            **contributions.network_options(site),
            "timeout": None if available else 1,
            "report_rows": -1 if approval.is_wanted(site) else 0,
        },
    )
    if is_empty and "faults" not in result:
        result = {**result, **_judge_new_site(_without_repair(site, arguments))}
    # Errors of a database that is missing or busy are reported when the networks are applied.
    if "faults" in result or simulates and site.run.simulation == "required":
        succeeded(with_inventory_paths(site, "networks", {**networks.resources, **simulation}, result))
    validate_final_hosts(context, networks.nics, arguments, site.hosts.chassis)
    scale.review(networks)
    if not site.run.removing:
        _warn_of_resources(site, networks, has_plan="plan" in result)
    availability.warn(site)
    if simulates:
        _report_simulation(context, result)
    if not available:
        cause = (
            "OVN is not set up yet"
            if is_new
            else f"The northbound database cannot be read yet ({read.get('msg', '').replace(UNTOUCHED, '').strip()})"
        )
        context.lines.append(f"{cause}, so only the inventory was validated.")
    digest = _change_digest(result)
    hooks.record_prediction(site, result)
    repairs = any(key in result for key in ("deleted_mac_bindings", "repaired_ports", "repaired_health_checks"))
    moves = "gateway_moves" in result
    plan, found, changes = result.get("plan", {}), result.get("orphans", []), result.get("format_changes", [])
    run_state.save(VALIDATION, asdict(Validation(plan, found, "expectations" in result, digest, repairs, drops, moves, changes)))
    networks.nics.distribute(result.get("network_nics", ()))


def _review_hosts(networks: Networks, tags: set[str], *, is_new: bool, available: bool) -> None:
    """Reject ignored settings of hosts, and new managed bridges that would cut a host off. A recovery or a removal only warns."""
    site = networks.site
    has_failed = not is_new and (not available or has_failed_member(site))
    run_state.save(IS_RECOVERY, is_recovery := has_failed or site.db.accepted_format == LATER)
    applies = not tags.isdisjoint(("uplinks", "networks", "nics"))
    conflicts = [] if site.run.removing else list(networks.own_addresses.bridge_conflicts(site.resources.uplinks))
    faults = [*unused_input.recorded(), *(fault for fault, is_certain in conflicts if is_certain)]
    unused_input.report(faults, may_reject=applies and not (site.run.removing or is_recovery))
    unused_input.report((fault for fault, is_certain in conflicts if not is_certain), may_reject=False)


def _warn_of_resources(site: Site, networks: Networks, has_plan: bool) -> None:
    """Record the warnings about the inventory's resources that the networks module has not reported."""
    for warning in (*trunk_warnings(site), *(() if has_plan else _offline_warnings(networks))):
        journal.warn(warning)


def _require_no_environments(site: Site) -> None:
    """Fail if the run removes a site that still has environments."""
    if site.run.removing and site.stored.environments:
        raise PlanError(
            f"The site still has these environments: {first_few(site.stored.environments)}. Delete each with "
            f"overlay.ovn.environment_delete -e ovn_environment=NAME first. {UNTOUCHED}"
        )


def _change_digest(result: Result) -> str:
    """Return a digest of the numbers of rows that would change, and of the current values of these rows and their resources."""
    plan, items = result.get("plan", {}), result.get("diff", [])
    if others := result.get("without_environments"):
        resources = sum(plan["entries"][verb] for verb in ("add", "change", "destroy"))
        plan, items = others, [*items[:resources], *others["diff"]]
    return approval.digest([plan.get("kinds"), sorted(approval.digest(each["before"]) for each in items if each.get("before"))])


def confirm_format(context: Context) -> None:
    """Fail a real run if the format update needs a confirmation that it lacks. The databases may have been repaired since the survey."""
    site = context.site
    if site.run.check_mode or site.db.accepted_format == LATER or confirms(site.db.accepted_format):
        return
    if not context.module("networks_info", site.db.connections)["older_networks"]:
        return
    stored.read_all(context)
    if changes := context.module("networks", {**_arguments(Networks(site)), "report_rows": 0}).get("format_changes"):
        raise PlanError(confirmation_request(changes, is_listed=True).splitlines())


def _has_unprobed_backends(context: Context, networks: Networks) -> bool:
    """Return whether a load balancer uses a stopped instance. The memberships are known only if the southbound database is available."""
    site = context.site
    # An instance can stop at any time, which must not fail a verification.
    if site.run.verifies_plan or not (networks.work.play_name and site.stored.membership and networks.has_health_checks):
        return False
    return bool(context.try_module("_drop_backends", {"chassis": [], **site.db.connections}).get("changed"))


def _without_repair(site: Site, arguments: dict[str, Any]) -> dict[str, Any]:
    """Return the arguments for a new site. Its missing database counts as a repair, but it has no deployed input to keep."""
    return {**arguments, "accept_deployed": site.run.removing or run_state.load(IS_RECOVERY)}


def _judge_new_site(arguments: dict[str, Any]) -> Result:
    """Return a failure for input that only a deployed site may keep. The module cannot tell a new site from one whose database is down."""
    from ansible_collections.overlay.ovn.plugins.module_utils.run import Task, failure
    from ansible_collections.overlay.ovn.plugins.module_utils.runtime.nested import perform_nested
    from ansible_collections.overlay.ovn.plugins.module_utils.tasks.networks import ARGUMENTS, judge_new_networks

    try:
        perform_nested(Task(ARGUMENTS, judge_new_networks), without_nulls(arguments), True)
    except OvnError as exc:
        return {**failure(exc), "failed": True}
    return {}


def _offline_warnings(networks: Networks) -> list[str]:
    """Return the warnings that the module cannot report without a database. The imports are local, because most runs have one."""
    from ansible_collections.overlay.ovn.plugins.module_utils.run import Task
    from ansible_collections.overlay.ovn.plugins.module_utils.runtime.nested import perform_nested
    from ansible_collections.overlay.ovn.plugins.module_utils.tasks.networks import ARGUMENTS, compile_networks

    with suppress(OvnError):  # the inventory may reference resources that exist only in the database
        return perform_nested(Task(ARGUMENTS, compile_networks), without_nulls(networks.arguments(networks.resources)), True).get(
            "warnings", []
        )
    return []


def _arguments(networks: Networks) -> dict[str, Any]:
    """Return the module arguments for all resources, with the gateways of each network. If the memberships are unknown, the witnesses stay."""
    layout = GatewayLayout(networks.site)
    # The inventory of a user's play may list only the host that runs it.
    knows_chassis = networks.work.play_name or len(networks.site.hosts.chassis) > 1 or layout.scale.max_gateways
    serving = ServingGateways(networks.site)
    entries = serving.complete(networks.site_arguments["networks"])
    if networks.site.stored.membership and knows_chassis:
        entries = layout.complete(entries)
    elif layout.scale.requested_limit:
        entries = layout.scale.limited(entries)
    # A network whose listed gateways were all rejected must not get those of the site instead.
    entries = [each if each.get("chassis_absent") else {"chassis": [], **each} for each in entries]
    stores = networks.work.play_name and networks.site.stored.membership and not networks.site.run.removing
    gateways = layout.site_gateways(serving.by_uplink(networks.gateways)) if stores else None
    derived = {**_derived_gateways(networks, layout), **(layout.follower_options(networks.gateways) if stores else {})}
    return {**networks.site_arguments, "networks": entries, "site_gateways": gateways, "site_networks": derived or None}


def _derived_gateways(networks: Networks, layout: GatewayLayout) -> dict[str, Resource]:
    """Return the listed networks that name no chassis and that may have the origin task, so that they follow the site from now on."""
    return {
        each["name"]: {}
        for each in networks.site.resources.networks
        if each.keys().isdisjoint(("chassis", "chassis_absent", "chassis_standby", "chassis_witnesses"))
        if not networks.work.play_name or "follows" in layout.groups.of(each)
    }


def _needs_memberships(site: Site) -> bool:
    """Return whether a limit on the gateways applies. The default one must not make a teardown depend on the southbound database."""
    scale = Scale(site)
    return bool(scale.requested_limit or scale.defaults_to_standby and site.db.southbound and not site.run.removing)


def _report_new_standbys(site: Site, entries: list[Resource]) -> None:
    """Name the gateways that the default for two chassis removes, as it does after a third chassis has left."""
    if site.run.removing or site.db.accepted_format == LATER or not Scale(site).defaults_to_standby:
        return
    groups = GatewayGroups(site.stored.membership)
    leaving: dict[str, list[str]] = {}
    for entry in entries:
        gateways = {*groups.members(entry), *groups.away(entry)}.difference(groups.of(entry).get("standby", ()))
        for name in gateways.intersection(entry.get("chassis_standby", ())):
            leaving.setdefault(name, []).append(entry["name"])
    # A dry run also prints the list of the format update.
    shown = Validation.load().format_changes if site.run.check_mode else []
    for name, networks in sorted(leaving.items()):
        if (effect := cold_standby_effect(name, networks)) not in shown:
            journal.notice(effect)


def _review_gateways(networks: Networks, entries: list[Resource]) -> None:
    """Warn about networks that get no gateway. Fail if the site playbook would move a working network to an uplink that no gateway has."""
    site, serving = networks.site, ServingGateways(networks.site)
    unserved = [entry for given, entry in zip(site.resources.networks, entries) if serving.is_unserved(entry, given)]
    remedy = (
        "Run overlay.ovn.site on the gateway hosts, without tags or with --tags uplinks,networks."
        if networks.work.plan
        else "Run the overlay.ovn.uplink role on the gateway hosts before this role."
    )
    for uplink in sorted({each["network"] for each in unserved}):
        affected = [each for each in unserved if each["network"] == uplink]
        problem = f"No gateway in service is attached to the uplink {uplink}, so these networks"
        if networks.work.plan and (moved := [each["name"] for each in affected if serving.loses_uplink(each)]):
            raise PlanError(f"{problem} would lose their external connectivity: {first_few(moved)}. {remedy} {UNTOUCHED}")
        journal.warn(f"{problem} have no external connectivity: {first_few(each['name'] for each in affected)}. {remedy}")


def save_deletions(found: Iterable[dict[str, Any]]) -> None:
    """Limit pruning to the deleted ones of these orphans. Another run may create resources before the change is applied."""
    run_state.save(DELETIONS, [each["label"] for each in found if each["status"] == "deleted"])


def find_pruned_nics(context: Context) -> None:
    """Record the NICs to prune. Hosts detach them before their ports are deleted, so that an interrupted run can still find them."""
    networks = Networks(context.site)
    listed = {each["lsp"] for each in networks.nics.entries}
    found = (
        networks.pruned
        if context.site.db.missing
        else context.module("networks", {**_arguments(networks), "report_rows": 0}).get("orphans", ())
    )
    save_deletions(found)
    run_state.save(PRUNED, [each for each in found if each["status"] == "deleted" and each.get("chassis") and each["lsp"] not in listed])


def plan_handover(context: Context) -> handover.Planned:
    """Plan the copy of the NAT state for the networks whose preferred gateway changes. The task that applies them reports any error."""
    site = context.site
    result = attempt(context, "networks", {**_arguments(Networks(site)), "report_rows": 0})
    # The entries would keep an external address that this change replaces.
    rules = result.get("plan", {}).get("kinds", {}).get("NAT", {})
    predicted = () if rules.get("change") or rules.get("destroy") else result.get("gateway_moves", ())
    active = {each["network"]: each for each in site.stored.membership["gateways"] if each["active_chassis"]}
    moves = [
        Move(each["network"], group["uplink"], group["active_chassis"], [each["to"]], [])
        for each in predicted
        if (group := active.get(each["network"])) and group["active_chassis"] != each["to"]
    ]
    return {"handover": handover.plan(site, moves, site.stored.membership)}


class NetworkWork(StepResult):
    arguments: dict[str, Any]


def prepare(context: Context) -> NetworkWork:
    """Return the `arguments` of the task that applies the networks. They are empty if the database does not exist."""
    site = context.site
    site.db.require_host()
    networks = Networks(site)
    networks.work.expect(APPLIED)
    if context.user_play:
        attaches = "overlay.ovn.instance_nic" in site.variables.value("ansible_role_names", ())
        unused_input.review_host_lists(context, "network", [name for name in LISTS if name != "ovn_instances" or not attaches])
        role_review.warn_references(site)
    run_state.save(PREDICTED_INPUT, _input_digest(site) if site.run.check_mode and not networks.work.plan else "")
    if site.db.missing:
        context.lines.append(f"The northbound database on {site.db.central_host} is not set up yet, so this run skips the networks.")
        return {"arguments": {}, "changed": not site.run.removing and _predict(networks)}
    _read_gateways(context, networks)
    arguments = {**_arguments(networks), **networks.write_arguments}
    _review_gateways(networks, arguments["networks"])
    _report_new_standbys(site, arguments["networks"])
    if site.run.check_mode and not site.run.removing:
        run_state.save(PREDICTED_RESOURCES.of(site.hosts.site_id), {kind: arguments[kind] for kind in NIC_DEPENDENCIES})
    if site.run.check_mode and site.run.simulation != "never" or must_simulate(site):
        arguments.update(networks.simulation_arguments)
    elif context.user_play and site.run.simulation in ("auto", "warn"):
        role_review.warn_expectations(context, {**arguments, **networks.simulation_arguments, "wait": "none"})
    if site.run.check_mode and (file := site.variables.value("ovn_plan_graph")):
        arguments["graph"] = format_of(str(file))
    # Waiting needs a library that only the real run may install.
    if (
        site.run.check_mode
        and site.db.host in (*site.hosts.central, *site.hosts.chassis)
        and manages(site.hostvars[site.db.host], "packages")
    ):
        arguments["wait"] = "none"
    return {"arguments": context.with_defaults("networks", arguments)}


def _read_gateways(context: Context, networks: Networks) -> None:
    """Read the stored networks and their gateways, unless the plan has the current ones."""
    site = context.site
    uplinks = {each.get("network") or "none" for each in site.resources.networks if "chassis" not in each}
    needed = bool(networks.work.play_name) or len(site.hosts.chassis) > 1 or not uplinks <= {"none", *networks.attached_gateways}
    has_gateways = networks.work.plan and networks.work.plan.stored_is_current or stored.networks_and_gateways(context, needed)
    if not has_gateways and _needs_memberships(site):
        stored.membership(context)


def has_applied_ports(networks: Networks) -> bool:
    """Return whether the result of the network role describes the ports of the current instances.

    In the user's own plays, anything may have changed since. A real run there writes the ports again, which a dry run can do only for
    networks that exist.
    """
    site = networks.site
    if not networks.work.plan and not (site.run.check_mode and run_state.load(PREDICTED_INPUT) == _input_digest(site)):
        return False
    return "network_nics" in networks.applied


def predicted_dependencies(site: Site, ports: list[Resource]) -> dict[str, list[Resource]]:
    """Return the resources that earlier tasks of the dry run predicted, if `ports` need a network or an ACL that does not exist yet."""
    if not (ports and site.run.check_mode) or site.run.removing:
        return {}
    networks, acls = ({each["name"] for each in site.stored.document.get(kind, ())} for kind in ("networks", "network_acls"))
    missing_acls = {name for each in ports for name in each.get("security_acls", ())} - acls
    if not missing_acls and all(each["network"] in networks for each in ports):
        return {}
    predicted = run_state.load(PREDICTED_RESOURCES.of(site.hosts.site_id), {})
    if missing_acls - {each["name"] for each in predicted.get("network_acls", ())}:
        for kind in predicted_acls.KINDS.values():
            of_role = {each["name"]: each for each in predicted.get(kind, ())}
            predicted[kind] = list({**of_role, **predicted_acls.resources(kind)}.values())
    return predicted


def _input_digest(site: Site) -> str:
    return approval.digest(
        [site.resources.instances, site.resources.networks, site.hosts.system_ids, site.run.only, site.run.removing, site.db.northbound]
    )


def must_simulate(site: Site) -> bool:
    """Return whether a simulation is required and has not run for this input."""
    return site.run.simulation == "required" and not (Work(site).plan and Validation.load().simulated)


class Outcome(StepResult):
    copies: bool


def finish(context: Context) -> Outcome:
    """Report on the applied change, and return whether the other central hosts need `copies` of the undo history."""
    site = context.site
    networks = Networks(site)
    result = networks.applied
    hooks.record_prediction(site, result)
    if "orphans" in result:
        orphans.report(networks, result["orphans"], context.extra_variables)
    if "expectations" in result:
        _report_simulation(context, result)
    if "stale_udp" in result and networks.work.plan:
        limit.report_streams(site, networks.work.selected, result["stale_udp"])
    new_member = (
        site.run.undo_history and not site.run.check_mode and host_values(site.hostvars, site.hosts.central, "__central_joined", "changed")
    )
    return {"copies": bool("backup_file" in result or new_member) and len(site.hosts.central) > 1}


def compare(context: Context) -> Result:
    """Return the result of the networks module for the drift report, in which the resources that site could prune appear as deletions."""
    site, run = context.site, context.site.on_chassis.run
    site.stored.save_networks(site.variables["__common_status"])
    networks = Networks(site)
    uplinks = [
        each
        for each in networks.all_uplinks
        if each in (*networks.site_uplinks, *networks.stored_uplinks) and each["name"] not in site.resources.absent_uplinks
    ]
    result = context.module(
        "networks",
        {
            **networks.resources,
            "uplinks": uplinks,
            "network_nics": networks.nics.ports(site.hosts.chassis, keep_places=False),
            "origin": run.origin,
            "ignore": run.prune_ignore,
            "prune": {"delete": True, "report_all": True},
            "allow_empty": True,
            "accept_deployed": True,
            "force": True,
            "ignore_origins": True,
            "adopt": site.resources.has_base_names,
            "report_rows": 1000,
            "drop_backends": False,
            "nb_connection": site.db.northbound,
            "wait": "none",
        },
    )
    networks.nics.distribute(result["network_nics"])
    # The site playbook deletes an absent uplink of any origin, in a later step.
    absent = {f"uplink {name}" for name in site.resources.absent_uplinks}
    kept = [{**each, "status": "absent"} if each["label"] in absent else each for each in result["orphans"] if each["status"] != "deleted"]
    return {**result, "kept": kept, "changed": False}


def _report_simulation(context: Context, result: Result) -> None:
    if result.get("failed"):
        context.lines.append(f"{result['msg']} ovn_expectations will be verified after the change is applied.")
    if changes := [line for each in result.get("expectations", ()) for line in each["changes"]]:
        context.lines += ["Changed reachability results:", *changes]


def _predict(networks: Networks) -> bool:
    """Record the resources that a real run would add, and return whether there are any. An existing database was compared before."""
    validation = Validation.load() if networks.work.plan else Validation()
    if validation.plan:
        journal.networks_checked()
        for found in describe(journal.NETWORKS, "networks", {}, {"plan": validation.plan}) if validation.differs else ():
            journal.add(found)
        return validation.differs
    if networks.site.db.detected.get("host"):
        journal.notice(
            "This dry run cannot read the existing networks, so neither it nor the plan ID shows what a real run changes or deletes "
            "in them. To review that, first apply --tags central,chassis."
        )
        return False
    lists = {
        kind: networks.resources[kind] if kind == "network_nics" else networks.site.resources.canonical(f"ovn_{kind}") for kind in LABELS
    }
    changes = [
        f"{LABELS[kind]} {' '.join(str(each[key]) for key in IDENTITY[kind] if key in each)}"
        for kind, listed in lists.items()
        for each in listed
        if each.get("state") != "absent"
    ]
    for change in pooled_labels(changes):
        journal.predict(journal.NETWORKS, f"add {change}")
    return bool(changes)
