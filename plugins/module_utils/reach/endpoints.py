# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Resolve the names in an expectation: instances, networks, ACLs, port groups, ports, DNS names, addresses and "outside". No I/O."""

from __future__ import annotations

import difflib
import ipaddress
import json
from dataclasses import dataclass
from functools import cached_property

from ..network.base.addresses import Address
from ..network.base.dns_names import SUFFIX, extra_labels, qualified_name
from .topology import NORMAL, Port, Topology

OUTSIDE = "outside"
# Documentation addresses (RFC 5737, RFC 3849) that represent any destination beyond the uplinks.
ANYWHERE = {4: ipaddress.ip_address("198.51.100.1"), 6: ipaddress.ip_address("2001:db8::1")}


@dataclass(frozen=True)
class Spot:
    """A connection endpoint. Without a port, it is an outside, router, virtual or routed address."""

    address: Address
    port: Port | None = None

    def __str__(self) -> str:
        if self.port:
            return f"{self.port} ({self.address})"
        return OUTSIDE if self.address in ANYWHERE.values() else str(self.address)


class EndpointResolver:
    """Resolves names to endpoints."""

    def __init__(self, topology: Topology):
        self.ports = [port for _name, port in sorted(topology.ports.items()) if port.kind == NORMAL]
        self.topology = topology
        self._named: dict[str, dict[str, list[Port]]] = {"instance": {}, "network": {}, "acl": {}, "port": {}}
        for port in self.ports:
            if port.instance:
                self._note("instance", port.instance, port)
            self._note("network", port.network, port)
            self._note("port", port.name, port)
            for acl in port.acls:
                self._note("acl", acl, port)
        self._named["group"] = {
            name: [topology.ports[each] for each in ports if topology.ports[each].kind == NORMAL] for name, ports in topology.groups.items()
        }
        # Networks and ACLs are valid names even if they have no NICs.
        for kind, names in (("network", topology.switches.values()), ("acl", topology.acls.values())):
            for name in names:
                self._named[kind].setdefault(name, [])

    def _note(self, kind: str, name: str, port: Port) -> None:
        self._named[kind].setdefault(name, []).append(port)

    def find(self, text: str, *, is_source: bool = False) -> list[Spot]:
        """Return the endpoints for a name or address. Raises ValueError if it is unknown or ambiguous.

        A source in a routed prefix sends from the NIC that has the route. A target in one is left to the routers.
        """
        word = text.strip()
        if word == OUTSIDE:
            return [Spot(address) for address in ANYWHERE.values()]
        try:
            address = ipaddress.ip_address(word)
        except ValueError:
            return self._addressed(word)
        ports = self.topology.holders.get(address, [])
        if not ports and (owners := self._unlisted.get(address) or (self.topology.routed_ports(address) if is_source else [])):
            return [Spot(address, port) for port in owners]
        if len(ports) > 1:
            raise ValueError(
                f"{word} is the address of {' and '.join(map(str, ports))}, so it is ambiguous. Use the instance or port name instead."
            )
        return [Spot(address, *ports)]

    @cached_property
    def _unlisted(self) -> dict[Address, list[Port]]:
        found: dict[Address, list[Port]] = {}
        for port in self.ports:
            for address in self.topology.unlisted(port):
                found.setdefault(address, []).append(port)
        return found

    @cached_property
    def _dns_names(self) -> dict[str, list[Port]]:
        """The NICs by their qualified DNS names."""
        found: dict[str, list[Port]] = {}
        for port in self.ports:
            if port.instance:
                options = json.loads(port.intent)
                for label in [*([] if options.get("nested") else [port.instance]), *extra_labels(options)]:
                    found.setdefault(qualified_name(label, port.network), []).append(port)
        return found

    def _dns_name(self, word: str) -> str | None:
        """Return the canonical form of a word that may be a qualified DNS name. The name of a resource takes precedence."""
        name = word.lower().removesuffix(".")
        return name if name.endswith(f".{SUFFIX}") and not any(word in named for named in self._named.values()) else None

    def _addressed(self, word: str) -> list[Spot]:
        if (name := self._dns_name(word)) and name in self.topology.listen_names:
            return [Spot(address) for address in sorted(self.topology.listen_names[name], key=lambda each: (each.version, each))]
        ports = self._ports(word)
        found = [Spot(address, port) for port in ports for address in port.addresses]
        if ports and not found:
            raise ValueError(f"{word!r} has no IP address, so its reachability cannot be checked.")
        return found

    def unaddressed(self, text: str) -> list[Port]:
        """Return the enabled NICs that find() omits for a name, because OVN knows none of their addresses."""
        try:
            ports = self._ports(text.strip()) if self._unaddressed else []
        except ValueError:
            return []
        return [port for port in ports if port.name in self._unaddressed]

    @cached_property
    def _unaddressed(self) -> set[str]:
        nics = [port for port in self.ports if port.instance and not port.addresses]
        return {port.name for port in nics if json.loads(port.intent).get("enabled", True)}

    def may_speak(self, source: Spot, target: Spot) -> bool:
        """Return whether two endpoints are distinct and in the same address family."""
        return source.address.version == target.address.version and source != target and not (source.port and source.port == target.port)

    def has_uplink(self, source: Spot, target: Spot) -> bool:
        """Return false if one endpoint is the outside and the other has no uplink in that address family."""
        inside = [one.port for one, other in ((source, target), (target, source)) if one.port and other.address in ANYWHERE.values()]
        return all(source.address.version in self.topology.uplink_families(port) for port in inside)

    def _ports(self, word: str) -> list[Port]:
        if (dns_name := self._dns_name(word)) and dns_name in self._dns_names:
            return self._dns_names[dns_name]
        kind, _space, name = word.partition(" ")
        if name and kind in self._named:
            meant = {kind: self._named[kind][name]} if name in self._named[kind] else {}
        else:
            meant = {kind: named[word] for kind, named in self._named.items() if word in named}
        if not meant:
            raise ValueError(
                f"{word!r} is not a known instance, network, ACL, port group or port, an IP address or {OUTSIDE!r}.{self._nearest(word)}"
            )
        if len({tuple(ports) for ports in meant.values()}) > 1:
            choice = " or ".join(repr(f"{kind} {word}") for kind in meant)
            raise ValueError(f"{word!r} is ambiguous. Add the resource type before the name: {choice}.")
        return next(iter(meant.values()))

    def _nearest(self, word: str) -> str:
        names = sorted({name for named in self._named.values() for name in named})
        if self._dns_name(word):
            names = sorted({*self._dns_names, *self.topology.listen_names})
            near = difflib.get_close_matches(word.lower(), names, 1)
            return f" DNS names have the form NAME.NETWORK.{SUFFIX}{f', such as {near[0]!r}' if near else ''}."
        near = difflib.get_close_matches(word, names, 1)
        return f" Did you mean {near[0]!r}?" if near else ""
