# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whom the words of an expectation mean: an instance, a network, an ACL, a port group, a port, an address, the outside. Pure."""

from __future__ import annotations

import difflib
import ipaddress
from dataclasses import dataclass

from ..network.base.addresses import Address
from .wiring import NORMAL, Port, Wiring

OUTSIDE = "outside"
# Addresses of nobody, which stand for all that is behind the uplinks (RFC 5737, RFC 3849).
ANYWHERE = {4: ipaddress.ip_address("198.51.100.1"), 6: ipaddress.ip_address("2001:db8::1")}


@dataclass(frozen=True)
class Spot:
    """One end of a connection. Without a port it is outside, or an address that a router answers for."""

    address: Address
    port: Port | None = None

    def __str__(self) -> str:
        if self.port:
            return f"{self.port} ({self.address})"
        return OUTSIDE if self.address in ANYWHERE.values() else str(self.address)


class Places:
    """Finds the ends that a word means."""

    def __init__(self, wiring: Wiring):
        self.ports = [port for _name, port in sorted(wiring.ports.items()) if port.kind == NORMAL]
        self.wiring = wiring
        self._named: dict[str, dict[str, list[Port]]] = {"instance": {}, "network": {}, "acl": {}, "port": {}}
        for port in self.ports:
            if port.instance:
                self._note("instance", port.instance, port)
            self._note("network", port.network, port)
            self._note("port", port.name, port)
            for acl in port.acls:
                self._note("acl", acl, port)
        self._named["group"] = {name: [wiring.ports[each] for each in ports if wiring.ports[each].kind == NORMAL] for name, ports in wiring.groups.items()}
        # Nobody need be in these.
        for kind, names in (("network", wiring.switches.values()), ("acl", wiring.acls.values())):
            for name in names:
                self._named[kind].setdefault(name, [])

    def _note(self, kind: str, name: str, port: Port) -> None:
        self._named[kind].setdefault(name, []).append(port)

    def find(self, text: str) -> list[Spot]:
        """The ends that a word means. Raises ValueError where that is nobody, or not clear."""
        word = text.strip()
        if word == OUTSIDE:
            return [Spot(address) for address in ANYWHERE.values()]
        try:
            address = ipaddress.ip_address(word)
        except ValueError:
            return self._addressed(word)
        ports = self.wiring.holders.get(address, [])
        if len(ports) > 1:
            raise ValueError(f"{word} is the address of {' and '.join(map(str, ports))}. Name the one that is meant.")
        return [Spot(address, *ports)]

    def _addressed(self, word: str) -> list[Spot]:
        ports = self._ports(word)
        found = [Spot(address, port) for port in ports for address in port.addresses]
        if ports and not found:
            raise ValueError(f"{word!r} has no address, so nobody can be asked to reach it, or be reached by it.")
        return found

    def may_speak(self, source: Spot, target: Spot) -> bool:
        """Whether there is a connection to speak of: between two who have addresses of one family."""
        return source.address.version == target.address.version and source != target and not (source.port and source.port == target.port)

    def has_uplink(self, source: Spot, target: Spot) -> bool:
        """Whether one who speaks with the outside has an uplink of that family."""
        inside = [one.port for one, other in ((source, target), (target, source)) if one.port and other.address in ANYWHERE.values()]
        return all(source.address.version in self.wiring.uplink_families(port) for port in inside)

    def _ports(self, word: str) -> list[Port]:
        kind, _blank, name = word.partition(" ")
        if name and kind in self._named:
            meant = {kind: self._named[kind][name]} if name in self._named[kind] else {}
        else:
            meant = {kind: named[word] for kind, named in self._named.items() if word in named}
        if not meant:
            raise ValueError(f"{word!r} is no instance, network, ACL, port group, port or address here, and not {OUTSIDE!r}.{self._nearest(word)}")
        if len({tuple(ports) for ports in meant.values()}) > 1:
            choice = " or ".join(repr(f"{kind} {word}") for kind in meant)
            raise ValueError(f"{word!r} has several meanings. Write {choice}.")
        return next(iter(meant.values()))

    def _nearest(self, word: str) -> str:
        names = sorted({name for named in self._named.values() for name in named})
        near = difflib.get_close_matches(word, names, 1)
        return f" Did you mean {near[0]!r}?" if near else ""
