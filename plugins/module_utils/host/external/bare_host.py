# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate external ports with the standard library, on a host on which Open vSwitch and pyroute2 are not installed yet."""

from __future__ import annotations

import fcntl
import socket
import struct

from .spec import Interface, Port, invalid, require_distinct

SIOCGIFADDR = 0x8915


def validate_ports(ports: list[Port]) -> list[Port]:
    """Return the ports that belong to this host. Raises InvalidInput."""
    found: list[Port] = []
    for port in ports:
        if isinstance(port, Interface):
            _require_interface(port, "parent" if port.parent else "name", port.parent or port.name)
            if address := _ipv4_address(port.name):
                raise invalid(
                    port.path,
                    "name",
                    f"{port.name} has the address {address}, which would stop working. Use an interface without addresses.",
                )
        elif port.local and not _is_local(port.local):
            if port.if_local:
                continue
            raise invalid(port.path, "local", f"this host does not have the address {port.local}. Use one of the host's addresses.")
        elif port.interface:
            _require_interface(port, "interface", port.interface)
        found.append(port)
    require_distinct(found)
    return found


def _require_interface(port: Port, option: str, name: str) -> None:
    """Raise InvalidInput if an interface does not exist."""
    existing = sorted(each for _index, each in socket.if_nameindex())
    if name not in existing:
        raise invalid(port.path, option, f"this host has no interface {name}. Available interfaces: {', '.join(existing)}.")


def _ipv4_address(interface: str) -> str | None:
    """Return the primary IPv4 address of an interface (netdevice(7))."""
    try:
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
            return socket.inet_ntoa(fcntl.ioctl(probe, SIOCGIFADDR, struct.pack("40s", interface.encode()))[20:24])
    except OSError:
        return None


def _is_local(address: str) -> bool:
    """Return whether this host has an IP address."""
    try:
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as probe:
            probe.bind((address, 0))
    except OSError:
        return False
    return True
