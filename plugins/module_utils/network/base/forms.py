# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The forms that values of a document of networks are written in: each reader gives the value or raises ValueError."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from ...model import values
from .addresses import Address, Interface, Prefix, is_host

# The units of Go, in which Incus reads the lease time of an OVN network, and of dnsmasq.
SECONDS = {"w": 604800, "d": 86400, "h": 3600, "ms": 1e-3, "m": 60, "s": 1, "us": 1e-6, "\u00b5s": 1e-6, "\u03bcs": 1e-6, "ns": 1e-9}
PART = re.compile(rf"([0-9]+(?:\.[0-9]*)?|\.[0-9]+)({'|'.join(SECONDS)})")
DURATION = re.compile(rf"\+?(?:{PART.pattern})+")
LABEL = re.compile(r"[a-zA-Z0-9_]([a-zA-Z0-9_/-]{0,61}[a-zA-Z0-9_])?")
LINK = re.compile(r"[^\s/:]{1,15}")
DOMAIN_MAX = 253
DOMAIN_OPTIONS = ("dns_domain", "dns_search", "dns_zone_forward")
# Where no host has an address (RFC 6890).
NOBODYS = {
    4: {
        "0.0.0.0/8": "which is reserved",
        "127.0.0.0/8": "which is reserved for loopback",
        "224.0.0.0/4": "which is reserved for multicast",
        "255.255.255.255/32": "which is the limited broadcast address",
    },
    6: {
        "::/96": "which is reserved and includes the loopback address",
        "::ffff:0:0/96": "which is reserved for IPv4-mapped addresses",
        "ff00::/8": "which is reserved for multicast",
    },
}
LEASE_MAX = 2**32 - 1


def interface(text: str, version: int) -> Interface:
    """An address of one family with its prefix length, such as a router has it."""
    found = ipaddress.ip_interface(values.interface(text, version))
    _of_family(text, found, version)
    if found.ip == found.network.network_address and not is_host(found.ip, found.network):
        raise ValueError(
            f"{text!r} is the network address of the subnet. "
            f"Use the router's address, for example {found.network.network_address + 1}/{found.network.prefixlen}."
        )
    return found


def on_link(found: Interface) -> None:
    """Raises ValueError when no router can have an address on its link, or its neighbours could not."""
    if not is_host(found.ip, found.network):
        raise ValueError(
            f"{found} is the broadcast address of {found.network}. "
            f"Use the router's address, for example {found.network.network_address + 1}/{found.network.prefixlen}."
        )
    for prefix, what in NOBODYS[found.version].items():
        if found.network.overlaps(ipaddress.ip_network(prefix)):
            raise ValueError(f"{found} overlaps {prefix}, {what}. Choose another subnet.")


def for_instances(found: Interface) -> None:
    """Raises ValueError when a router's address leaves no subnet for instances."""
    on_link(found)
    if found.network.prefixlen == found.max_prefixlen:
        raise ValueError(
            f"{found} leaves no address for instances. "
            f"Use the prefix length of the subnet, for example {found.ip}/{24 if found.version == 4 else 64}."
        )
    if found.ip.is_link_local and found.version == 6:
        raise ValueError(f"{found} is link-local and cannot be routed. Choose another subnet, such as fd42:1:2:3::1/64.")


def address(text: str, version: int | None = None) -> Address:
    """An address without a prefix length; of one family, if it matters."""
    found = values.ip_address(str(text))
    if version:
        _of_family(text, found, version)
    return found


def prefix(text: str, version: int | None = None) -> Prefix:
    """A network in CIDR form; of one family, if it matters."""
    found = ipaddress.ip_network(values.network(text))
    if version:
        _of_family(text, found, version)
    return found


def _of_family(text: str, found: Address | Prefix | Interface, version: int) -> None:
    if found.version != version:
        raise ValueError(f"{text!r} is not an IPv{version} address.")


def duration(text: str) -> int:
    """A time as LXD writes it, in seconds; a bare number is seconds."""
    word = str(text).strip().lower()
    if word == "infinite":  # RFC 2131, section 3.3
        return LEASE_MAX
    is_bare = values.NUMBER.fullmatch(word)
    if not is_bare and not DURATION.fullmatch(word):
        raise ValueError(f"{text!r} is not a duration. Use infinite, or numbers with the units s, m, h, d and w, for example 1h30m.")
    seconds = int(word) if is_bare else sum(float(number) * SECONDS[unit] for number, unit in PART.findall(word))
    if not 1 <= seconds <= LEASE_MAX:
        raise ValueError(f"the lease time {text!r} is out of range (1 to {LEASE_MAX} seconds).")
    return int(seconds)


def domain(text: str) -> str:
    """A domain name."""
    name = text.rstrip(".")
    if not name or len(name) > DOMAIN_MAX or not all(LABEL.fullmatch(label) for label in name.split(".")):
        raise ValueError(f"{text!r} is not a domain name. Use labels of letters, digits and hyphens, separated by dots.")
    return name


def is_none(text: str) -> bool:
    """Return whether a value in the place of a domain name is the word none."""
    return text.rstrip(".").lower() == "none"


def none_domains(options: Mapping[str, Any], names: Iterable[str] = DOMAIN_OPTIONS) -> Iterator[tuple[str, str]]:
    """Yield the name and an error message for each of these options that has the word none in the place of a domain name."""
    for name in names:
        value = options.get(name) or []
        for text in filter(is_none, [value] if isinstance(value, str) else value):
            yield (
                name,
                f"{text!r} is not allowed as a domain name, and does not turn the setting off. Use another name, or omit the setting.",
            )


def reverse_zone(text: str, version: int) -> str:
    """The name of a zone that addresses of one family are looked up in."""
    name, end = domain(text), {4: "in-addr.arpa", 6: "ip6.arpa"}[version]
    if not name.lower().endswith(f".{end}"):
        raise ValueError(f"{text!r} is not an IPv{version} reverse zone. The name must end in .{end}.")
    return name


def link(text: str) -> str:
    """The name of an interface of a host."""
    if not LINK.fullmatch(text):
        raise ValueError(f"{text!r} is not a valid interface name. Use 1 to 15 characters without whitespace, colons or slashes.")
    return text


def physical_network(text: str) -> None:
    """Raises ValueError when hosts could not map an uplink's name to a bridge, or a network could not say that it is on it."""
    if not text or set(text) & set(",: \t\n"):
        raise ValueError(f"{text!r} cannot be used in a bridge mapping. Use a non-empty name without commas, colons or whitespace.")
    if text == "none":
        raise ValueError("the uplink name 'none' is reserved for networks without an uplink. Choose another name.")


def within(number: int, allowed: range, unit: str = "") -> int:
    """A number out of a range."""
    if number not in allowed:
        raise ValueError(f"the value {number} is out of range ({allowed.start} to {allowed.stop - 1}{unit}).")
    return number
