# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn when firewalld blocks ports that OVN needs. The collection never changes the firewalld configuration."""

from __future__ import annotations

import json
import re
import socket
from collections.abc import Collection, Iterable
from dataclasses import dataclass
from pathlib import Path

from ..system.commands import command_output

RUN_DIRECTORY = Path("/run/firewalld")


@dataclass(frozen=True)
class Zone:
    """One zone in the output of firewall-cmd --list-all-zones."""

    name: str
    text: str

    def values(self, key: str) -> list[str]:
        """Return the values of a setting, such as interfaces or services."""
        return " ".join(re.findall(rf"^ +{key}:(.*)$", self.text, re.MULTILINE)).split()

    def blocked(self, ports: list[str]) -> list[str]:
        """Return the ports that the zone does not open through its target, ports, rich rules or services."""
        if self.values("target") == ["ACCEPT"]:
            return []
        rules = re.findall(r"^\s+rule .* accept\b", self.text, re.MULTILINE)
        if any(not re.search(r"\b(port|service|protocol|icmp-type) ", rule) for rule in rules):
            return []  # the rule accepts all traffic from some source
        accepted = "\n".join(rules)
        by_rules = ["/".join(found) for found in re.findall(r' port port="([\d-]+)" protocol="(\w+)"', accepted)]
        ports = _not_in(ports, self.values("ports") + by_rules)
        for service in self.values("services") + re.findall(r'service name="([^"]+)"', accepted):
            if ports:
                ports = _not_in(ports, command_output("firewall-cmd", f"--info-service={service}").split())
        return ports


def firewalld_warnings(addresses: Collection[str], ports: list[str]) -> list[str]:
    """Return a warning for each zone that blocks some of `ports` (such as 6081/udp) on an interface that has one of `addresses`.

    A port counts as open if any source may reach it, because the addresses of the clients are not known here.
    """
    if not addresses or not RUN_DIRECTORY.is_dir():
        return []
    listing = command_output("firewall-cmd", "--list-all-zones")
    zones = {text.split()[0]: Zone(text.split()[0], text) for text in re.split(r"\n(?=\S)", listing) if text.strip()}
    if not zones:
        return []
    for zone in zones.values():
        if zone.values("sources"):
            ports = zone.blocked(ports)
    assigned = {interface: zone.name for zone in zones.values() for interface in zone.values("interfaces")}
    names = {assigned.get(each) or command_output("firewall-cmd", "--get-default-zone").strip() for each in _interfaces(addresses)}
    return [_warning(name, blocked) for name in sorted(names & zones.keys()) if (blocked := zones[name].blocked(ports))]


def _warning(zone: str, ports: list[str]) -> str:
    options = " ".join(f"--add-port={port}" for port in ports)
    return (
        f"firewalld on {socket.gethostname()} does not allow {', '.join(ports)} in zone {zone}, so other OVN hosts cannot connect. "
        f"Allow this traffic from the OVN hosts, for example: firewall-cmd --permanent --zone={zone} {options} && firewall-cmd --reload"
    )


def _interfaces(addresses: Collection[str]) -> set[str]:
    """Return the names of the local interfaces that have one of the addresses."""
    links = json.loads(command_output("ip", "-json", "address", "show") or "[]")
    return {link["ifname"] for link in links if any(each.get("local") in addresses for each in link.get("addr_info", ()))}


def _not_in(ports: list[str], ranges: Iterable[str]) -> list[str]:
    """Return the ports that no range, such as 6641-6644/tcp, contains."""
    matches = filter(None, (re.fullmatch(r"(\d+)(?:-(\d+))?/(\w+)", each) for each in ranges))
    allowed = {f"{number}/{found[3]}" for found in matches for number in range(int(found[1]), int(found[2] or found[1]) + 1)}
    return [port for port in ports if port not in allowed]
