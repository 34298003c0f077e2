# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The ports of tunnels, and the firewall commands that open ports. A port is written as 6081/udp, or as a protocol name such as esp."""

from __future__ import annotations

import socket
from collections.abc import Callable, Collection, Mapping
from contextlib import suppress
from ipaddress import ip_address

from ..errors import first_few

MAX_SOURCES = 5
TUNNEL_PORTS = {"geneve": "6081/udp", "vxlan": "4789/udp", "stt": "7471/tcp"}
IKE_PORTS = ("500/udp", "4500/udp")


def source_address(peer: str) -> str | None:
    """Return the source address of the route to an IP address, or None without a route. No packet is sent."""
    with (
        suppress(OSError, ValueError),
        socket.socket(socket.AF_INET6 if ip_address(peer).version == 6 else socket.AF_INET, socket.SOCK_DGRAM) as sender,
    ):
        sender.connect((peer, 500))
        return str(sender.getsockname()[0])
    return None


def ufw_command(source: str, ports: Collection[str]) -> str:
    """Return the shell command that opens ports for one source address."""
    numbers: dict[str, list[str]] = {}
    for number, _slash, protocol in (port.rpartition("/") for port in ports):
        numbers.setdefault(protocol, []).append(number)
    return " && ".join(
        f"ufw allow proto {protocol} from {source} to any" + (f" port {','.join(each)}" if any(each) else "")
        for protocol, each in numbers.items()
    )


def firewalld_command(ports: Mapping[str, Collection[str]], zone: str = "") -> str:
    """Return the shell command that opens ports, which are listed by source address."""
    options = [f"--zone={zone}"] if zone else []
    for source, own in ports.items():
        rule = f"rule family={'ipv6' if ':' in source else 'ipv4'} source address={source}"
        matches = (f"port port={port.replace('/', ' protocol=')}" if "/" in port else f"protocol value={port}" for port in own)
        options += [f"--add-rich-rule='{rule} {match} accept'" for match in matches]
    return firewalld_change(" ".join(options))


def firewalld_change(options: str) -> str:
    """Return the shell command that applies options permanently and at once. A reload would discard the runtime rules of others."""
    return f"firewall-cmd --permanent {options} && firewall-cmd {options}"


def opening_commands(source: str, ports: Collection[str]) -> str:
    """Return the commands for both ufw and firewalld, for a host whose firewall is unknown."""
    return f"`{ufw_command(source, ports)}` or `{firewalld_command({source: ports})}`"


def blocked_warning(firewall: str, blocked: Mapping[str, Collection[str]], command: Callable[[dict[str, Collection[str]]], str]) -> str:
    """Return the warning for blocked ports, which are listed by source address. `command` returns the command that opens such ports."""
    names = ", ".join(dict.fromkeys(port for closed in blocked.values() for port in closed))
    scope = f" of the first {MAX_SOURCES} hosts" if len(blocked) > MAX_SOURCES else ""
    return (
        f"On {socket.gethostname()}, {firewall} blocks {names} from {first_few(list(blocked))}. "
        f"To allow the OVN traffic{scope}, run: {command(dict(list(blocked.items())[:MAX_SOURCES]))}"
    )
