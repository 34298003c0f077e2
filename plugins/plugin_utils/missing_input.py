# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keep the site playbook from treating a missing variable or inventory file as a request to remove something."""

from __future__ import annotations

import os
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from ansible.inventory import manager
from ansible.utils.path import unfrackpath

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few

from .bgp_keys import OPTION as BGP_PEERS
from .bgp_keys import bgp_keys
from .optional_roles import Host
from .survey import HostVars

# The roles that serve the resources of a list, and stay for as long as those resources do.
RESOURCE_LISTS = {"bgp": "ovn_uplinks", "external_ports": "ovn_networks"}
# The roles that are removed with their variable, which deletes no data. IPsec keeps its state while ovn_ipsec is undefined.
TIMERS = {"backup_schedule": "ovn_central_backup_schedule", "metrics": "ovn_metrics"}


def inventory_problem(hostvars: HostVars) -> str:
    """Describe the inventory sources that Ansible skipped with a mere warning, or return an empty string."""
    # Ansible has no public interface for this.
    inventory = getattr(getattr(hostvars, "source", hostvars), "_inventory", None)
    parsed = getattr(getattr(inventory, "_inventory", None), "processed_sources", None)
    if not parsed:
        return ""
    paths = [unfrackpath(source, follow=False) for source in getattr(inventory, "_sources", ()) if source and "," not in source]
    unparsed = [file for path in paths for file in _inventory_files(path) if file not in parsed]
    return f"Ansible could not parse the inventory source {first_few(unparsed)}" if unparsed else ""


def _inventory_files(path: str) -> Iterator[str]:
    if os.path.isdir(path):
        for name in sorted(os.listdir(path)):
            if not manager.IGNORED.search(os.fsencode(name) if isinstance(manager.IGNORED.pattern, bytes) else name):
                yield from _inventory_files(os.path.join(path, name))
    elif path != "/etc/ansible/hosts" or os.path.exists(path):
        yield path


def review_removals(runs: Iterable[Mapping[str, Any]], hostvars: HostVars) -> tuple[list[dict[str, Any]], list[str]]:
    """Return the results of role_runs() without the removals that need explicit input, and warnings about all implicit removals."""
    reviewed, problem = [], inventory_problem(hostvars)
    warnings: dict[tuple[str, str, str], list[str]] = {}
    for run in runs:
        kept = set()
        for name in run["unrecord"]:
            host = Host(hostvars[name])
            if reason := problem or _reason_to_keep(run["name"], host):
                kept.add(name)
                warnings.setdefault((run["name"], "stays configured on", reason), []).append(name)
            elif name in run["remove"] and (missing := _missing_switch(run["name"], host)):
                warnings.setdefault((run["name"], "is turned off on", f"{missing}. If this is unintended, correct the inventory"), []).append(name)
        reviewed.append({**run, **{key: [name for name in run[key] if name not in kept] for key in ("remove", "unrecord")}})
    return ([run for run in reviewed if run["apply"] or run["record"] or run["unrecord"]],
            [f"The feature {role} {effect} {first_few(hosts)}, because {reason}." for (role, effect, reason), hosts in warnings.items()])


def _reason_to_keep(role: str, host: Host) -> str:
    if role in RESOURCE_LISTS and RESOURCE_LISTS[role] in host.variables.get("__network_prune", {}).get("undefined", {}).values():
        return f"{RESOURCE_LISTS[role]} is not defined. To turn it off, set {RESOURCE_LISTS[role]}: []"
    if role == "interconnect" and host.is_in("ovn_central") and host.get("ovn_interconnect_site") is None and not host.is_on("ovn_prune_allow_empty"):
        return "ovn_interconnect_site is not defined. To disconnect this site from the others, set ovn_interconnect_site: ''"
    return ""


def _missing_switch(role: str, host: Host) -> str:
    if role in TIMERS and host.get(TIMERS[role]) is None:
        return f"{TIMERS[role]} is no longer defined"
    if role == "bgp" and not any(any(bgp_keys(each, BGP_PEERS)) for each in host.get("ovn_uplinks", ()) if isinstance(each, Mapping)):
        return f"no uplink has the option {BGP_PEERS}"
    if role == "lxd" and (group := host.get("ovn_lxd_group", "ovn_lxd")) not in host.variables["groups"]:
        return f"the group {group} is no longer defined"
    return ""
