# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Derive the uplink configuration of each host, the gateway chassis of each uplink, and neighbour-cache warm-up pings."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from ...module_utils.inventory.hosts import system_id, told
from ...module_utils.inventory.nics import ABSENT, uplink_name
from ...module_utils.network.base.reading import Reading
from ...module_utils.network.state.uplink import read_uplink

# Uplink options common to all hosts. The LXD type only concerns the gateway address; each host detects the type of its parent.
SHARED = ("name", "parent", "vlan", "vlan_tagged", "gvrp", "mtu")
# The prefixes of the options that configure a managed bridge.
BRIDGE_PREFIXES = ("bridge_", "dns_", "host_", "ipv4_", "ipv6_", "raw_")
# Only a change in these tables can leave a router without the MAC address of its upstream gateway.
ROUTING_TABLES = frozenset(
    {
        "Logical_Router",
        "Logical_Router_Port",
        "Logical_Router_Static_Route",
        "Static_MAC_Binding",
        "HA_Chassis_Group",
        "HA_Chassis",
    }
)


def host_uplinks(uplinks: Iterable[dict], parents: Mapping[str, str | Mapping] | None, all_go: bool) -> list[dict]:
    """Return the uplinks of one host: the shared options, overridden by its ovn_uplink_parents.

    Uplinks with state: absent are deleted at the end of a run, so they are only included during teardown (`all_go`).
    """
    parents = {str(name): parent for name, parent in (parents or {}).items()}
    found = [_host_uplink(each, parents.get(each["name"], {})) for each in uplinks if all_go or each.get("state") != ABSENT]
    return [each for each in found if each.get("parent") != "none"]


def is_usable(uplink: dict) -> bool:
    """Return whether an uplink has the valid options that a network needs."""
    reading = Reading(uplink)
    read_uplink(reading)
    return not reading.faults


def detached_gateways(
    hostvars: Mapping[str, Mapping],
    hosts: Iterable[str],
    uplinks: list[dict],
    networks: Iterable[dict],
    gateways: Iterable[dict],
) -> dict[str, list[str]]:
    """Return, by gateway chassis, the networks whose uplink has the parent none on that host.

    `networks` are the stored networks followed by ovn_networks, which take precedence. `gateways` comes from chassis_membership_info.
    """
    uplink_of = {each["name"]: each.get("network") for each in networks}
    members = {(each["name"], gateway["network"]) for gateway in gateways for each in gateway["chassis"]}
    known = {each["name"] for each in uplinks if each.get("state") != ABSENT}
    found = {}
    for host in hosts:
        variables = hostvars[host]
        detached = known - {each["name"] for each in host_uplinks(uplinks, told(variables, "ovn_uplink_parents"), all_go=False)}
        chassis = system_id(host, variables)
        left = [network for network, uplink in uplink_of.items() if uplink in detached]
        if any((chassis, network) in members for network in left):
            found[chassis] = left
    return found


def _host_uplink(uplink: dict, here: str | Mapping) -> dict:
    bridge = {"parent": uplink["name"]} if uplink.get("type") == "bridge" else {}
    shared = {name: uplink[name] for name in SHARED if name in uplink}
    if uplink.get("managed"):
        shared["managed_bridge"] = {name: value for name, value in uplink.items() if name.startswith(BRIDGE_PREFIXES)}
    return {**bridge, **shared, **(here if isinstance(here, Mapping) else {"parent": here})}


def attached_gateways(hostvars: Mapping[str, Mapping], hosts: Iterable[str]) -> dict[str, list[str]]:
    """Return, by uplink, the system IDs of the gateways that attached all their uplinks in this run.

    The result only adds gateways: a failed or excluded host keeps its existing memberships.
    """
    found: dict[str, list[str]] = {}
    for host in hosts:
        variables = hostvars[host]
        for each in _done(variables.get("__uplink_wired") or {}):
            found.setdefault(each["item"]["name"], []).append(system_id(host, variables))
    return found


def _done(wired: Mapping) -> list[Mapping]:
    return [] if wired.get("failed") or wired.get("unreachable") else [each for each in wired.get("results", []) if not each.get("skipped")]


def warm_up_pings(wired: Mapping, made: Mapping) -> list[dict]:
    """Return the router addresses to ping, with their interfaces, to warm up neighbour caches after an uplink or network change."""
    tables = made.get("plan", {}).get("kinds", ROUTING_TABLES) if made.get("changed") else ()
    return list(_pings(wired, made)) if wired.get("changed") or ROUTING_TABLES.intersection(tables) else []


def _pings(wired: Mapping, made: Mapping) -> Iterator[dict]:
    for each in wired.get("results", []):
        if each.get("skipped") or each.get("failed"):
            continue
        through = [] if each.get("type", "physical") == "physical" else ["-I", each["parent"]]
        for network in made.get("networks", []):
            if network["network"] == each["item"]["name"]:
                addresses = (network["uplink_ipv4_address"], network["uplink_ipv6_address"])
                yield from ({"address": address.split("/")[0], "through": through} for address in addresses if address)


def gateway_members(membership: Mapping) -> list[str]:
    """Return the gateway chassis of all networks in a result of chassis_membership_info."""
    return list(
        dict.fromkeys(each["name"] for gateway in membership.get("gateways", ()) if gateway["network"] for each in gateway["chassis"])
    )


def free_uplinks(uplinks: Iterable[Mapping], document: Mapping, networks: Iterable[Mapping]) -> list[Mapping]:
    """Return the uplinks that no network in the stored `document` uses once `networks` are deleted."""
    going = {each["name"] for each in networks}
    needed = {uplink_name(each) for each in document.get("networks", ()) if each["name"] not in going}
    return [each for each in uplinks if each["name"] not in needed]
