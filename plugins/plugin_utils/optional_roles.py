# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The roles that the site playbook runs only on hosts for which the inventory enables them.

Each role has the task files validate.yml, main.yml and absent.yml, and the tag ovn_ROLE. A host records the roles that were applied to
it, so that a role is removed once the inventory no longer enables it. The record names the inventory's ovn_origin, and a role that
several inventories recorded is removed with the last record.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import quote

from ansible.errors import AnsibleFilterError

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.booleans import is_enabled
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import told

from .features.bgp.keys import is_speaker
from .survey import HostVars

# The variables that enable a role. Reading a broken template in one of them as "off" would remove the role.
SWITCHES = ("ovn_central_backup_schedule", "ovn_interconnect_site", "ovn_ipsec", "ovn_metrics")
DEFAULT_ORIGIN = "inventory"


@dataclass(frozen=True)
class Host:
    """An inventory host. Its variables include neither role defaults nor play variables."""

    variables: Mapping[str, Any]
    # The variables of all hosts, for results that only the central hosts have registered.
    hostvars: HostVars = field(default_factory=dict)

    def get(self, name: str, default: Any = None) -> Any:
        return told(self.variables, name, default)

    def is_on(self, name: str) -> bool:
        """Return whether a variable is set and not false. An invalid value counts as on, so that the role's validation rejects it."""
        return is_enabled(self.get(name))

    def is_unresolved(self, name: str) -> bool:
        """Return whether a variable is a template that references an undefined variable."""
        return self.get(name) == "" and not (isinstance(value := self.variables.get(name), str) and not value)

    def is_in(self, group: str) -> bool:
        """Return whether the host is in a group such as ovn_chassis, which the variable ovn_chassis_group can rename."""
        return self.get(f"{group}_group", group) in ("all", *self.variables["group_names"])

    def central_result(self, name: str) -> Mapping[str, Any]:
        """Return the result of a task that ran once in a play on the central hosts, or an empty dictionary."""
        central = self.variables.get("groups", {}).get(self.get("ovn_central_group", "ovn_central"), ()) if self.hostvars else ()
        return next((result for host in central if host in self.hostvars and (result := self.hostvars[host].get(name))), {})


@dataclass(frozen=True)
class OptionalRole:
    """When and where an optional role runs."""

    enabled: Callable[[Host], bool]
    # Other tags of the site playbook that also select the role.
    tags: Collection[str] = ()
    # Tags of the site playbook whose changes depend on the role's settings. They run the role's validation, but not the role.
    validation_tags: Collection[str] = ()
    # The role runs directly after the chassis role, instead of after networks and NICs.
    early: bool = False
    # The role defines __ROLE_checks, and hosts that pass these checks skip it.
    surveyed: bool = False
    # The role also runs on evacuated hosts that are reachable.
    while_evacuated: bool = False
    # The role serves the databases, so a central host keeps it when only the host's chassis is removed.
    central: bool = False


def _uses_ipsec(host: Host) -> bool:
    """Return whether IPsec is requested or in use. The role itself decides about disabling it, because that affects all chassis."""
    # __common_membership has the same value, but lists all chassis, so reading it for every host would take quadratic time.
    stored = any(host.get("__common_stored_ipsec", {}).values()) or "ipsec" in host.central_result("__diagnostics_sync")
    return host.is_in("ovn_chassis") and (host.is_on("ovn_ipsec") or stored or "ovn_ipsec" in host.get("ansible_local", {}))


OPTIONAL_ROLES: dict[str, OptionalRole] = {
    "external_ports": OptionalRole(lambda host: host.is_on("__network_has_external_ports") and host.is_in("ovn_chassis"), tags=("networks",)),
    "ipsec": OptionalRole(_uses_ipsec, tags=("chassis",), validation_tags=("networks", "nics"), early=True, while_evacuated=True),
    "interconnect": OptionalRole(lambda host: host.is_in("ovn_central") and host.is_on("ovn_interconnect_site"), tags=("networks",),
                                 while_evacuated=True, central=True),
    "lxd": OptionalRole(lambda host: host.is_in("ovn_lxd"), tags=("central", "chassis"), early=True, while_evacuated=True),
    "bgp": OptionalRole(lambda host: is_speaker(host.variables), tags=("uplinks", "networks", "nics"), while_evacuated=True),
    "backup_schedule": OptionalRole(
        lambda host: host.is_on("ovn_central_backup_schedule") and host.is_in("ovn_central"), while_evacuated=True, central=True),
    "metrics": OptionalRole(
        lambda host: host.is_on("ovn_metrics") and (host.is_in("ovn_central") or host.is_in("ovn_chassis")), while_evacuated=True, central=True),
}


