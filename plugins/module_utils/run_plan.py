# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a whole playbook changed: the plans of its tasks, put together for the networks and for each host."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from fnmatch import fnmatchcase

from .errors import first_few
from .reconcile.summary import NOTHING, VERBS, together

# The results that the roles register: of tasks for all hosts, which each of them gets, and of those on each host.
SHARED = ("__network_made", "__instance_nic_made", "__instance_nic_rebound", "__instance_nic_forgotten")
OF_HOST = (
    "__chassis_ssl", "__chassis_registered", "__chassis_bridges", "__chassis_bonds", "__chassis_patches", "__chassis_managers",
    "__uplink_wired", "__uplink_left", "__instance_nic_gone", "__instance_nic_attached", "__instance_nic_let_go",
    "__bgp_applied", "__external_ports_applied",
)
# Results without rows, and what is said of the hosts on which they have changed something.
OTHERS = {
    "__ipsec_host": "IPsec: configuration changed on", "__ipsec_database": "IPsec: encryption switched on or off for",
    "__interconnect_servers": "Interconnection: database servers changed for", "__interconnect_daemon": "Interconnection: ovn-ic configured on",
    "__interconnect_applied": "Interconnection: site registration or peerings changed on",
    "__lxd_prepared": "LXD and Incus: client certificate linked on",
    "__lxd_connected": "LXD and Incus: connection to OVN configured on", "__lxd_disconnected": "LXD and Incus: disconnected from OVN on",
    "__metrics_applied": "Metrics: timer configured on", "__metrics_removed": "Metrics: timer removed from",
    "__backup_schedule_applied": "Backups: timer configured on", "__backup_schedule_removed": "Backups: timer removed from",
    "__pki_looked": "Certificates: host certificates or trusted CAs updated on", "__central_options": "Databases: service options changed on",
    "__central_joined": "Databases: new cluster members on", "__central_rules": "Databases: firewall rules changed on",
    "__central_exempted": "needrestart: central services exempted on", "__chassis_exempted": "needrestart: chassis services exempted on",
}
# How many hosts are told one by one.
MOST_HOSTS = 20
MOST_ORPHANS = 20
# Why a resource that is not in the inventory was kept, by its status.
KEPT = {
    "reported": "To delete these resources, run the playbook with -e ovn_prune=true.",
    "unknown_origin": (
        "These resources are never pruned, because there is no record of which inventory created them. "
        "To delete them, list them with state: absent. To hide them from this report, list them in ovn_prune_ignore."
    ),
    "in_use": "These resources were not pruned, because other resources depend on them.",
    "type_excluded": (
        "These resources were not pruned. Pruning NICs requires the tag nics. "
        "Pruning uplinks requires the tag uplinks, and all gateway hosts must be in service."
    ),
    "chassis_excluded": (
        "These resources were not pruned, because their hosts are unreachable, failed, evacuated or not in the inventory. "
        "If a host was removed permanently, list its instances with state: absent."
    ),
}


def run_plan(hostvars: Mapping[str, Mapping], hosts: Iterable[str], networks_unchanged: bool = False) -> dict:
    """One line for the networks, and one for each host on which something changes (C(lines)); whether anything does, and the numbers of
    these lines added up."""
    known = {host: hostvars[host] for host in hosts if host in hostvars}
    shared = next((plan for variables in known.values() if (plan := _plan(variables, SHARED))), NOTHING if networks_unchanged else None)
    plans = {host: plan for host, variables in known.items() if (plan := _plan(variables, OF_HOST))}
    others = {text: [host for host, variables in known.items() if (variables.get(name) or {}).get("changed")] for name, text in OTHERS.items()}
    each = [plan for plan in (shared, *plans.values()) if plan]
    orphans, scope = _orphans(known)
    removals = _gateway_removals(known)
    return {
        **({"orphans": orphans} if orphans else {}),
        "changed": bool(removals) or any(others.values()) or any(plan["text"] != NOTHING["text"] for plan in each),
        **{verb: sum(plan.get("entries", plan)[verb] for plan in each) for verb in VERBS.values()},
        "lines": [
            *(f"{text} {first_few(some, MOST_HOSTS)}." for text, some in others.items() if some),
            f"Networks: {_told(shared) if shared else 'not checked.'}", *_of_hosts(plans), *_orphan_lines(orphans, scope),
            *removals, *_connectivity_lines(known),
            *(hostvars["localhost"].get("__survey_plan", {}).get("warnings", ()) if "localhost" in hostvars else ()),
        ],
    }


def prune_warnings(known: Mapping[str, Mapping]) -> list[str]:
    """Return the summary lines about resources that a requested prune keeps because the input may be incomplete."""
    orphans, scope = _orphans(known)
    return list(_orphan_lines([each for each in orphans if _undefined_variable(each, scope) or scope["skipped"] and each["status"] == "reported"], scope))


