# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keep the roles in a user's play away from evacuated hosts, unless the play selects only such hosts or this run evacuated them."""

from __future__ import annotations

import re
from contextlib import suppress
from typing import Any

from ansible.errors import AnsibleError
from jinja2 import UndefinedError

from ...module_utils.errors import UNTOUCHED, OvnError, first_few
from ..contract.registry import features
from ..contract.step import Context, PlanError, Result
from ..runtime import missing_roles, run_state
from ..settings.hosts import BLOCKED, INSPECTED, SKIPPED
from ..settings.site import Site
from ..summary import journal
from ..summary.failures import connection_error, module_error
from . import deployment, nic_waits, stored

CORE_ROLES = ("chassis", "uplink", "instance_nic")
LONG_RESULTS = ("chassis", "gateways", "tunnel_addresses", "attached_uplinks", "failed_uplinks", "invocation", "warnings", "deprecations")
TIMEOUT = 5
# By site. It is separate from site.stored, which influences what the roles write.
MEMBERSHIP: run_state.Key[dict[str, Any]] = run_state.Key("run/roles.membership")
MAINTAINED: run_state.Log[str] = run_state.Log("run/roles.maintained")
CANDIDATES: run_state.Key[list[str]] = run_state.Key("run/roles.candidates")
UNREGISTERED: run_state.Key[list[str]] = run_state.Key("run/roles.unregistered")


def membership(site: Site) -> dict[str, Any] | None:
    """Return the result of chassis_membership_info, without its long lists. It is empty if unknown, and None before read()."""
    return run_state.load(MEMBERSHIP.of(site.hosts.site_id))


def must_read(site: Site) -> bool:
    """One read serves the whole run, unless hosts are skipped or stopped: any task could end their evacuation or start them."""
    return not site.run.removing and (membership(site) is None or bool(site.hosts.skipped or _stopped()))


def enter(site: Site) -> None:
    """Record that this run has evacuated the host. The entry point evacuate registers this result."""
    if "gateways" in site.variables.value("__network_result", {}):
        run_state.append(MAINTAINED, site.host.name)


def read(context: Context, role: str) -> None:
    """Record and name the hosts that the roles skip. If the databases cannot be read again, those hosts stay skipped."""
    site, hosts = context.site, context.site.hosts
    current = _read_membership(context)
    state = current or membership(site) or {}
    run_state.save(MEMBERSHIP.of(hosts.site_id), {key: value for key, value in state.items() if key not in LONG_RESULTS})
    evacuated = set()
    for host in {*hosts.chassis, *hosts.selected} if state.get("evacuated") else ():
        with suppress(UndefinedError):  # the system ID of another host may need facts
            if hosts.system_ids_of([host])[host] in state["evacuated"]:
                evacuated.add(host)
    # If all chassis are evacuated, a routine play for their group also selects only such hosts.
    only_evacuated = evacuated.issuperset(hosts.selected) and (not evacuated.issuperset(hosts.chassis) or _names_its_hosts(context))
    if role == "chassis" and only_evacuated:
        _maintain(hosts.selected)
    skipped = evacuated - _maintained()
    undecided = skipped.intersection(hosts.batch) if only_evacuated and _skips(site, role) else set()
    unregistered = {each["name"] for each in state.get("chassis", ()) if not each["registered"]}
    run_state.save(CANDIDATES.of(hosts.site_id), sorted(undecided))
    run_state.save(UNREGISTERED.of(hosts.site_id), [host for host in evacuated if hosts.system_ids_of([host])[host] in unregistered])
    run_state.save(SKIPPED.of(hosts.site_id), sorted(skipped.difference(_usable_candidates(site))))
    for host in sorted(skipped.intersection(hosts.batch) - undecided) if _skips(site, role) else ():
        journal.warn(stored.EVACUATED.format(host))
    if role == "instance_nic" and current.get("chassis") and must_inspect(site):
        with suppress(OvnError, AnsibleError, PlanError):
            stored.networks(context)  # the ports of a renamed network keep their names


def candidates(site: Site) -> list[str]:
    """Return the evacuated hosts that the role configures if it can."""
    return run_state.load(CANDIDATES.of(site.hosts.site_id), [])


