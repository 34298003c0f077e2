# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the database listeners that a run would close, and the chassis that would lose their connection."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass

from .listeners import OWNER

# ovn-ctl may write an address of either family with or without brackets.
LISTENER = re.compile(r"(?P<how>ptcp|pssl):(?P<port>\d*)(:\[?(?P<address>[^\]%]+)(%[^\]]*)?\]?)?")
ANY = "0.0.0.0"


@dataclass(frozen=True)
class Listener:
    """A TCP or TLS socket on which a database server listens."""

    how: str
    port: str
    address: ipaddress.IPv4Address | ipaddress.IPv6Address

    def serves(self, other: Listener) -> bool:
        """Return whether the clients of `other` can also connect to this listener."""
        everywhere = self.address.is_unspecified and self.address.version >= other.address.version
        return (self.how, self.port) == (other.how, other.port) and (everywhere or self.address == other.address)

    def places(self, addresses: Collection[str]) -> list[Listener]:
        """Return one listener for each of the host's addresses that this listener covers, or itself if the addresses are unknown."""
        if not addresses or self.address.is_loopback:
            return [self]
        theirs = map(ipaddress.ip_address, addresses)
        if self.address.is_unspecified:
            return [
                Listener(self.how, self.port, each) for each in theirs if each.version <= self.address.version and not each.is_link_local
            ]
        return [self] if self.address in theirs else []


def _listener(target: str) -> Listener | None:
    """Parse a ptcp: or pssl: target. Return None for other targets and for invalid addresses."""
    found = LISTENER.fullmatch(target)
    try:
        return Listener(found["how"], found["port"], ipaddress.ip_address(found["address"] or ANY)) if found else None
    except ValueError:
        return None


def listeners_lost(now: Iterable[str], then: Iterable[str], addresses: Collection[str] = ()) -> list[str]:
    """Return the targets in `now` that the targets in `then` do not cover, on a host with the given addresses."""
    kept = [each for each in map(_listener, then) if each]
    found = ((target, _listener(target)) for target in now)
    return [
        target for target, each in found if each and not all(any(other.serves(place) for other in kept) for place in each.places(addresses))
    ]


def southbound_lost(database: Mapping, wanted: list[str], addresses: Collection[str] = ()) -> list[str]:
    """Return the listeners that a database from cluster_info loses when the role configures the `wanted` targets.

    Unmanaged Connection rows are kept. Narrowing the role's own wildcard listener loses nothing, because chassis use the host's address.
    """
    others = [each["target"] for each in database["connections"] if each["owner"] != OWNER]
    own = [each["target"] for each in database["connections"] if each["owner"] == OWNER and each["role"]]
    narrowed = [target for target in own if wanted and not listeners_lost(wanted, [target])]
    return listeners_lost([*database["remotes"], *own], [*wanted, *others, *narrowed], addresses)


def chassis_left(chassis: Iterable[Mapping], identities: Iterable[Mapping], told: Collection[str]) -> list[str]:
    """Return the registered chassis that this run will not reconfigure, each with the reason. `told` are the hosts in the run."""
    hosts = {each["system_id"]: each for each in identities}
    # Remote chassis belong to other availability zones and use another database.
    found = ((each["name"], _reason(each, hosts.get(each["name"]), told)) for each in chassis if each["registered"] and not each["remote"])
    return [f"{name} ({reason})" for name, reason in found if reason]


def _reason(chassis: Mapping, identity: Mapping | None, told: Collection[str]) -> str:
    if not identity:
        return "not in this inventory"
    if chassis["evacuated"]:
        return "evacuated"
    if identity["host"] not in told:
        return "excluded from this run"
    return "" if identity["running"] else "unreachable"
