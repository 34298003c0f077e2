# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Build views from the inventory alone, without allocated addresses or port states. No I/O.

C(variables) are the role variables, such as C(ovn_networks) and C(ovn_instances).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping

from ...module_utils.inventory.nics import uplink_name
from ...module_utils.inventory.places import instance_hosts
from ...module_utils.network.base.names import PREFIX, Names
from ...module_utils.network.base.pool_names import address_count, by_pool
from ...module_utils.picture.views import Box, Entry, Group, Section, View, acl_note

NONE = "none"


def logical(variables: Mapping) -> View:
    """Return the view of uplinks, routers and networks."""
    networks = _present(variables.get("ovn_networks"))
    routers = {each["name"]: Names(each.get("base_name") or PREFIX + each["name"]).router for each in networks}
    peers = {
        tuple(sorted((routers[each["network"]], routers[each["target_network"]])))
        for each in _present(variables.get("ovn_network_peers"))
        if {each["network"], each["target_network"]} <= routers.keys()
    }
    joined = _by_key(pair for one, other in sorted(peers) for pair in ((one, other), (other, one)))
    inherited = {each["name"]: _acls(each) for each in networks}
    nics = _by_key(
        (nic["network"], Entry(label, " ".join(_addresses(nic)), note=acl_note([*_acls(nic), *inherited.get(nic["network"], ())])))
        for _hosts, label, nic in _nics(variables)
    )
    published = _by_key(_published(variables))

    def group(network: Mapping) -> Group:
        name, router = network["name"], routers[network["name"]]
        subnets = _subnets(network)
        box = Box(f"network {name}", name, subnets or ("no router",), tuple(nics.get(name, ())))
        head = Box(
            f"router {router}", router, tuple(f"peered with {other}" for other in joined.get(router, ())), tuple(published.get(name, ()))
        )
        return Group(head if subnets or network.get("network") not in (None, NONE) else None, (box,))

    # Place peered networks next to each other, and isolated networks last.
    ordered = sorted(networks, key=lambda each: (min([routers[each["name"]], *joined.get(routers[each["name"]], ())]), each["name"]))
    uplinks = _by_key((_uplink(each), group(each)) for each in ordered)
    sections = tuple(Section(title, tuple(uplinks[title])) for title in sorted(uplinks, key=lambda title: (not title, title)))
    heads = {each.head.title for section in sections for each in section.groups if each.head}
    return View("Networks", sections, tuple((f"router {one}", f"router {other}") for one, other in sorted(peers) if {one, other} <= heads))


def physical(variables: Mapping, chassis: Iterable[str], gateways: Iterable[str]) -> View:
    """Return the view of hosts and their configured NICs."""
    nics = _by_key((host, Entry(label, nic["network"])) for hosts, label, nic in _nics(variables) for host in hosts)
    attached = set(gateways) if _present(variables.get("ovn_uplinks")) else set()
    boxes = [
        Box(f"host {host}", host, ("gateway",) if host in attached else (), tuple(nics.get(host, ())))
        for host in dict.fromkeys([*chassis, *nics])
    ]
    return View("Hosts", (Section("", tuple(Group(None, (box,)) for box in boxes)),))


def _present(entries: Iterable[Mapping] | None) -> list[Mapping]:
    return [each for each in entries or () if each.get("state") != "absent"]


def _by_key(pairs: Iterable[tuple]) -> dict[str, list]:
    found: dict[str, list] = {}
    for key, value in pairs:
        found.setdefault(key, []).append(value)
    return found


def _uplink(network: Mapping) -> str:
    return "" if uplink_name(network) == NONE else uplink_name(network)


def _subnets(network: Mapping) -> tuple[str, ...]:
    if network.get("provider"):
        return ()
    given = {version: network.get(f"ipv{version}_address") or "auto" for version in (4, 6)}
    return tuple(f"IPv{version} auto" if address == "auto" else address for version, address in given.items() if address != NONE)


def _addresses(nic: Mapping) -> list[str]:
    return [address for version in (4, 6) if (address := nic.get(f"ipv{version}_address")) not in (None, NONE)]


def _acls(resource: Mapping) -> list[str]:
    names = resource.get("security_acls") or []
    return [str(name).strip() for name in (names if isinstance(names, (list, tuple)) else str(names).split(","))]


def _nics(variables: Mapping) -> Iterator[tuple[list[str], str, Mapping]]:
    """Yield the hosts, label and options of each NIC and pool."""
    nics = (
        (instance_hosts(instance), f"{instance['name']} {nic.get('name', 'eth0')}", nic)
        for instance in _present(variables.get("ovn_instances"))
        for nic in _present(instance.get("nics"))
    )
    for pool, members in by_pool(nics, lambda each: each[1], lambda each: each[0][0]):
        hosts, _label, nic = members[0]
        yield (hosts, f"pool {pool} on {hosts[0]}", {**nic, "ipv4_address": address_count(len(members))}) if pool else members[0]


def _published(variables: Mapping) -> Iterator[tuple[str, Entry]]:
    for name, kind in (("ovn_network_forwards", "forward"), ("ovn_network_load_balancers", "load balancer")):
        for each in _present(variables.get(name)):
            yield each["network"], Entry(each["listen_address"], "", note=kind)
