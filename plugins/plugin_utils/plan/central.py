# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planning steps that validate, configure and restart the central hosts."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED, InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster.closed_listeners import chassis_left, southbound_lost
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.central import central_faults

from ..cluster.election_timer import timer_changes
from ..cluster.plans import cluster_plan
from ..contract.step import Context, PlanError, Result, StepResult
from ..inventory.template_values import template_value_errors
from ..runtime import missing_roles, run_state
from ..settings.central import CLUSTER, NORTHD_FILE, UNITS, Central
from ..settings.databases import UNUSABLE
from ..settings.pki import Pki
from ..settings.site import Site
from ..summary import journal
from ..summary.recorder import with_unreachable
from .detection import transport_faults

WRITTEN_VARIABLES = ("ovn_central_admitted", "ovn_service_user", "ovn_central_options_file", "ovn_central_options_variable")
# By host: the optional phases that the host needs.
NEEDS: run_state.Key[dict[str, bool]] = run_state.Key("run/central-needs")
READY_TIMEOUT = 60


def preflight(context: Context) -> None:
    """Fail if the southbound database would stop listening where chassis connect that this run does not reconfigure."""
    site, central = context.site, Central(context.site)
    southbound = _database(context.module("cluster_info", {}), "OVN_Southbound")
    wanted = [
        f"{'pssl' if site.db.tls else 'ptcp'}:{each['port']}:{site.db.central['places'].get(site.host.name, '')}"
        for each in central.listeners
        if each["key"] == "sb"
    ]
    lost = southbound_lost(
        southbound, wanted, [each for version in (4, 6) for each in site.host.facts.get(f"all_ipv{version}_addresses", ())]
    )
    if not lost or site.run.central_force:
        return
    reconfigured = site.hosts.selected if "chassis" in site.run.tags or "central" not in site.run.tags else []
    if left := chassis_left(context.module("chassis_membership_info", {})["chassis"], site.hosts.identities, reconfigured):
        raise PlanError(
            f"The southbound database would stop listening on {', '.join(lost)}, but this run would not reconfigure these chassis: "
            f"{', '.join(left)}. They would no longer receive network changes. Run the site playbook without --tags and --limit when all "
            "hosts are reachable. To continue anyway, add -e ovn_central_force=true, and reconnect the chassis later with the site playbook "
            f"(for evacuated chassis, the return_to_service playbook). {UNTOUCHED}"
        )


def validate(context: Context) -> None:
    """Validate the settings of one central host."""
    site, central = context.site, Central(context.site)
    if not site.host.is_central:
        raise PlanError(
            f"{site.host.name} runs the central role, but is not in the group {site.hosts.central_group}. Add it or its group to that "
            "group, or set ovn_central_group to the name of its group in every play. Nothing was changed on this host."
        )
    if not central.address:
        raise PlanError(
            f"The address of {site.host.name} is not known: ansible_host is not an IP address and the host has no default IPv4 "
            "address. Set ovn_central_address for it. Nothing was changed on this host."
        )
    # The entry points that restore or recover the databases use this step too, but record no call.
    if site.host.name in missing_roles.hosts_of("central") and (errors := transport_faults(site)):
        raise InvalidInput(errors)
    if errors := list(template_value_errors({name: site.variables.value(name) for name in WRITTEN_VARIABLES})):
        raise PlanError(InvalidInput(errors).reason)
    if faults := central_faults(map(str, central.extra_options), central.address, site.db.tls):
        raise PlanError(f"ovn_central_options: {'; '.join(faults)}. Nothing was changed on this host.")
    if len(central.listeners) < 2:
        context.lines.append(
            "ovn_central_options disables the default listener of a database. Create a listener with overlay.ovn.nb_connection or "
            f"overlay.ovn.sb_connection over the Unix socket on {site.host.name}, and set the endpoint of that listener in "
            "ovn_northbound_connection or ovn_southbound_connection."
        )
    # Without facts, the distribution is not known until the packages are installed.
    run_state.save(
        NEEDS.of(site.host.name),
        {"certificates": Pki(site).needed, "units": bool(central.unit_files) or "os_family" not in site.host.facts},
    )


