# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find or describe the kernel interface of each external port, and validate it against the host."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from dataclasses import dataclass, replace
from typing import Any
from urllib.parse import quote

from ..links.actions import AddFloodDestination, AddTunnel, AddVlan
from ..links.links import Link, Links
from ..links.names import LONGEST_OWNER, MARK, short
from ..ovs.bridges import require
from ..ovs.host_interfaces import interface_faults
from .spec import Interface, Port, Tunnel, invalid

# The bytes that VXLAN adds over IPv4 and over IPv6.
VXLAN_OVERHEAD = {False: 50, True: 70}


@dataclass(frozen=True)
class Device:
    """The interface of a port.

    C(link) is None if it must be created. C(create) is empty if it belongs to the user. C(lower) is the interface that carries it.
    """

    port: Port
    name: str
    link: Link | None
    create: tuple[Any, ...] = ()
    lower: Link | None = None
    mtu: int | None = None


def port_alias(owner: str) -> str:
    """Return the alias that identifies the interfaces created for an owner."""
    return f"{MARK} external {short(quote(owner, safe=''), LONGEST_OWNER)}"


def digest(text: str) -> str:
    """Return a hash that fits into an interface name."""
    return hashlib.sha256(text.encode()).hexdigest()[:12]


def local_ports(links: Links, ports: list[Port]) -> Iterator[Port]:
    """Yield the ports without the optional tunnels of other hosts. Raises InvalidInput if a required local address is missing."""
    addresses = {each.partition("/")[0] for some in links.all_global_addresses().values() for each in some}
    for port in ports:
        if isinstance(port, Interface) or port.local is None or port.local in addresses:
            yield port
        elif not port.if_local:
            raise invalid(
                port.path, "local", f"this host does not have the address {port.local}. Use one of: {', '.join(sorted(addresses))}."
            )


def find_device(links: Links, port: Port, alias: str) -> Device:
    """Return the interface of a port. Raises InvalidInput if the host cannot provide it."""
    if isinstance(port, Tunnel):
        return _tunnel(links, port)
    device = _vlan(links, port, port.parent, port.vlan, alias) if port.parent and port.vlan else _existing(links, port, alias)
    if device.link:
        require(interface_faults(links, f"{port.path}.name", device.link))
    return device


def _require_link(links: Links, port: Port, option: str, name: str) -> Link:
    """Return the interface that an option names."""
    link = links.get(name)
    if link is None or link.is_loopback:
        raise invalid(port.path, option, f"this host has no Ethernet interface {name}. Available interfaces: {', '.join(links.names())}.")
    return link


def _existing(links: Links, port: Interface, alias: str) -> Device:
    """Return an interface that belongs to the user."""
    link = _require_link(links, port, "name", port.name)
    if link.alias == alias:
        raise invalid(port.path, "parent", f"{link.name} was created as a VLAN interface of this port. Keep the options parent and vlan.")
    return Device(port, link.name, link)


def _vlan(links: Links, port: Interface, parent: str, vlan: int, alias: str) -> Device:
    """Return a VLAN interface. One that the user created is used but never deleted."""
    lower = _require_link(links, port, "parent", parent)
    named, tagged = links.get(port.name), links.vlan_over(lower, vlan)
    link = named if named and tagged and named.index == tagged.index else None
    if link and link.alias != alias:
        return Device(port, link.name, link, lower=lower)
    if named and named.alias != alias:
        raise invalid(port.path, "name", f"{port.name} already exists, but is not VLAN {vlan} on {parent}. Choose another name.")
    if tagged and tagged.alias != alias:
        raise invalid(
            port.path, "vlan", f"VLAN {vlan} on {parent} already has the interface {tagged.name}. Use that name, or another VLAN."
        )
    return Device(port, port.name, link, (AddVlan(port.name, parent, vlan),), lower)


def _tunnel(links: Links, tunnel: Tunnel) -> Device:
    """Return a tunnel interface. Its name is derived from its settings, so changing a setting replaces the interface."""
    lower = _underlay(links, tunnel)
    is_vxlan = tunnel.protocol == "vxlan"
    if is_vxlan and lower and tunnel.mtu and (needed := tunnel.mtu + VXLAN_OVERHEAD[tunnel.is_ipv6]) > lower.mtu:
        raise invalid(
            tunnel.path,
            "interface",
            f"{lower.name} has MTU {lower.mtu}, but the tunnel needs {needed}. Raise it, or lower the network's MTU.",
        )
    add = AddTunnel(
        name="",
        kind="vxlan" if is_vxlan else "ip6gretap" if tunnel.is_ipv6 else "gretap",
        remote=tunnel.group or tunnel.remotes[0],
        local=tunnel.local,
        device=lower.name if lower else None,
        ttl=tunnel.ttl,
        vni=tunnel.vni if is_vxlan else None,
        port=tunnel.port if is_vxlan else None,
    )
    name = "ovt" + digest(" ".join([add.command(), *tunnel.remotes, str(tunnel.mtu)]))
    create = (replace(add, name=name), *(AddFloodDestination(name, each) for each in tunnel.remotes[1:]))
    return Device(tunnel, name, links.get(name), create, lower, tunnel.mtu)


def _underlay(links: Links, tunnel: Tunnel) -> Link | None:
    """Return the interface that a tunnel is bound to. The kernel requires one for multicast."""
    if tunnel.interface:
        return _require_link(links, tunnel, "interface", tunnel.interface)
    if tunnel.group is None:
        return None
    # Every IPv6 interface has a multicast route, so the routing table gives no stable answer.
    link = None if tunnel.is_ipv6 else links.route_interface(tunnel.group)
    if link is None:
        raise invalid(
            tunnel.path,
            "interface",
            f"this option is required, because the host has no unique route to the multicast group {tunnel.group}.",
        )
    return link
