# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Make a container's routing independent of its other networks.

A runtime chooses the default route by the names of the networks, and Docker fails if it finds a default route that it did not add. If the
runtime chose the right NIC, that NIC has no rules, so the container can replace or delete the route. Every other NIC has its own routing
table, which rules select. The rules of a disconnected NIC select an empty table and have no effect.
"""

from __future__ import annotations

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ...host.containers.interfaces import RUNTIME_KINDS, ip, read_interfaces
from ...host.containers.records import ContainerNic, read_nics
from ...system.commands import CommandError

# Rule priorities. The kernel looks up the main table at 32766.
SPECIFIC, REPLIES, OWN_DEFAULT, PREFERRED, LAST_RESORT = 30000, 30001, 30050, 30100, 40000
SPECIFIC_RULE = f"rule add priority {SPECIFIC} table main suppress_prefixlength 0"
# The interface group whose default routes are overridden. A tunnel that the container creates is not in it.
RUNTIME_GROUP = 30050
# A rule to add may exist, and a rule to delete may not.
EXPECTED_ERRORS = ("File exists", "No such file", "Command failed")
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
    return list(dict.fromkeys([*routers[: room - 1], *(server for nic in ordered for server in nic.nameservers)]))


def skip_unless_connected(server: str, netns: str) -> None:
    """Make queries to a router fail at once while the container is not in its network."""
    _apply(netns, 6 if ":" in server else 4, [SPECIFIC_RULE, f"rule add priority {REPLIES} to {server} unreachable"])


def runtime_interfaces(interfaces: Mapping[str, Any]) -> set[str]:
    """Return the names of the interfaces that a runtime can have added, unlike the tunnel of a VPN."""
    return {each["ifname"] for each in interfaces.values() if each.get("linkinfo", {}).get("info_kind") in RUNTIME_KINDS}


def default_interface(netns: str, version: int) -> str:
    """Return the interface of the main table's best default route, "none" if that has no single interface, or "" without such a route."""
    return next((each.get("dev", "none") for each in json.loads(ip(netns, "-json", f"-{version}", "route", "show", "default") or "[]")), "")


def attached_nics(runtime: str, interfaces: Mapping[str, Any]) -> list[ContainerNic]:
    """Return the NICs among a container's interfaces."""
    return [each for each in read_nics(runtime) if each.hwaddr in interfaces]


@dataclass(frozen=True)
class Routing:
    """The rules of one NIC. `has_gateway` is whether the main table can get its default route, and `networks` are those of the container."""

    nic: ContainerNic
    netns: str
    has_gateway: bool = True
    networks: Mapping[str, Any] = field(default_factory=dict)

    def update(self) -> bool:
        """Adapt the rules to the container's current networks. Return False if they depend on a missing default route. Raise CommandError."""
        nic, settled = self.nic, False
        versions = [each for each in (4, 6) if nic.address(each) and nic.gateway(each)]
        # The routes are read first, so that their interfaces are known.
        defaults = {each: default_interface(self.netns, each) for each in versions}
        interfaces = read_interfaces(self.netns)
        if nic.hwaddr not in interfaces or not versions:
            return True
        name, added = interfaces[nic.hwaddr]["ifname"], runtime_interfaces(interfaces)
        nics = [nic, *(attached_nics(nic.runtime, interfaces) if len(added) > 1 else ())]
        for version, current in defaults.items():
            settled = settled or bool(current)
            first = default_nic((each for each in nics if not is_outranked(each, self.networks)), version) == nic
            direct = first and (current == name or self.has_gateway and current not in added)
            exemption = (
                [
                    *(f"link set dev {each} group {RUNTIME_GROUP}" for each in sorted(added)),
                    f"rule add priority {OWN_DEFAULT} table main suppress_ifgroup {RUNTIME_GROUP}",
                ]
                if settled and first and not direct
                else []
            )
            _apply(self.netns, version, [*exemption, *self._commands(name, version, first, direct)])
        return settled or nic.isolated

    def _commands(self, name: str, version: int, first: bool, direct: bool) -> Iterator[str]:
        """The `first` NIC carries new connections. It is `direct` if the main table suffices for that."""
        nic = self.nic
        table = 1000 + int(nic.hwaddr.replace(":", "")[-7:], 16)
        if not direct:
            yield f"route replace default via {nic.gateway(version)} dev {name} table {table}"
            yield SPECIFIC_RULE
        yield f"rule {'delete' if direct else 'add'} priority {REPLIES} from {nic.address(version).partition('/')[0]} table {table}"
        if nic.isolated:  # its router still leads to peer networks
            yield f"rule add priority {LAST_RESORT + nic.order} table {table}"
        elif is_outranked(nic, self.networks):
            yield from (
                f"rule add priority {PREFERRED + nic.order} to {each} table {table}"
                for each in nic.nameservers
                if (":" in each) == (version == 6)
            )
        else:
            yield f"rule {'add' if first and not direct else 'delete'} priority {PREFERRED + nic.order} from {UNBOUND[version]} table {table}"


def _apply(netns: str, version: int, commands: Iterable[str]) -> None:
    try:
        ip(netns, f"-{version}", "-force", "-batch", "-", stdin="".join(f"{line}\n" for line in commands))
    except CommandError as exc:
        if not exc.output or not all(any(text in line for text in EXPECTED_ERRORS) for line in exc.output.splitlines()):
            raise


def outgoing_interface(netns: str, version: int, source: str = "") -> str:
    """Return the interface through which a namespace reaches other networks, or an empty string if it has no such route."""
    try:
        return json.loads(ip(netns, "-json", "route", "get", ELSEWHERE[version], *(["from", source] if source else [])))[0]["dev"]
    except CommandError as exc:
        if "RTNETLINK" in exc.output:
            return ""
        raise