def read_members(site: Site) -> list[Result]:
    """Return the results of cluster_info that gather.yml registered. Fail if a reachable host could not be read."""
    for host in site.hosts.central:
        if host in site.hosts.active and not (site.variables if host == site.host.name else site.hostvars[host]).flag(
            "ovn_manage_services", True
        ):
            raise PlanError(
                f"The databases on {host} are managed externally (ovn_manage_services is false). Use the tool that manages them. {UNTOUCHED}"
            )
    members = with_unreachable(site.variables["__central_members"]["results"])
    if failed := [f"{each['item']}: {each['msg']}" for each in members if each.get("failed") and not each.get("unreachable")]:
        raise PlanError(" ".join(failed))
    return members


class ClusterWork(StepResult):
    setup: list[str]
    updates: list[str]
    restarts: list[dict[str, Any]]
    rejoins: list[dict[str, Any]]
    timers: list[dict[str, Any]]
    listeners: dict[str, list[dict[str, Any]]]


def plan(context: Context) -> ClusterWork:
    """Plan the changes to the clusters, and return the task files to run before and after the services are ready.

    The option `waited` is the wait_for option of cluster_info if the role has started services, and is otherwise empty.
    """
    site, waited = context.site, context.options.get("waited")
    members = read_members(site)
    planned = cluster_plan(members, running=site.hosts.active, **Central(site).plan_arguments)
    planned["timers"] = timer_changes(members, Central(site).election_timer)
    if faults := planned["faults"]:
        raise PlanError(faults.replace(UNTOUCHED, "Changes made earlier in this run remain in place.") if waited else faults)
    if planned["restarts"] or planned["rejoins"] or any(planned["steps"].values()):
        context.require_linear("restart or change the members of the database cluster", site.hosts.central)
    for member in (each for each in members if each["item"] in site.hosts.active):
        if waited == "all" and not member.get("ready"):
            raise PlanError(
                f"The central services on {member['item']} are not ready after {READY_TIMEOUT} s. {_problems(member)}. See: journalctl -u 'ovn-*'"
            )
    run_state.save(CLUSTER, {"members": members, "plan": planned})
    if not waited and (count := len(members)) % 2 == 0:
        context.lines.append(
            f"A cluster of {count} central hosts needs {count // 2 + 1} running hosts for a quorum. A cluster with one host "
            "fewer tolerates the same number of failures, so an odd number of hosts is recommended."
        )
    turns = {
        key: [{**turn, "units": [{"name": UNITS[name], "state": "restarted"} for name in turn["daemons"]]} for turn in planned[key]]
        for key in ("restarts", "rejoins")
    }
    for turn in turns["restarts"][1:]:
        turn["checks_members"] = turn["daemons"] != ["ovn-northd"] and not site.run.check_mode
    phases = _phases(site, planned)
    return {
        "setup": phases["setup"],
        "updates": phases["updates"],
        "restarts": turns["restarts"],
        "rejoins": turns["rejoins"],
        "timers": planned["timers"],
        "listeners": _listeners(members, planned),
    }


def _phases(site: Site, planned: Mapping[str, Any]) -> dict[str, list[str]]:
    """All hosts get the same lists, because Ansible does not keep the order of includes that differ between hosts."""
    needs = {name for host in site.hosts.central for name, needed in run_state.load(NEEDS.of(host), {}).items() if needed}
    actions = {step["action"] for steps in planned["steps"].values() for step in steps}
    phases = {
        "setup": {
            "certificates": "certificates" in needs,
            "install": True,
            "units": "units" in needs,
            "bootstrap": "found" in actions,
            "configure": True,
            "standalone": "alone" in actions,
            "join": actions - {"alone"},
            "start": actions,
            "restart_northd": "units" in needs,
            "predict" if site.run.check_mode else "settle": True,
        },
        "updates": {
            # The timer comes first, because restarts change the leaders.
            "election_timer": planned["timers"],
            "restart": planned["restarts"],
            "listen": planned["listeners"],
            "record_transport": planned["listeners"] and site.db.detected.get("tls") != site.db.tls,
            "switch_transport": planned["rejoins"],
        },
    }
    return {key: [name for name, needed in files.items() if needed] for key, files in phases.items()}


