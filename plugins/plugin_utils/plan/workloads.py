# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find out which host each instance and published port is on, for the report about an unreachable host."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ansible.errors import AnsibleError
from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.places import instance_hosts

from ..reports.workloads import Workloads
from ..settings.resources import Resource
from ..settings.site import Site


def locate(site: Site, info: Mapping[str, Any]) -> Workloads:
    """Return the workloads in a result of networks_info, or those of the inventory if the module has failed."""
    if "networks" in info:
        hosts = {name: host for host, name in site.hosts.system_ids.items()}
        # A clean shutdown releases the ports. The status playbook has added the inventory's host to each NIC.
        nics = [{**each, "host": hosts.get(each["chassis"]) or each.get("host")} for each in info["nics"]]
        return Workloads(nics, [{**each, "host": hosts.get(each["host"])} for each in info.get("listen_addresses", ())])
    try:
        nics = list(_inventory_nics(site.on_chassis))
        return Workloads(nics, list(_inventory_services(site.on_chassis, nics)))
    # The status playbook does not validate these lists, and their templates may need the facts of a host that is down.
    except (AnsibleError, OvnError, UndefinedError, LookupError, TypeError):
        return Workloads()


def _present(resources: list[Resource] | None) -> list[Resource]:
    return [each for each in resources or () if each.get("state") != "absent"]


def _inventory_nics(site: Site) -> Iterator[Resource]:
    """A virtual machine that can run on several hosts has no known host."""
    for instance in _present(site.resources.instances):
        hosts = instance_hosts(instance)
        for nic in _present(instance.get("nics")):
            yield {"name": "eth0", **nic, "instance": instance["name"], "host": hosts[0] if len(hosts) == 1 else None}


def _inventory_services(site: Site, nics: list[Resource]) -> Iterator[Resource]:
    instances = {(nic["network"], nic[key]): nic["instance"] for nic in nics for key in ("ipv4_address", "ipv6_address") if key in nic}
    for kind in ("forward", "load_balancer"):
        for each in _present(site.resources.canonical(f"ovn_network_{kind}s")):
            parts = [each, *each.get("ports", ()), *each.get("backends", ())]
            addresses = [part["target_address"] for part in parts if "target_address" in part]
            targets = {
                *(instances.get((each["network"], address), address) for address in addresses),
                *(part["target_instance"] for part in parts if "target_instance" in part),
                *(member["name"] for pool in each.get("pools", ()) for member in pool.get("instances", ())),
            }
            yield {
                "address": each["listen_address"],
                "type": kind,
                "network": each["network"],
                "host": each.get("host"),
                "targets": targets,
            }