def _undefined_variable(orphan: Mapping, scope: Mapping) -> str:
    """Return the name of the missing variable because of which a resource is kept, or an empty string."""
    return scope["undefined"].get(orphan["type"], "") if orphan["status"] == "type_excluded" else ""


def _gateway_removals(known: Mapping[str, Mapping]) -> list[str]:
    """Return a line for each chassis that left HA chassis groups."""
    results: list[dict] = next(filter(None, ((each.get("__network_gateways_removed") or {}).get("results") for each in known.values())), [])
    return [f"Gateways: {each['item']} removed from {first_few([gateway['name'] for gateway in each['gateways']]) or 'its HA chassis groups'}."
            for each in results if each.get("changed") and "gateways" in each]


def _connectivity_lines(known: Mapping[str, Mapping]) -> list[str]:
    """Return the blocked ports, and the new gateways that did not pass the tunnel test."""
    checks = (check for each in known.values() for check in (each.get("__common_ports_checked") or {}).get("checks", ()))
    tunnels: list[str] = next(filter(None, ((each.get("__network_tunnel_test") or {}).get("lines") for each in known.values())), [])
    return [line for check in checks for line in check["result"].get("firewalls", ())][:MOST_HOSTS] + list(tunnels)


def _orphans(known: Mapping[str, Mapping]) -> tuple[list[dict], Mapping]:
    """Return the resources that remain although the inventory does not list them, and the result of the filter _prune_scope."""
    for name in ("__network_made", "__network_validated"):
        for variables in known.values():
            found = (variables.get(name) or {}).get("orphans")
            if found is not None:
                scope = variables["__network_prune"]
                stored = (variables.get("__common_remembered") or {}).get("document", {}).get("uplinks", ())
                remaining = [each for each in found if each["status"] != "deleted"]
                return remaining + _host_only_uplinks(known, {each["name"] for each in stored}, scope["ignore"]), scope
    return [], {}


def _host_only_uplinks(known: Mapping[str, Mapping], stored: set[str], ignore: list[str]) -> list[dict]:
    """Return unlisted uplinks that exist only on hosts. The database stores an uplink and its origin only once a network has used it."""
    attached = {name for variables in known.values() for name in (variables.get("__chassis_registered") or {}).get("uplinks", ())}
    return [{"type": "uplinks", "name": name, "label": f"uplink {name}", "status": "unknown_origin"} for name in sorted(attached - stored)
            if not any(fnmatchcase(f"uplink {name}", pattern) for pattern in ignore)]


def _orphan_lines(orphans: list[dict], scope: Mapping) -> Iterator[str]:
    """Yield one summary line for each reason that unlisted resources were kept."""
    by_reason: dict[str, list[str]] = {}
    for each in orphans:
        reason = KEPT[each["status"]]
        if variable := _undefined_variable(each, scope):
            reason = f"These resources were not pruned, because {variable} is not defined. To delete them, set {variable}: []."
        elif scope["skipped"] and each["status"] == "reported":
            reason = f"Pruning was skipped because {scope['skipped']}."
        by_reason.setdefault(reason, []).append(each["label"] + (f" (used by {each['used_by']})" if "used_by" in each else ""))
    for reason, names in by_reason.items():
        yield f"Resources still active but not in the inventory ({len(names)}): {first_few(names, MOST_ORPHANS)}. {reason}"


def _of_hosts(plans: dict[str, dict]) -> list[str]:
    changed = {host: plan for host, plan in plans.items() if plan["text"] != NOTHING["text"]}
    lines = [f"{host}: {_told(plan)}" for host, plan in list(changed.items())[:MOST_HOSTS]]
    more = [f"... and {len(changed) - MOST_HOSTS} more hosts with changes."] if len(changed) > MOST_HOSTS else []
    same = len(plans) - len(changed)
    return [*lines, *more, *([f"Hosts without changes: {same}."] if same else [])]


def _told(plan: dict) -> str:
    return plan["text"].removeprefix("Plan: ")


def _plan(variables: Mapping, names: Iterable[str]) -> dict | None:
    """The plans of some results together; of one, with the entries that it tells. None where no task said anything."""
    plans = [plan for name in names for plan in _plans(variables.get(name) or {})]
    return plans[0] if len(plans) == 1 else together(*plans) if plans else None


def _plans(result: Mapping) -> list[dict]:
    """Those of a result, or of a loop's. What a task only judged it did not change, whatever its plan says."""
    each = result.get("results", [result])
    return [one["plan"] for one in each if one.get("plan") and (one.get("changed") or one["plan"]["text"] == NOTHING["text"])]
