# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keep the roles in a user's play away from evacuated hosts, unless the playbook performs the maintenance itself."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from ansible.errors import AnsibleError
from jinja2 import UndefinedError

from ...module_utils.errors import UNTOUCHED, OvnError, first_few
from ..contract.feature import role_defaults
from ..contract.registry import features
from ..contract.step import Context, Result
from ..inventory.role_input import known_names
from ..runtime import missing_roles, run_state
from ..settings.hosts import SKIPPED
from ..settings.site import RoleSettings, Site
from ..settings.variables import as_written
from ..summary import journal
from ..summary.failures import connection_error, module_error
from .approval import digest
from .stored import EVACUATED

CORE_ROLES = ("chassis", "uplink", "instance_nic")
LONG_RESULTS = ("chassis", "gateways", "tunnel_addresses", "attached_uplinks", "invocation", "warnings", "deprecations")
TIMEOUT = 5
# By site. It is separate from site.stored, which influences what the roles write.
MEMBERSHIP: run_state.Key[dict[str, Any]] = run_state.Key("run/roles.membership")
MAINTAINED: run_state.Log[str] = run_state.Log("run/roles.maintained")
# By host: the role of each call while it may have been evacuated, with the digests of its settings.
MISSED: run_state.Key[list[tuple[str, dict[str, str]]]] = run_state.Key("run/roles.missed")


def membership(site: Site) -> dict[str, Any] | None:
    """Return the result of chassis_membership_info, without its long lists. It is empty if unknown, and None before read()."""
    return run_state.load(MEMBERSHIP.of(site.hosts.site_id))


def must_read(site: Site) -> bool:
    """One read serves the whole run, unless hosts are skipped: any task could end their evacuation."""
    return not site.run.removing and (membership(site) is None or bool(site.hosts.skipped))


def enter(site: Site, role: str) -> None:
    """Keep what the entry point return_to_service needs to run the role later."""
    host = site.host.name
    # The entry points evacuate and return_to_service register this result.
    if "__common_returning" in site.variables or "gateways" in site.variables.value("__network_result", {}):
        run_state.append(MAINTAINED, host)
    elif _skips(site, role) and (membership(site) is None or host in site.hosts.skipped):
        defaults = {**role_defaults("common"), **role_defaults("network"), **role_defaults(role)}
        own = {name: value for name, value in _settings(site).items() if name not in defaults or value != _digest(defaults[name])}
        run_state.save(MISSED.of(host), [*run_state.load(MISSED.of(host), []), (role, own)])


def read(context: Context, role: str) -> None:
    """Record and name the hosts that the roles skip. If the databases cannot be read again, those hosts stay skipped."""
    site, hosts = context.site, context.site.hosts
    state = _read_membership(context) or membership(site) or {}
    run_state.save(MEMBERSHIP.of(hosts.site_id), state)
    evacuated = set()
    for host in {*hosts.chassis, *hosts.selected} if state.get("evacuated") else ():
        with suppress(UndefinedError):  # the system ID of another host may need facts
            if hosts.system_ids_of([host])[host] in state["evacuated"]:
                evacuated.add(host)
    only_evacuated = evacuated.issuperset(hosts.selected) and not evacuated.issuperset(hosts.chassis)
    if role == "chassis" and only_evacuated and "__common_returning" not in site.variables:
        journal.warn(
            f"This play selects only evacuated hosts, so the roles configure them and start their services: {first_few(hosts.selected)}."
        )
        for host in hosts.selected:
            run_state.append(MAINTAINED, host)
    maintained = set(run_state.items(MAINTAINED))
    skipped = evacuated - maintained
    run_state.save(SKIPPED.of(hosts.site_id), sorted(skipped))
    for host in sorted(skipped.intersection(hosts.batch)) if _skips(site, role) else ():
        journal.warn(EVACUATED.format(host))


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
    return {key: value for key, value in result.items() if key not in LONG_RESULTS}


class Returning(RoleSettings):
    """The host of the entry point return_to_service."""

    @property
    def missed_roles(self) -> list[str]:
        """The roles that skipped the host earlier in this playbook. Raises OvnError if they would now have other settings."""
        site = self.site
        missed = run_state.load(MISSED.of(site.host.name), []) if site.host.skipped else []
        current = _settings(site) if missed else {}
        for role, settings in missed:
            if differing := [name for name, value in settings.items() if current.get(name) != value]:
                raise OvnError(
                    f"The role overlay.ovn.{role} skipped the evacuated host {site.host.name}, and cannot run now without its value of "
                    f"{first_few(differing)}. Set the same value for this task, or select only evacuated hosts in the play's hosts."
                )
        return list(dict.fromkeys(role for role, _settings in missed))


def _settings(site: Site) -> dict[str, str]:
    return {name: _digest(site.variables.raw[name]) for name in sorted(known_names()) if name in site.variables}


def _digest(value: Any) -> str:
    return digest(repr(as_written(value)))
