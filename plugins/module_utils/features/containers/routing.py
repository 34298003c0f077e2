# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Make a container's routing independent of its other networks.

A runtime chooses the default route by the names of the networks, and Docker fails if it finds a default route that it did not add. Each
NIC therefore has its own routing table, which rules select. The rules of a disconnected NIC select an empty table and have no effect.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import Any

from ...system.commands import CommandError
from .interfaces import ip
from .records import ContainerNic

# Rule priorities. The kernel looks up the main table at 32766.
SPECIFIC, REPLIES, PREFERRED, LAST_RESORT = 30000, 30001, 30100, 40000
# Sockets that have the address of another network keep using it. IPv6 rules cannot select the sockets without an address.
UNBOUND = {4: "0.0.0.0/32", 6: "all"}
# Documentation addresses, which only a default route matches. Nothing is sent to them.
ELSEWHERE = {4: "203.0.113.254", 6: "2001:db8:ffff::1"}
MAX_RESOLVERS = 3


def default_nic(nics: Iterable[ContainerNic], version: int) -> ContainerNic | None:
    """Return the one of a container's NICs that has the default route."""
    return min((nic for nic in nics if nic.gateway(version) and not nic.isolated), key=lambda nic: nic.order, default=None)


def is_outranked(nic: ContainerNic, networks: Mapping[str, Any]) -> bool:
    """Return whether the user gave another of a container's networks a higher gw_priority. The driver cannot know that in a pool."""
    priorities = {name: each.get("GwPriority") or 0 for name, each in networks.items()}
    return not nic.pool and priorities.get(nic.network, 0) < max(priorities.values(), default=0)


def resolvers(nics: Sequence[ContainerNic], room: int = MAX_RESOLVERS) -> list[str]:
    """Return the DNS servers of a container's NICs, of which the resolver uses `room`.

    The router of an isolated network comes first. Only it knows that network's names, and it rejects other queries at once.
    """
    ordered = sorted(nics, key=lambda nic: (nic.isolated, nic.order))
    routers = [nic.nameservers[0] for nic in ordered if nic.isolated and nic.nameservers and nic.nameservers[0] in map(nic.gateway, (4, 6))]
    return list(dict.fromkeys([*routers[:room - 1], *(server for nic in ordered for server in nic.nameservers)]))


def skip_unless_connected(server: str, netns: str) -> None:
    """Make queries to a router fail at once while the container is not in its network."""
    _apply(netns, 6 if ":" in server else 4, [f"rule add priority {REPLIES} to {server} unreachable"])


def add_routing_rules(nic: ContainerNic, name: str, netns: str, preferred: bool = True) -> None:
    """Send replies and DNS queries through the interface, and with `preferred` also new connections. Raise CommandError."""
    for version in (4, 6):
        if nic.address(version) and nic.gateway(version):
            _apply(netns, version, _commands(nic, name, version, preferred))


def _apply(netns: str, version: int, commands: Iterable[str]) -> None:
    try:
        ip(netns, f"-{version}", "-force", "-batch", "-", stdin="".join(f"{line}\n" for line in commands))
    except CommandError as exc:
        # Another NIC, or an earlier connection of this one, may have added a rule.
        if not exc.output or any("File exists" not in line and "Command failed" not in line for line in exc.output.splitlines()):
            raise


def _commands(nic: ContainerNic, name: str, version: int, preferred: bool) -> Iterator[str]:
    table = 1000 + int(nic.hwaddr.replace(":", "")[-7:], 16)
    yield f"route replace default via {nic.gateway(version)} dev {name} table {table}"
    yield f"rule add priority {SPECIFIC} table main suppress_prefixlength 0"
    yield f"rule add priority {REPLIES} from {nic.address(version).partition('/')[0]} table {table}"
    if nic.isolated:  # its router still leads to peer networks
        yield f"rule add priority {LAST_RESORT + nic.order} table {table}"
    elif preferred:
        yield f"rule add priority {PREFERRED + nic.order} from {UNBOUND[version]} table {table}"
    else:
        yield from (f"rule add priority {PREFERRED + nic.order} to {each} table {table}" for each in nic.nameservers if (":" in each) == (version == 6))


def outgoing_interface(netns: str, version: int, source: str = "") -> str:
    """Return the interface through which a namespace reaches other networks, or an empty string if it has no such route."""
    try:
        return json.loads(ip(netns, "-json", "route", "get", ELSEWHERE[version], *(["from", source] if source else [])))[0]["dev"]
    except CommandError as exc:
        if "RTNETLINK" in exc.output:
            return ""
        raise
