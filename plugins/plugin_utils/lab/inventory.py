# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Build the inventory for tests that run outside ansible-playbook, such as those of testinfra.

It has none of the user's variables, so it contains no real address, connection setting or secret.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.host.links.config_files import read_record
from ansible_collections.overlay.ovn.plugins.module_utils.host.links.names import nic_link

from .podman import Container

ROUTER, INSTANCES = "lab_router", "lab_instances"
# Each NIC with configure_netns has a record here, whether the inventory or a role defined it.
NETNS_RECORDS = "etc/overlay-ovn/netns"

HostVariables = dict[str, dict[str, Any]]


def connection_variables(container: Container) -> dict[str, Any]:
    """Return the variables that lead the connection plugin to a container."""
    return {"lab_pidfile": container.pidfile, "ansible_python_interpreter": "/usr/bin/python3", "ansible_pipelining": True}


def find_instances(containers: Iterable[Container], nics: Sequence[Mapping[str, Any]]) -> HostVariables:
    """Return the connection variables of each instance that has a network namespace. `nics` is a result of the networks_info module."""
    names = {nic_link(nic["lsp"]): nic["instance"] for nic in nics}
    found = {}
    for container in containers:
        for path in sorted(Path(f"/proc/{container.pid}/root", NETNS_RECORDS).glob("*.json")):
            if path.stem in names:
                found[names[path.stem]] = {**connection_variables(container), "lab_netns": read_record(path)["netns"]}
    return found


def build(router: Container, hosts: Mapping[str, Container], instances: HostVariables, groups: Mapping[str, list[str]]) -> dict[str, Any]:
    """Return the groups of an inventory. An instance replaces a host of the same name, and keeps the groups of that host."""
    containers = {ROUTER: router, **hosts}
    variables = {**{name: connection_variables(each) for name, each in containers.items()}, **instances}
    members = {**groups, INSTANCES: list(instances)}
    inventory: dict[str, Any] = {
        group: {"hosts": {name: {} for name in names if name in variables}} for group, names in members.items() if group != "ungrouped"
    }
    return {**inventory, "all": {"hosts": variables}}
