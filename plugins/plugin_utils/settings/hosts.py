# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The inventory groups of a site, and the hosts of the current play."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cached_property
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import system_ids
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.lists import names

from ..inventory.addresses import chassis_identities
from ..inventory.booleans import is_enabled
from ..runtime import run_state
from .exports import exported
from .variables import Variables

CHOSEN: run_state.Key[list[str]] = run_state.Key("run/chosen")
SKIPPED: run_state.Key[list[str]] = run_state.Key("run/roles.skipped")
# The latest state of each evacuated host that a role has inspected. Each host writes its own, because hosts may be in different roles.
INSPECTED: run_state.Log[tuple[str, str]] = run_state.Log("run/roles.inspected")
# The state of a host whose current role would wait for its stopped ovn-controller.
BLOCKED = "blocked"


class Hosts:
    """Lists of inventory host names."""

    def __init__(self, variables: Variables) -> None:
        self._variables = variables

    def group_name(self, group: str) -> str:
        """Return the name of a group such as ovn_chassis, which the variable ovn_chassis_group can change."""
        return str(self._variables.value(f"{group}_group", group))

    def group(self, group: str) -> list[str]:
        return list(self._variables["groups"].get(self.group_name(group), ()))

    def is_empty(self, group: str) -> bool:
        """Return whether a group exists without hosts, as it does after all of them were disabled in AWX."""
        return self.group_name(group) in self._variables["groups"] and not self.group(group)

    @exported
    def central_group(self) -> str:
        return self.group_name("ovn_central")

    @exported
    def chassis_group(self) -> str:
        return self.group_name("ovn_chassis")

    @exported
    def central(self) -> list[str]:
        return self.group("ovn_central")

    @exported
    def chassis(self) -> list[str]:
        return self.group("ovn_chassis")

    @exported
    def gateways(self) -> list[str]:
        return self.group("ovn_gateways") or self.chassis

    @exported
    def clients(self) -> list[str]:
        return self.group("ovn_clients")

    @exported
    def dns(self) -> list[str]:
        return self.group("ovn_dns")

    @cached_property
    def updated_dns(self) -> list[str]:
        """The DNS servers that the site playbook manages. With --list-hosts, Ansible provides no host variables."""
        hostvars = self._variables.hostvars
        return [host for host in self.dns if host in hostvars and _updates_zones(hostvars[host])]

    @exported
    def certified(self) -> list[str]:
        """The hosts to which the site playbook issues certificates."""
        return list(dict.fromkeys([*self.central, *self.chassis, *self.clients, *self.updated_dns]))

    @cached_property
    def named(self) -> list[str]:
        """The hosts in the variable ovn_hosts."""
        return names(self._variables.value("ovn_hosts"))

    @property
    def site_id(self) -> str:
        """Distinguishes the run state of several sites that one playbook manages."""
        return "".join(self.central[:1])

    @property
    def chosen(self) -> list[str]:
        """The chassis that ovn_hosts selected in this playbook. The group ovn_chosen also has those of earlier playbooks."""
        return run_state.load(CHOSEN, [])

    @property
    def everyone(self) -> list[str]:
        """The pattern of a playbook's first play. Tasks that run once use the variables of its first host, which must belong to the site."""
        return [*filter(self._variables["groups"].get, (self.chassis_group, self.central_group)), "all", "localhost"]

    @cached_property
    def selected(self) -> list[str]:
        """The hosts of this play, including those that failed."""
        return list(self._variables.get("ansible_play_hosts_all", ()))

    @cached_property
    def active(self) -> list[str]:
        """The hosts of this play that have not failed."""
        return list(self._variables.get("ansible_play_hosts", ()))

    @cached_property
    def skipped(self) -> list[str]:
        """The evacuated hosts that the roles skip in a user's play. The collection's plays do not select such hosts."""
        blocked = [host for host, state in dict(run_state.items(INSPECTED)).items() if state == BLOCKED]
        found = sorted({*run_state.load(SKIPPED.of(self.site_id), []), *blocked})
        return found if found and self._variables.value("ovn_state") != "absent" else []

    @cached_property
    def in_service(self) -> list[str]:
        return [host for host in self.active if host not in self.skipped]

    @cached_property
    def batch(self) -> list[str]:
        """The active hosts in the current batch of `serial`."""
        return list(self._variables.get("ansible_play_batch", ()))

    @exported
    def some_chassis(self) -> str:
        """A host of this play that has the resource lists."""
        chassis = set(self.chassis)
        return next((host for host in self.selected if host in chassis), self._variables.get("inventory_hostname", ""))

    @exported
    def lost(self) -> list[str]:
        """The hosts that failed or were unreachable."""
        return sorted({*(set(self.selected) - set(self.active)), *run_state.items(run_state.UNREACHABLE)})

    @cached_property
    def system_ids(self) -> dict[str, str]:
        """The chassis name of each chassis host. This reads the variables of all hosts, so use it only in tasks that run once."""
        return self.system_ids_of(self.chassis)

    def system_ids_of(self, hosts: Sequence[str]) -> dict[str, str]:
        """Return the chassis names of hosts, or raise UndefinedError. Reports list a host without facts under its inventory name."""
        hostvars = self._variables.hostvars
        reports = self._variables.get("ansible_role_name") == "overlay.ovn.diagnostics"
        for host in hosts:
            if host in hostvars and (not reports or hostvars[host].get("ansible_facts", {}).get("module_setup")):
                hostvars[host].value("ovn_system_id")
        return system_ids(hostvars, hosts)

    @cached_property
    def identities(self) -> list[dict[str, Any]]:
        return chassis_identities(self._variables.hostvars, self.chassis, self.active)


def _updates_zones(variables: Variables) -> bool:
    """By default, a server is left alone if the inventory lacks its zones, which another playbook may define."""
    if variables.is_set("ovn_dns_auto_update"):
        return is_enabled(variables.value("ovn_dns_auto_update"))
    return variables.is_set("ovn_dns_zones") and "ovn_dns_zones" not in variables.value("__common_empty_variables", ())