def _is_registered(site: Site, host: str) -> bool:
    return host not in run_state.load(UNREGISTERED.of(site.hosts.site_id), [])


def must_inspect(site: Site) -> bool:
    """Each role inspects a stopped host again, because it may not wait for ovn-controller, or a task may have started that."""
    return bool(candidates(site) or _stopped())


def inspect(context: Context, role: str) -> None:
    """Record the state of this host. A crashed host stays registered, and one that is starting is not registered yet."""
    site = context.site
    if site.host.name not in {*candidates(site), *_stopped()}:
        return
    try:
        result = context.try_module("survey", {"checks": [deployment.check(site)]})
    except AnsibleError:
        result = {"unreachable": True}
    chassis = next((each["result"].get("chassis") for each in result.get("checks", ())), None) or {}
    if result.get("unreachable"):
        state = "down"
    elif chassis.get("running") is False:
        state = BLOCKED if role == "instance_nic" and nic_waits.would_wait(context, _is_registered(site, site.host.name)) else "stopped"
    else:
        state = "running" if chassis.get("running") else ""
    run_state.append(INSPECTED, (site.host.name, state))


def admit(context: Context) -> None:
    """Let the roles configure the usable candidates, and skip the others."""
    site = context.site
    usable = _usable_candidates(site)
    if usable:
        _maintain(usable)
    inspected = dict(run_state.items(INSPECTED)).keys() & site.hosts.batch
    for host in sorted(inspected.intersection([*candidates(site), *site.hosts.skipped]).difference(usable)):
        journal.warn(stored.EVACUATED.format(host))
    skipped = run_state.load(SKIPPED.of(site.hosts.site_id), [])
    run_state.save(SKIPPED.of(site.hosts.site_id), sorted({*skipped, *candidates(site)} - _maintained()))


def _stopped() -> list[str]:
    return [host for host, state in dict(run_state.items(INSPECTED)).items() if state in ("stopped", BLOCKED)]


def _usable_candidates(site: Site) -> list[str]:
    """Without the result of an inspection, the registration decides, because a stopped ovn-controller normally deletes its chassis."""
    states = dict(run_state.items(INSPECTED))
    return sorted(
        host
        for host in candidates(site)
        if states.get(host) in ("running", "stopped") or _is_registered(site, host) and not states.get(host)
    )


def _names_its_hosts(context: Context) -> bool:
    """Return whether `hosts` or --limit lists the hosts of the play by name."""
    patterns = [*context.play_patterns, context.site.variables.value("ansible_limit") or ""]
    return {name for each in patterns for name in re.split(r"[,:\s]", str(each))}.issuperset(context.site.hosts.selected)


def _maintained() -> set[str]:
    return set(run_state.items(MAINTAINED))


def _maintain(hosts: list[str]) -> None:
    journal.warn(f"This play selects only evacuated hosts, so the roles configure them and start their services: {first_few(hosts)}.")
    for host in hosts:
        run_state.append(MAINTAINED, host)


def _skips(site: Site, role: str) -> bool:
    """Return whether a role leaves evacuated hosts alone."""
    return role in CORE_ROLES or any(each.name == role and not each.while_evacuated for each in features(site))


def _read_membership(context: Context) -> dict[str, Any]:
    db = context.site.db.current
    # The detection has already waited for the managed central hosts.
    unavailable = db.detected and db.options_files and not db.detected.get("host")
    if (
        unavailable
        and not context.site.variables.is_set("ovn_northbound_connection")
        and not missing_roles.site_ran(context.site.hosts.site_id)
    ):
        return {"evacuated": []} if db.detected.get("reachable") else {}
    if db.missing or not (db.northbound and db.southbound):
        return {}
    try:
        result: Result = context.try_module("chassis_membership_info", {**db.connections, "timeout": TIMEOUT})
    except AnsibleError as exc:
        result = {"failed": True, "msg": connection_error(exc)}
    if result.get("failed"):
        reason = str(module_error(result)).replace(UNTOUCHED, "").strip()
        journal.warn(f"Cannot read which hosts are evacuated, so the roles may configure such a host. {reason}")
        return {}
    return result
