# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate the command line and the inventory before anything is written."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from ansible.utils.display import Display

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.inventory import faults
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.central import tls_faults
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.distributions import distribution_faults
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.lists import host_values, texts_for_lists

from .. import run_state
from ..invocation import Invocation, invocation_error, is_imported
from ..role_input import corrected_settings, variable_warnings
from ..settings.distributions import DISTRIBUTIONS
from ..settings.site import Site
from ..summary import journal
from .step import Context, PlanError, Result


def invocation(context: Context) -> Result:
    """Start a playbook, validate its tags, limit and groups, and return the `tasks` files that must run next."""
    run_state.start_playbook()
    site, value = context.site, context.site.variables.value
    hosts, imported, tags = site.hosts, is_imported(value("playbook_dir")), value("common_tags", [])
    # An importing playbook may be limited to hosts that have nothing to do with OVN.
    if imported and not set(hosts.selected) & {*hosts.central, *hosts.chassis}:
        return {"tasks": []}
    if error := invocation_error(Invocation(
        supported_tags=tags, supports_limit=value("common_limit", False), imported=imported, tags=value("ansible_run_tags"),
        skip_tags=value("ansible_skip_tags"), limit=value("ansible_limit", ""), hosts=hosts.selected, groups=value("groups"),
        central_group=hosts.central_group, chassis_group=hosts.chassis_group, strings=texts_for_lists(site.hostvars, site.host.name),
    ), site.hostvars):
        raise PlanError(error)
    raw = [site.hostvars.raw_get(host) for host in hosts.selected]
    _warn({warning for variables in raw for warning in variable_warnings(variables)})
    contacts_hosts = not site.variables.flag("common_offline") and (value("common_needs_root", True) or not site.db.external)
    needed = {
        "normalize.yml": any(map(corrected_settings, raw)),
        "extra.yml": value("ovn_extra"),
        # Other tags belong to an importing playbook and may select none of our plays. If they select one, its roles detect the site.
        "detect_site.yml": contacts_hosts and set(site.run.tags) & {"all", *tags},
    }
    needed["find_central.yml"] = needed["detect_site.yml"] and len(hosts.central) > 1 and set(hosts.central) - set(hosts.selected)
    return {"tasks": [name for name, condition in needed.items() if condition]}


def inventory(context: Context) -> None:
    """Validate the resource lists and their references to each other and to hosts, regardless of --limit."""
    site = context.site
    hosts, resources = site.hosts, site.resources
    _warn(variable_warnings(site.hostvars.raw_get(site.host.name), site.variables))
    resources.validate()
    lists = {"ovn_uplinks": resources.uplinks, "ovn_networks": resources.networks, "ovn_instances": resources.instances,
             "ovn_network_forwards": resources.canonical("ovn_network_forwards"), "ovn_state": site.variables.value("ovn_state")}
    _reject([*faults.inventory_faults(lists, hosts.chassis, hosts.gateways, hosts.identities, bool(site.db.southbound)),
             *tls_faults(_tls_settings(site) if site.db.tls else {})])
    _reject(distribution_faults(site.hostvars, hosts.active, hosts.central, DISTRIBUTIONS))


def chassis(context: Context) -> None:
    """Require a unique system ID and tunnel address for each chassis."""
    _reject(faults.chassis_faults(context.site.hosts.identities, bool(context.site.db.southbound)))


def _tls_settings(site: Site) -> dict[str, Any]:
    certified = site.variables.is_set("ovn_ca_cert") or not site.db.client_files or site.db.host in site.hosts.certified
    return {
        "ovn_northbound_connection": site.db.northbound, "ovn_southbound_connection": site.db.southbound,
        "ovn_ovs_ssl": host_values(site.hostvars, site.hosts.chassis, "ovn_ovs_ssl", "certificate") if site.db.rbac else {},
        "uncertified": "" if certified else site.db.host,
    }


def _reject(found: Iterable[Fault]) -> None:
    if errors := list(found):
        raise PlanError(str(InvalidInput(errors)))


def _warn(warnings: Iterable[str]) -> None:
    for warning in sorted(warnings):
        Display().warning(warning)
        journal.notice(warning)
