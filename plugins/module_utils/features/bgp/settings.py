# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Parse and validate the settings of a BGP speaker. No error message contains a password."""

from __future__ import annotations

import hashlib
import ipaddress
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any

from ...errors import Fault, InvalidInput, first_few

# The next hop of each prefix, by uplink name.
Routes = Mapping[str, Mapping[str, str]]

ASNS = range(1, 4294967295)
HOLD_TIMES = range(9, 65536)
# Linux limits a TCP MD5 key to 80 bytes, and FRR's configuration syntax cannot quote whitespace.
PASSWORD = re.compile(r"[!-~]{1,80}")


@dataclass(frozen=True)
class Peer:
    """A router that receives the prefixes of one or more uplinks."""

    address: str
    asn: int
    holdtime: int | None
    password: str | None = field(repr=False)
    uplinks: list[str] = field(compare=False)


@dataclass(frozen=True)
class Bridge:
    """An uplink that peers reach through a next hop, usually the host itself. `prefixes` belong to the bridge instead of a network."""

    uplink: str
    next_hops: list[str]
    prefixes: list[str]
    managed: bool = False

    def routes(self, of_networks: Mapping[str, str]) -> dict[str, str]:
        """Return the next hop of each prefix of the bridge and of its networks."""
        through_host = {
            prefix: hop for prefix in (*self.prefixes, *of_networks) for hop in self.next_hops if (":" in hop) == (":" in prefix)
        }
        return {**of_networks, **through_host}

    def warnings(self, of_networks: Mapping[str, str]) -> Iterator[str]:
        """Yield a warning for each IP version that has prefixes, but no next hop that the peers can reach."""
        for version in sorted({4, 6} - {ipaddress.ip_address(hop).version for hop in self.next_hops}):
            if lost := [each for each in (*self.prefixes, *(of_networks if self.managed else ())) if (":" in each) == (version == 6)]:
                yield (
                    f"BGP peers get no usable route to {first_few(lost)}, because uplink {self.uplink} has no IPv{version} next hop. "
                    f"Set the uplink's bgp_ipv{version}_nexthop to an address of its host that the peers can reach."
                )


@dataclass(frozen=True)
class Speaker:
    """The BGP settings of a host. The field names are the options of the bgp_speaker module."""

    asn: int
    router_id: str
    source_addresses: list[str]
    peers: list[Peer]
    bridges: list[Bridge]

    def with_passwords(self, passwords: Mapping[str, str | None]) -> Speaker:
        """Return a copy whose peers have only the given passwords, by address."""
        return replace(self, peers=[replace(peer, password=passwords.get(peer.address)) for peer in self.peers])

    def password_digest(self) -> str:
        """Return a value that changes with any password. It allows guessing a weak password, so it must not be logged."""
        return hashlib.sha256("\n".join(f"{peer.address} {peer.password or ''}" for peer in self.peers).encode()).hexdigest()