def enabled_hosts(hostvars: HostVars, hosts: Iterable[str], tags: Collection[str]) -> dict[str, list[str]]:
    """Return, for each role that the tags select, the hosts for which the inventory enables it."""
    inventory = {name: Host(hostvars[name]) for name in hosts}
    for host, its in inventory.items():
        if (variable := next(filter(its.is_unresolved, SWITCHES), None)) and (its.is_in("ovn_central") or its.is_in("ovn_chassis")):
            raise AnsibleFilterError(f"{variable}: the value for {host} references an undefined variable. Define that variable in the inventory, "
                                     "or correct its name. Nothing was changed.")
    return {name: [host for host, its in inventory.items() if role.enabled(its)]
            for name, role in OPTIONAL_ROLES.items() if {f"ovn_{name}", *role.tags} & set(tags)}


def validation_runs(hostvars: HostVars, hosts: Collection[str], tags: Collection[str]) -> list[dict[str, Any]]:
    """Return the roles that the tags validate without selecting them, with the hosts to which each would C(apply)."""
    runs = []
    for name, role in OPTIONAL_ROLES.items():
        if set(role.validation_tags) & set(tags) and not {f"ovn_{name}", *role.tags} & set(tags):
            runs.append({"name": name, "validate_only": True, "apply": [host for host in hosts if role.enabled(Host(hostvars[host]))]})
    return [run for run in runs if run["apply"]]


def reject_play_switches(variables: Mapping[str, Any], in_play: Mapping[str, Any]) -> None:
    """Fail if a play variable turns a role on or off, because roles are selected by host variables alone."""
    for name, value in in_play.items():
        if value is not None and Host(in_play).is_on(name) != Host(variables).is_on(name):
            raise AnsibleFilterError(f"{name}: the value {value!r} is a play variable, such as one in the vars of import_playbook, and cannot enable "
                                     "or disable a feature. Set it in the inventory, in group_vars or with --extra-vars. Nothing was changed.")


def _record_line(role: str, origin: str) -> str:
    """Return the line that records a role on a host. IPsec is a setting of the whole site, so it belongs to no inventory."""
    return role if origin == DEFAULT_ORIGIN or role == "ipsec" else f"{role}@{quote(str(origin))}"


def _lines_of(role: str, record: Iterable[str]) -> set[str]:
    """Return the lines that any inventory recorded for a role."""
    return {line for line in record if line.partition("@")[0] == role}


def role_runs(
    enabled: Mapping[str, list[str]], states: Mapping[str, Mapping[str, Any]], evacuated: Collection[str], survey_is_valid: bool, origin: str,
) -> list[dict[str, Any]]:
    """Return each role that has work, with the hosts on which to C(apply), to C(record) and to C(remove) it, and to C(unrecord) its C(line)."""
    runs = []
    for name, hosts in enabled.items():
        role = OPTIONAL_ROLES[name]
        available = [host for host in states if role.while_evacuated or host not in evacuated]
        wanted = [host for host in available if host in hosts]
        line = _record_line(name, origin)
        recorded = [host for host in available if line in states[host]["optional_roles"]]
        work = {
            "apply": [host for host in wanted if not (survey_is_valid and name in states[host]["converged"])],
            "record": [host for host in wanted if host not in recorded],
            "remove": [host for host in recorded if host not in wanted and _lines_of(name, states[host]["optional_roles"]) == {line}],
            "unrecord": [host for host in recorded if host not in wanted],
        }
        if any(work.values()):
            runs.append({"name": name, "line": line, "early": role.early, **work})
    return runs


def role_removals(hostvars: HostVars, hosts: Iterable[str], keep_central: bool, origin: str = "") -> list[dict[str, Any]]:
    """Return the runs that remove the roles of one origin, or of all, from hosts that stop being chassis, in reverse order of application."""
    inventory = {name: Host(hostvars[name]) for name in hosts}
    records = {name: host.get("__common_recorded", {}).get("optional_roles", ()) for name, host in inventory.items()}
    runs = []
    # The lxd role comes first, whatever its origin, because it stops the playbook if LXD or Incus still has OVN networks.
    for role in dict.fromkeys(("lxd", *reversed(OPTIONAL_ROLES))):
        line = _record_line(role, origin) if origin and role != "lxd" else ""
        found = {name: _lines_of(role, record) for name, record in records.items()}
        unrecord = [name for name, lines in found.items() if (line in lines if line else lines)
                    and not (keep_central and OPTIONAL_ROLES[role].central and inventory[name].is_in("ovn_central"))]
        if unrecord:
            runs.append({"name": role, "line": line, "apply": [], "record": [], "unrecord": unrecord,
                         "remove": [name for name in unrecord if not line or found[name] == {line}]})
    return runs
