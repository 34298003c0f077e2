# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn when ufw blocks connections from other OVN hosts."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping

from ..system.commands import command_output
from .ports import blocked_warning, ufw_command
from .rules import Packet, Table, read_iptables


def ufw_warnings(ports: Mapping[str, Collection[str]]) -> list[str]:
    """Return a warning if ufw blocks some of the ports, which are listed by source address."""
    tables = {version: read_iptables(version) for version in set(map(_version, ports))}
    blocked = {source: closed for source, needed in ports.items() if (closed := _blocked(tables[_version(source)], source, needed))}
    if not blocked:
        return []
    return [blocked_warning("ufw", blocked, lambda some: " && ".join(ufw_command(*each) for each in some.items()))]


def _version(address: str) -> int:
    return 6 if ":" in address else 4


def _blocked(table: Table, source: str, ports: Collection[str]) -> list[str]:
    if not table.is_ufw:
        return []
    return [port for port, packet in incoming_packets(source, ports).items() if table.drops("INPUT", packet)]


def incoming_packets(source: str, ports: Collection[str]) -> dict[str, Packet]:
    """Return the first packet that a source sends to each port of this host."""
    route = (json.loads(command_output("ip", "-json", "route", "get", source) or "[]") or [{}])[0]
    packet = {"state": "new", "saddr": source, "iifname": route.get("dev", ""), "daddr": route.get("prefsrc", "")}
    return {port: {**packet, "dport": port.rpartition("/")[0], "l4proto": port.rpartition("/")[2]} for port in ports}
