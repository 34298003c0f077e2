# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The uplinks of an inventory on its hosts: how they are wired, who is, and how routers learn the way outside. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from .hosts import system_id, told
from .nics import ABSENT

# What all hosts share of an uplink. LXD's types speak of the gateway's address; what the parent is, each host sees for itself.
SHARED = ("name", "parent", "vlan", "gvrp", "mtu")


def uplink_wishes(uplinks: Iterable[dict], parents: Mapping[str, str | Mapping] | None, all_go: bool) -> list[dict]:
    """The uplinks as a host has them: what all hosts share, and over it what C(ovn_uplink_parents) says there. Those that are marked absent
    go last of all, or with everything (C(all_go))."""
    found = [_wish(each, (parents or {}).get(each["name"], {})) for each in uplinks if all_go or each.get("state") != ABSENT]
    return [each for each in found if each.get("parent") != "none"]


def unwired_gateways(
    hostvars: Mapping[str, Mapping], hosts: Iterable[str], uplinks: list[dict], networks: Iterable[dict], gateways: Iterable[dict],
) -> dict[str, list[str]]:
    """The chassis that are gateways of networks whose uplink is C(none) on their host: for each the networks on such uplinks.

    C(networks) are those that the database remembers, then C(ovn_networks), which go before. C(gateways) are those of a result of
    chassis_membership_info.
    """
    places = {each["name"]: each.get("network") for each in networks}
    members = {(each["name"], gateway["network"]) for gateway in gateways for each in gateway["chassis"]}
    known = {each["name"] for each in uplinks if each.get("state") != ABSENT}
    found = {}
    for host in hosts:
        variables = hostvars[host]
        unwired = known - {each["name"] for each in uplink_wishes(uplinks, told(variables, "ovn_uplink_parents"), all_go=False)}
        chassis = system_id(host, variables)
        left = [network for network, uplink in places.items() if uplink in unwired]
        if any((chassis, network) in members for network in left):
            found[chassis] = left
    return found


def _wish(uplink: dict, here: str | Mapping) -> dict:
    bridge = {"parent": uplink["name"]} if uplink.get("type") == "bridge" else {}
    shared = {name: uplink[name] for name in SHARED if name in uplink}
    return {**bridge, **shared, **(here if isinstance(here, Mapping) else {"parent": here})}


def wired_gateways(hostvars: Mapping[str, Mapping], hosts: Iterable[str]) -> dict[str, list[str]]:
    """For each uplink the system-ids of the gateways that wired all of theirs in this run. Hosts only ever join here: one that failed, or
    that this run was not about, keeps the place it has."""
    found: dict[str, list[str]] = {}
    for host in hosts:
        variables = hostvars[host]
        for each in _done(variables.get("__uplink_wired") or {}):
            found.setdefault(each["item"]["name"], []).append(system_id(host, variables))
    return found


def _done(wired: Mapping) -> list[Mapping]:
    return [] if wired.get("failed") or wired.get("unreachable") else [each for each in wired.get("results", []) if not each.get("skipped")]


def uplink_lessons(wired: Mapping, made: Mapping) -> list[dict]:
    """What to ping from a host so that a router learns the way outside: its address, and the bridge behind which it is. Only where
    something has just changed, on the host (C(wired)) or in the networks (C(made))."""
    return list(_lessons(wired, made)) if wired.get("changed") or made.get("changed") else []


def _lessons(wired: Mapping, made: Mapping) -> Iterator[dict]:
    for each in wired.get("results", []):
        if each.get("skipped") or each.get("failed"):
            continue
        through = [] if each.get("type", "physical") == "physical" else ["-I", each["parent"]]
        for network in made.get("networks", []):
            if network["network"] == each["item"]["name"]:
                addresses = (network["uplink_ipv4_address"], network["uplink_ipv6_address"])
                yield from ({"address": address.split("/")[0], "through": through} for address in addresses if address)


def gateway_members(membership: Mapping) -> list[str]:
    """The chassis that are gateways of networks, by what chassis_membership_info says."""
    return list(dict.fromkeys(each["name"] for gateway in membership.get("gateways", ()) if gateway["network"] for each in gateway["chassis"]))


def free_uplinks(uplinks: Iterable[Mapping], document: Mapping, networks: Iterable[Mapping]) -> list[Mapping]:
    """Those that nobody needs when these networks are gone: the C(document) of the database may have others on them."""
    going = {each["name"] for each in networks}
    needed = {each.get("network") for each in document.get("networks", ()) if each["name"] not in going}
    return [each for each in uplinks if each["name"] not in needed]
