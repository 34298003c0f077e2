# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn when firewalld blocks ports that OVN needs."""

from __future__ import annotations

import json
import re
import socket
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass
from functools import cache, partial
from ipaddress import ip_address, ip_network
from pathlib import Path

from ..system.commands import PROBE_TIMEOUT, CommandError, CommandNotFound, command_output, run
from .ports import blocked_warning, firewalld_command, source_address

RUN_DIRECTORY = Path("/run/firewalld")
# The source of clients whose addresses are unknown. A port counts as open for it if any source may reach the port.
ANY_CLIENT = "CLIENT_ADDRESS"


@dataclass(frozen=True)
class Zone:
    """One zone in the output of firewall-cmd --list-all-zones."""

    name: str
    text: str

    def values(self, key: str) -> list[str]:
        """Return the values of a setting, such as interfaces or services."""
        return " ".join(re.findall(rf"^ +{key}:(.*)$", self.text, re.MULTILINE)).split()

    def blocked(self, source: str, ports: list[str], ask: Callable[[str], str]) -> list[str]:
        """Return the ports that the zone does not open for a source through its target, ports, protocols, rich rules or services."""
        if self.values("target") == ["ACCEPT"]:
            return []
        rules = [rule for rule in re.findall(r"^\s+rule .* accept\b", self.text, re.MULTILINE) if _may_match(rule, source)]
        if any(not re.search(r"\b(port|service|protocol|icmp-type) ", rule) for rule in rules):
            return []  # the rule accepts all traffic from the source
        accepted = "\n".join(rules)
        protocols = self.values("protocols") + re.findall(r'protocol value="(\w+)"', accepted)
        by_rules = ["/".join(found) for found in re.findall(r' port port="([\d-]+)" protocol="(\w+)"', accepted)]
        ports = _not_in([port for port in ports if port.rpartition("/")[2] not in protocols], self.values("ports") + by_rules)
        for service in self.values("services") + re.findall(r'service name="([^"]+)"', accepted):
            if ports:
                ports = _not_in(ports, ask(f"--info-service={service}").split())
        return ports


def query(*options: str) -> str:
    """Return the output of firewall-cmd, or an empty string if firewalld is stopped. Raise CommandError if it does not answer."""
    try:
        return run("firewall-cmd", *options, timeout=PROBE_TIMEOUT) if RUN_DIRECTORY.is_dir() else ""
    except CommandError as exc:
        if isinstance(exc, CommandNotFound) or "not running" in exc.output:
            return ""
        raise


def read_zones() -> list[Zone]:
    """Return the zones of a running firewalld, or raise CommandError."""
    return parse_zones(query("--list-all-zones"))


def parse_zones(output: str) -> list[Zone]:
    """Return the zones in the output of --list-all-zones."""
    return [Zone(text.split()[0], text) for text in re.split(r"\n(?=\S)", output) if text.strip()]


def deciding_zones(zones: list[Zone], local: Mapping[str, str]) -> dict[str, Zone]:
    """Return the zone that filters the packets of each source. `local` has the destination address of each source."""
    ask, interfaces = cache(query), _interfaces()
    return {
        source: (
            [zone for zone in zones if any(_contains(each, source) for each in zone.values("sources"))]
            or [zone for zone in zones if interfaces.get(address) in zone.values("interfaces")]
            or [zone for zone in zones if zone.name == ask("--get-default-zone").strip()]
        )[0]
        for source, address in local.items()
    }


def has_only_zones() -> bool:
    """Return whether firewalld has no direct rule or policy of the administrator, which could accept what the zones block."""
    policies = {line.split()[0] for line in query("--list-all-policies").splitlines() if "active)" in line}
    stock = {"allow-host-ipv6", "docker-forwarding"}
    return all(name in stock or name.startswith("libvirt-") for name in policies) and not query("--direct", "--get-all-rules").strip()


def closes_for_new_interfaces(zones: list[Zone], port: str) -> bool:
    """Return whether no source can reach a port through an interface without a zone."""
    default = query("--get-default-zone").strip()
    candidates = [zone for zone in zones if zone.name == default or zone.values("sources")]
    return all(zone.blocked(ANY_CLIENT, [port], query) for zone in candidates) and has_only_zones()


def unchecked_warning(traffic: str, error: CommandError) -> str:
    """Return the warning for a firewalld that does not answer, and whose rules may still be loaded."""
    return f"On {socket.gethostname()}, firewalld may block {traffic}, but could not be checked: {error.reason} See systemctl status firewalld."


def firewalld_warnings(ports: Mapping[str, Collection[str]], address: str = "") -> list[str]:
    """Return a warning for each zone that blocks some of the ports, which are listed by source address.

    The host's own addresses are ignored. `address` is the local address to which ANY_CLIENT connects.
    """
    if not RUN_DIRECTORY.is_dir():
        return []
    local = {source: own for source in ports if (own := source_address(source) or address) and own != source}
    try:
        blocked = _blocked_by_zone(zones, ports, local) if local and (zones := read_zones()) else {}
    except CommandError as exc:
        return [unchecked_warning("the traffic of other OVN hosts", exc)]
    return [blocked_warning("firewalld", closed, partial(firewalld_command, zone=zone)) for zone, closed in sorted(blocked.items())]


def _blocked_by_zone(zones: list[Zone], ports: Mapping[str, Collection[str]], local: Mapping[str, str]) -> dict[str, dict[str, list[str]]]:
    """Return the blocked ports by zone and source. `local` has the destination address of each source."""
    ask = cache(query)
    blocked: dict[str, dict[str, list[str]]] = {}
    for source, deciding in deciding_zones(zones, local).items():
        matches = [(zone, _contains(each, source)) for zone in zones for each in zone.values("sources")]
        closed = list(ports[source])
        for zone in (deciding, *(zone for zone, match in matches if match is None)):
            closed = zone.blocked(source, closed, ask)
        if closed:
            blocked.setdefault(deciding.name, {})[source] = closed
    return blocked


def _contains(prefix: str, source: str) -> bool | None:
    """Return whether a prefix contains a source, or None if that is unknown, as with an IP set."""
    try:
        return ip_address(source) in ip_network(prefix, strict=False)
    except ValueError:
        return None


def _may_match(rule: str, source: str) -> bool:
    found = re.search(r'source (NOT )?address="([^"]+)"', rule)
    return not found or _contains(found[2], source) in (None, not found[1])


def _interfaces() -> dict[str, str]:
    """Return the interface of each local address."""
    links = json.loads(command_output("ip", "-json", "address", "show") or "[]")
    return {each.get("local"): link["ifname"] for link in links for each in link.get("addr_info", ())}


def _not_in(ports: list[str], ranges: Iterable[str]) -> list[str]:
    """Return the ports that no range, such as 6641-6644/tcp, contains."""
    matches = filter(None, (re.fullmatch(r"(\d+)(?:-(\d+))?/(\w+)", each) for each in ranges))
    allowed = {f"{number}/{found[3]}" for found in matches for number in range(int(found[1]), int(found[2] or found[1]) + 1)}
    return [port for port in ports if port not in allowed]