class Parser:
    """Converts values to canonical form, and collects validation errors in `faults`."""

    def __init__(self) -> None:
        self.faults: list[Fault] = []

    def speaker(self, given: Mapping[str, Any], peers: Iterable[tuple[str, Mapping[str, Any]]], prefix: str = "") -> Speaker:
        """Return the settings, or raise InvalidInput. Each peer comes with its option path; `prefix` precedes the other paths."""
        asn = self._number(f"{prefix}asn", given.get("asn"), ASNS)
        router_id = self.address(f"{prefix}router_id", given.get("router_id"), 4)
        sources = self._one_per_version(f"{prefix}source_addresses", given.get("source_addresses") or ())
        bridges = [self._bridge(f"bridges[{index}]", each) for index, each in enumerate(given.get("bridges") or ())]
        merged: dict[str, Peer] = {}
        for path, options in peers:
            peer = self._peer(path, options)
            earlier = merged.get(peer.address, peer)
            if peer.address and earlier != peer:
                self.faults.append(
                    Fault(
                        path,
                        (f"the peer {peer.address} is listed twice with different settings. Use the same ASN, password and hold time."),
                    )
                )
            merged[peer.address] = replace(peer, uplinks=sorted({*earlier.uplinks, *peer.uplinks}))
        self._raise()
        return Speaker(asn, router_id, sources, [merged[address] for address in sorted(merged)], bridges)

    def routes(self, given: Mapping[str, Any]) -> Routes:
        """Return routes in canonical form, or raise InvalidInput."""
        routes: dict[str, dict[str, str]] = {uplink: {} for uplink in given}
        for uplink, next_hops in given.items():
            if not isinstance(next_hops, Mapping):
                self.faults.append(Fault(f"routes.{uplink}", f"must be a dictionary that maps prefixes to next hops, got {next_hops!r}."))
                continue
            for text, next_hop in next_hops.items():
                if prefix := self._prefix(f"routes.{uplink}", text):
                    routes[uplink][prefix] = self.address(f"routes.{uplink}.{text}", next_hop, 6 if ":" in prefix else 4)
        self._raise()
        return routes

    def _peer(self, path: str, options: Mapping[str, Any]) -> Peer:
        holdtime, password = (None if options.get(name) == "" else options.get(name) for name in ("holdtime", "password"))
        if isinstance(password, str) and password.endswith(("\n", "\r")):
            self.faults.append(
                Fault(
                    f"{path}.password",
                    ("ends with a newline. Remove it: use printf instead of echo with ansible-vault, or apply the trim filter."),
                )
            )
        elif password is not None and not (isinstance(password, str) and PASSWORD.fullmatch(password)):
            self.faults.append(
                Fault(
                    f"{path}.password",
                    ("must be a string of at most 80 printable ASCII characters without spaces. Put a numeric password in quotes."),
                )
            )
        return Peer(
            address=self.address(f"{path}.address", options.get("address")),
            asn=self._number(f"{path}.asn", options.get("asn"), ASNS),
            holdtime=None if holdtime is None else self._number(f"{path}.holdtime", holdtime, HOLD_TIMES),
            password=password,
            uplinks=options["uplinks"],
        )

    def _bridge(self, path: str, options: Mapping[str, Any]) -> Bridge:
        prefixes = [self._prefix(f"{path}.prefixes", each) for each in options.get("prefixes") or ()]
        return Bridge(
            options["uplink"], self._one_per_version(f"{path}.next_hops", options["next_hops"]), prefixes, bool(options.get("managed"))
        )

    def _one_per_version(self, path: str, values: Iterable[object]) -> list[str]:
        addresses = sorted(self.address(path, each) for each in values)
        if all(addresses) and len({":" in each for each in addresses}) < len(addresses):
            self.faults.append(Fault(path, f"set at most one IPv4 and one IPv6 address, got {', '.join(addresses)}."))
        return addresses

    def _prefix(self, path: str, text: str) -> str:
        with suppress(ValueError):
            if "%" not in text:
                return str(ipaddress.ip_network(text))
        self._reject(path, text, "a prefix in CIDR notation, such as 10.10.1.0/24")
        return ""

    def _number(self, path: str, value: object, allowed: range) -> int:
        text = str(value).strip()
        if re.fullmatch("[0-9]{1,10}", text) and int(text) in allowed:
            return int(text)
        self._reject(path, value, f"an integer from {allowed[0]} to {allowed[-1]}")
        return 0

    def address(self, path: str, value: object, version: int | None = None) -> str:
        """Return an IP address in canonical form, or record an error and return an empty string."""
        try:
            address = ipaddress.ip_address(str(value).strip())
        except ValueError:
            address = None
        if address is None or version not in (None, address.version) or "%" in str(address):
            self._reject(path, value, f"an {f'IPv{version}' if version else 'IP'} address without a prefix length")
        elif address.is_unspecified or address.is_multicast or address.version == 6 and (address.is_link_local or address.ipv4_mapped):
            self._reject(path, value, "a unicast address other than an IPv6 link-local or IPv4-mapped address")
        else:
            return str(address)
        return ""

    def _reject(self, path: str, value: object, expected: str) -> None:
        if value in (None, ""):
            self.faults.append(Fault(path, f"is required for BGP. Set it to {expected}."))
        else:
            # A missing comma or wrong indentation in YAML can make the password part of another option's value.
            shown = f", got {value!r}" if re.fullmatch(r"[\w.:/%-]+", str(value)) else ""
            self.faults.append(Fault(path, f"must be {expected}{shown}."))

    def _raise(self) -> None:
        if self.faults:
            raise InvalidInput(self.faults)
