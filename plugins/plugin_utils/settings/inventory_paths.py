# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Translate the option paths in the errors of modules into those of the inventory."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from contextlib import suppress
from typing import Any

from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError, path_to

from ..inventory.lists import LISTS
from .chassis import OVS_OBJECTS
from .site import Site

ITEM = re.compile(r"\b(\w+)\[(\d+)\]")
CHASSIS_VARIABLES = {
    "remote": "ovn_southbound_connection",
    "datapath_type": "ovn_bridge_datapath_type",
    **{name: f"ovn_{name}" for name in ("system_id", "encap_ip", "encap_type", "integration_bridge", "ovs_connection")},
}


def with_inventory_paths(site: Site, module: str, arguments: Mapping[str, Any], result: dict[str, Any]) -> dict[str, Any]:
    """Return the result of a failed module with the inventory's paths in its message."""
    if not result.get("faults") or not isinstance(message := result.get("msg"), str):
        return result
    with suppress(OvnError, UndefinedError):  # a playbook that does not use the lists has not validated them
        if module in ("networks", "reachability"):
            message = translated(message, resource_paths(site, arguments))
        elif module in ("chassis", "uplink", *OVS_OBJECTS):
            paths = {each["path"]: option_path(site, module, arguments, each["path"]) for each in result["faults"]}
            message = re.sub(r"(?m)^(- |)([^\s:,]+)", lambda match: match[1] + paths.get(match[2], match[2]), message)
        elif module == "chassis_membership":
            # The option stands for no variable, and the message names the chassis.
            message = re.sub(r"(?m)^(- |)name: ", r"\1", message)
    return {**result, "msg": message}


def translated(text: str, paths: Mapping[str, list[str]]) -> str:
    """Replace each LIST[INDEX] in a text with its item of `paths`, if it has one."""
    return type(text)(ITEM.sub(lambda match: "".join(paths.get(match[1], ())[int(match[2]) : int(match[2]) + 1]) or match[0], text))


def resource_paths(site: Site, arguments: Mapping[str, Any]) -> dict[str, list[str]]:
    """Return the inventory path of each resource in the arguments of the networks module."""
    counts = {name: len(arguments.get(name.removeprefix("ovn_")) or ()) for name in LISTS}
    return {
        **{
            name.removeprefix("ovn_"): [f"{name}[{index}]" for index in range(count)]
            for name, count in counts.items()
            if count and count == len(site.resources.canonical(name))
        },
        "uplinks": _take(
            ((each["name"], f"ovn_uplinks[{index}]") for index, each in enumerate(site.resources.uplinks)),
            (each.get("name") for each in arguments.get("uplinks") or ()),
        ),
        "network_nics": nic_paths(site, arguments.get("network_nics") or ()),
    }


def nic_paths(site: Site, nics: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the inventory path of each item of the option network_nics."""

    def key(instance: Any, nic: Mapping[str, Any], state: str | None = None) -> tuple[Any, ...]:
        return nic.get("network"), instance, nic.get("name", "eth0"), nic.get("state", state) == "absent"

    # An index into the merged lists of several hosts would match none of them.
    by_name = site.resources.merged_instances is not None
    listed = [
        (key(each["name"], nic, each.get("state")), f"ovn_instances[{each['name'] if by_name else number}].nics[{index}]")
        for number, each in enumerate(site.resources.canonical("ovn_instances"))
        for index, nic in enumerate(each["nics"])
    ]
    pooled = [
        (key(each["name"], nic, each.get("state")), pool.path)
        for pool in site.resources.pools
        for each in pool.instances()
        for nic in each["nics"]
    ]
    return _take(listed + pooled, (key(each.get("instance"), each) for each in nics))


def _take(known: Iterable[tuple[Any, str]], keys: Iterable[Any]) -> list[str]:
    """Return the path of each key, or an empty string. Duplicate keys get their paths in order."""
    paths: dict[Any, list[str]] = {}
    for key, path in known:
        paths.setdefault(key, []).append(path)
    return [paths[key].pop(0) if paths.get(key) else "" for key in keys]


def option_path(site: Site, module: str, arguments: Mapping[str, Any], path: str) -> str:
    """Return the inventory path for an option of the chassis, uplink or ovs_* module on the host of `site`."""
    option = re.split(r"[.\[]", path)[0]
    if module == "chassis":
        return CHASSIS_VARIABLES.get(
            option, path_to("ovn_chassis_settings", path) if option in (site.variables.value("ovn_chassis_settings") or ()) else path
        )
    if module == "uplink":
        own = (site.host.uplink_parents or {}).get(arguments.get("name", ""), {})
        if option in (own if isinstance(own, Mapping) else ("parent",)):
            return f"ovn_uplink_parents.{arguments['name']}.{path}"
    variable, key = OVS_OBJECTS.get(module, "ovn_uplinks"), "target" if module == "ovs_manager" else "name"
    items = site.resources.uplinks if module == "uplink" else site.variables.value(variable) or ()
    return next(
        (
            path_to(f"{variable}[{index}]", path.removeprefix("managed_bridge."))
            for index, each in enumerate(items)
            if isinstance(each, Mapping) and each.get(key) == arguments.get(key)
        ),
        path,
    )
