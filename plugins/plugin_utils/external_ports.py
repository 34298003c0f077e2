# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Assign the external interfaces and tunnels of the inventory's networks to hosts."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import ABSENT, base_names
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.names import PREFIX, Names


def external_ports(networks: list[dict[str, Any]], stored: dict[str, Any], system_ids: Mapping[str, str], default_host: str) -> dict[str, Any]:
    """Return the options of the external_ports module for each of the C(hosts), and the input path of each of the logical C(ports).

    A tunnel that has a local address but no chassis is offered to all hosts. One that has neither ends on C(default_host).
    """
    hosts: dict[str, dict[str, list[dict[str, Any]]]] = {host: {"interfaces": [], "tunnels": []} for host in system_ids}
    by_chassis = {**{host: [host] for host in system_ids}, **{chassis: [host] for host, chassis in system_ids.items()}}
    bases, paths = base_names(networks, stored), {}

    def assign(option: str, targets: list[str], port: str, path: str, options: dict[str, Any]) -> None:
        paths[port] = path
        for host in targets:
            hosts[host][option].append({**options, "iface_id": port, "label": path})

    for number, network in enumerate(networks):
        if network.get("state") == ABSENT:
            continue
        names, path = Names(bases.get(network["name"], PREFIX + network["name"])), f"ovn_networks[{number}]"
        for index, each in enumerate(network.get("bridge_external_interfaces") or ()):
            assign("interfaces", by_chassis.get(each["chassis"], []), names.external_port(each["chassis"], each["name"]),
                   f"{path}.bridge_external_interfaces[{index}]", _without(each, "chassis"))
        for index, each in enumerate(network.get("tunnels") or ()):
            if_local = bool(each.get("local") and not each.get("chassis"))
            targets = list(hosts) if if_local else by_chassis.get(each.get("chassis") or system_ids.get(default_host, ""), [])
            for port, remotes in names.tunnel_ports(each).items():
                assign("tunnels", targets, port, f"{path}.tunnels[{index}]",
                       {**_without(each, "chassis", "name"), "remote": remotes, "if_local": if_local, "mtu": network.get("bridge_mtu")})
    return {"hosts": hosts, "ports": paths}


def _without(options: Mapping[str, Any], *keys: str) -> dict[str, Any]:
    """Return a copy of the options without some keys."""
    return {key: value for key, value in options.items() if key not in keys}