def _listeners(members: list[Result], planned: Mapping[str, Any]) -> dict[str, list[dict[str, Any]]]:
    """Return the option of the _listeners module for each leader."""
    by_host: dict[str, list[dict[str, Any]]] = {}
    for step in planned["listeners"]:
        rows = _database(next(each for each in members if each["item"] == step["host"]), step["name"]).get("connections", ())
        by_host.setdefault(step["host"], []).append(
            {**step, "before": next((row for row in rows if row["target"] == step["target"]), None)}
        )
    return by_host


def predict(context: Context) -> StepResult:
    """Report the restarts that the `files` which check mode did not write would cause."""
    central, host, files = Central(context.site), context.site.host.name, context.options["files"]
    member, new_options = central.member, central.options_file in files
    if new_options and not central.cluster["plan"]["serving"]:
        run_state.append(UNUSABLE, host)
    daemons = [each["name"] for each in member["databases"] if each["running"] and new_options]
    daemons += ["ovn-northd"] if (new_options or NORTHD_FILE in files) and member["northd"] else []
    restarts = [name for name in daemons if name not in member["behind"]]
    if restarts:
        journal.add(journal.Change(host, [f"restart {UNITS[name]}" for name in restarts]))
    return {"changed": bool(restarts)}


def allow_restarts(context: Context) -> None:
    """Fail if a restart could cost a cluster its quorum."""
    planned = Central(context.site).cluster["plan"]
    if planned["failing"] and not context.site.run.check_mode:
        raise PlanError(
            f"The central services on {', '.join(turn['host'] for turn in planned['restarts'])} must restart, but these RAFT members are "
            f"already down: {', '.join(planned['failing'])}. Start them, or remove them with the central_remove playbook, and run this "
            "playbook again. The new options were written, but the services still use the old ones."
        )


def allow_next_restart(context: Context) -> None:
    """Stop a rolling restart before the option `host` if a member has failed since it began."""
    site = context.site
    planned = cluster_plan(read_members(site), running=site.hosts.active, **Central(site).plan_arguments)
    if planned["failing"]:
        raise PlanError(
            f"The central services on {context.options['host']} were not restarted, because these RAFT members have gone down: "
            f"{', '.join(planned['failing'])}. Start them, or remove them with the central_remove playbook, and run this playbook again."
        )


def await_restart(context: Context) -> None:
    """Stop a rolling restart unless the services of the option `host`, to which the task is delegated, become ready."""
    if context.site.run.check_mode:
        return
    member = context.module("cluster_info", {"wait_for": "all", "wait_timeout": READY_TIMEOUT})
    if not member["ready"]:
        raise PlanError(
            f"The central services on {context.options['host']} are not ready after the restart: {_problems(member)}. The remaining hosts "
            "were not restarted. Check journalctl -u 'ovn-*' on that host, correct ovn_central_options, and run the playbook again."
        )


def allow_rotation(context: Context) -> None:
    """Fail unless the databases are healthy and use TLS."""
    plan(context)
    planned = Central(context.site).cluster["plan"]
    if not context.site.db.tls:
        raise PlanError(f"TLS is not enabled (ovn_tls), so there is nothing to rotate. {UNTOUCHED}")
    if planned["failing"]:
        raise PlanError(
            f"These RAFT members are down: {', '.join(planned['failing'])}. Start them first. If certificates or CAs have expired, the "
            f"status playbook prints the steps. {UNTOUCHED}"
        )
    if not planned["serving"] or planned["moves"] or planned["rejoins"]:
        raise PlanError(f"The databases do not match the inventory. Run the site playbook first. {UNTOUCHED}")


def _database(member: Result, name: str) -> dict[str, Any]:
    return next((each for each in member.get("databases", ()) if each["name"] == name), {})


def _problems(member: Result) -> str:
    return "The host is unreachable" if member.get("unreachable") else ". ".join(member["findings"]) or "ovn-northd does not respond"
