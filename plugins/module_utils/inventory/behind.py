# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whom a run would leave behind: where a database listens no longer, and which chassis are not told. Pure."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass

from ..cluster.listeners import OWNER

# ovn-ctl puts brackets around an address or none, whatever it is.
LISTENER = re.compile(r"(?P<how>ptcp|pssl):(?P<port>\d*)(:\[?(?P<address>[^\]%]+)(%[^\]]*)?\]?)?")
ANY = "0.0.0.0"


@dataclass(frozen=True)
class Listener:
    """A port that a server has open for others."""

    how: str
    port: str
    address: ipaddress.IPv4Address | ipaddress.IPv6Address

    def serves(self, other: Listener) -> bool:
        """Whether who connects to the other one can connect to this one as well."""
        everywhere = self.address.is_unspecified and self.address.version >= other.address.version
        return (self.how, self.port) == (other.how, other.port) and (everywhere or self.address == other.address)

    def places(self, addresses: Collection[str]) -> list[Listener]:
        """Where somebody can connect, on a host with these addresses: what nobody can listen on there is none. All are where they are not
        known."""
        if not addresses or self.address.is_loopback:
            return [self]
        theirs = map(ipaddress.ip_address, addresses)
        if self.address.is_unspecified:
            return [Listener(self.how, self.port, each) for each in theirs if each.version <= self.address.version and not each.is_link_local]
        return [self] if self.address in theirs else []


def _listener(target: str) -> Listener | None:
    """None for what is no port, and for an address that no server can listen on."""
    found = LISTENER.fullmatch(target)
    try:
        return Listener(found["how"], found["port"], ipaddress.ip_address(found["address"] or ANY)) if found else None
    except ValueError:
        return None


def listeners_lost(now: Iterable[str], then: Iterable[str], addresses: Collection[str] = ()) -> list[str]:
    """Where a server of a host with these addresses listens now, and will not then."""
    kept = [each for each in map(_listener, then) if each]
    found = ((target, _listener(target)) for target in now)
    return [target for target, each in found if each and not all(any(other.serves(place) for other in kept) for place in each.places(addresses))]


def southbound_lost(database: Mapping, wanted: list[str], addresses: Collection[str] = ()) -> list[str]:
    """The same of a database that cluster_info tells of, when the role has it listen at C(wanted). Rows of others stay. Where the role's own
    row is for all addresses, chassis were told of the host's one."""
    others = [each["target"] for each in database["connections"] if each["owner"] != OWNER]
    own = [each["target"] for each in database["connections"] if each["owner"] == OWNER and each["role"]]
    narrowed = [target for target in own if wanted and not listeners_lost(wanted, [target])]
    return listeners_lost([*database["remotes"], *own], [*wanted, *others, *narrowed], addresses)


def chassis_left(chassis: Iterable[Mapping], identities: Iterable[Mapping], told: Collection[str]) -> list[str]:
    """The registered chassis that do not hear of a change, and why. C(told) are the hosts that would, if they answer."""
    hosts = {each["system_id"]: each for each in identities}
    # Those of other zones have a database of their own.
    found = ((each["name"], _reason(each, hosts.get(each["name"]), told)) for each in chassis if each["registered"] and not each["remote"])
    return [f"{name} ({reason})" for name, reason in found if reason]


def _reason(chassis: Mapping, identity: Mapping | None, told: Collection[str]) -> str:
    if not identity:
        return "not in this inventory"
    if chassis["evacuated"]:
        return "evacuated"
    if identity["host"] not in told:
        return "left out of this run"
    return "" if identity["running"] else "does not answer"
