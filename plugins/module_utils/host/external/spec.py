# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The external interfaces and tunnels that a task requests, and their validation without access to the host."""

from __future__ import annotations

import ipaddress
from collections.abc import Hashable, Iterator
from dataclasses import dataclass
from typing import Any, Union

from ...errors import Fault, InvalidInput
from ..links.names import link_faults

# The defaults of Incus.
DEFAULT_GROUP, DEFAULT_VNI, DEFAULT_PORT = "239.0.0.1", 1, 8472
RANGES = {"vlan": range(1, 4095), "port": range(65536), "id": range(2**24), "ttl": range(256), "mtu": range(68, 65536)}


@dataclass(frozen=True)
class Interface:
    """An existing interface, or a VLAN interface to create. C(path) locates it in the user's input."""

    path: str
    iface_id: str
    name: str
    parent: str | None
    vlan: int | None


@dataclass(frozen=True)
class Tunnel:
    """A tunnel with all defaults applied. It has either remote addresses or a multicast group."""

    path: str
    iface_id: str
    protocol: str
    local: str | None
    remotes: tuple[str, ...]
    group: str | None
    interface: str | None
    vni: int
    port: int
    ttl: int
    mtu: int | None
    if_local: bool

    @property
    def is_ipv6(self) -> bool:
        """Whether the tunnel runs over IPv6."""
        return ":" in (self.group or self.remotes[0])


Port = Union[Interface, Tunnel]


def read_ports(params: dict[str, Any]) -> list[Port]:
    """Return the validated interfaces and tunnels. Raises InvalidInput."""
    ports: list[Port] = []
    for option, read in (("interfaces", _interface), ("tunnels", _tunnel)):
        for index, given in enumerate(params[option] or ()):
            path = given.get("label") or f"{option}[{index}]"
            for name, allowed in RANGES.items():
                if given.get(name) is not None and given[name] not in allowed:
                    raise invalid(path, name, f"{given[name]} is out of range. Valid values: {allowed[0]} to {allowed[-1]}.")
            if faults := [fault for name in ("name", "parent", "interface") for fault in link_faults(f"{path}.{name}", given.get(name))]:
                raise InvalidInput(faults)
            ports.append(read(path, given))
    return ports


def invalid(path: str, option: str, message: str) -> InvalidInput:
    """Return the error for one option of an interface or tunnel."""
    return InvalidInput([Fault(f"{path}.{option}", message)])


def _interface(path: str, given: dict[str, Any]) -> Interface:
    """Parse an item of the option interfaces."""
    if bool(given.get("parent")) != bool(given.get("vlan")):
        raise invalid(path, "vlan", "the options vlan and parent are required together. Set both to create a VLAN interface, or omit both.")
    return Interface(path, given["iface_id"], given["name"], given.get("parent"), given.get("vlan"))


def _tunnel(path: str, given: dict[str, Any]) -> Tunnel:
    """Parse an item of the option tunnels."""
    local = _address(path, "local", given["local"]) if given.get("local") else None
    remotes = tuple(sorted({_address(path, "remote", each) for each in given.get("remote") or ()}))
    group = None if remotes else _address(path, "group", given.get("group") or DEFAULT_GROUP)
    if given["protocol"] == "gre" and not (local and len(remotes) == 1):
        raise invalid(path, "remote", "a GRE tunnel needs a local address and exactly one remote address. Set local and remote.")
    addresses = [each for each in (local, group, *remotes) if each]
    if len({":" in each for each in addresses}) > 1:
        raise invalid(path, "group" if group else "remote", f"the tunnel mixes IPv4 and IPv6 ({', '.join(addresses)}). Use one IP version.")
    if local in remotes:
        raise invalid(path, "remote", f"{local} is also the local address. List only the other ends of the tunnel.")
    return Tunnel(
        path,
        given["iface_id"],
        given["protocol"],
        local,
        remotes,
        group,
        given.get("interface"),
        vni=DEFAULT_VNI if given.get("id") is None else given["id"],
        port=given.get("port") or DEFAULT_PORT,
        ttl=given.get("ttl") or (1 if group else 64),
        mtu=given.get("mtu"),
        if_local=bool(local and given.get("if_local")),
    )


def _address(path: str, option: str, text: str) -> str:
    """Return an address in canonical form. Only the option group takes a multicast address."""
    try:
        address = ipaddress.ip_address(text)
    except ValueError:
        raise invalid(path, option, f"{text!r} is not an IP address. Use an address without a prefix length.") from None
    if address.is_multicast != (option == "group") or address.is_unspecified:
        kind = "multicast" if option == "group" else "unicast"
        raise invalid(
            path, option, f"{text} is not a {kind} address. Use unicast addresses for local and remote, and a multicast address for group."
        )
    return str(address)


def require_distinct(ports: list[Port]) -> None:
    """Raise InvalidInput if two ports of one host need the same name, VLAN or tunnel identifiers."""
    seen: dict[tuple[str, Hashable], Port] = {}
    for port in ports:
        for option, key, description in _identifiers(port):
            if (other := seen.setdefault((option, key), port)) is not port:
                raise invalid(port.path, option, f"{other.path} already uses {description} on this host. Change one of them.")


def _identifiers(port: Port) -> Iterator[tuple[str, Hashable, str]]:
    """Yield the option, the value and a description of everything that must be unique on a host."""
    yield "iface_id", port.iface_id, f"the logical port {port.iface_id}"
    if isinstance(port, Interface):
        yield "name", port.name, f"the interface {port.name}"
        if port.vlan:
            yield "vlan", (port.parent, port.vlan), f"VLAN {port.vlan} on {port.parent}"
    elif port.protocol == "vxlan":
        yield "id", (port.vni, port.port, port.is_ipv6), f"VXLAN ID {port.vni} on UDP port {port.port}"
    else:
        yield "remote", (port.local, port.remotes), f"GRE from {port.local} to {port.remotes[0]}"
