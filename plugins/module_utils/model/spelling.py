# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Equivalent spellings of single values: MAC addresses, choices and option names."""

from __future__ import annotations

import difflib
import re
from collections.abc import Collection
from typing import Any

MAC_OCTETS = re.compile(r"[0-9a-f]{1,2}([:-])[0-9a-f]{1,2}(\1[0-9a-f]{1,2}){4}")
MAC_GROUPS = re.compile(r"[0-9a-f]{4}([.-]?)[0-9a-f]{4}\1[0-9a-f]{4}")
# Words that other tools use, and the options that they can stand for. The first group that a resource supports is suggested.
GUESSES = {
    ("uplink", "uplink_name", "net"): ("network",),
    ("subnet", "cidr", "prefix"): ("ipv4_address ipv6_address", "addresses", "ipv4_range"),
    ("ip", "ipv4", "address", "ip_address"): ("ipv4_address", "listen_address target_address", "addresses"),
    ("ipv6",): ("ipv6_address",),
    ("mac", "mac_address", "macaddress"): ("hwaddr", "bridge_hwaddr"),
    ("port", "ports", "dport", "dst_port"): ("destination_port", "listen_port target_port", "ports", "port"),
    ("gateway",): ("ipv4_gateway ipv6_gateway", "ipv4_address"),
    ("nat", "masquerade"): ("ipv4_nat ipv6_nat",),
    ("dhcp",): ("ipv4_dhcp ipv6_dhcp",),
    ("dns", "nameservers"): ("dns_nameservers",),
    ("acl", "acls", "security_groups"): ("security_acls",),
    ("mtu",): ("bridge_mtu",),
    ("namespace", "network_namespace", "ns"): ("netns",),
    ("rules",): ("ingress egress",),
    ("src", "from"): ("source",),
    ("dst", "dest", "to"): ("destination",),
    ("interface", "device"): ("interfaces", "host_name", "parent", "nics"),
}


def similar_options(name: str, known: Collection[str]) -> list[str]:
    """Return the options that an unknown name probably stands for."""
    guessed = ([each for each in group.split() if each in known] for words, groups in GUESSES.items() if name in words for group in groups)
    return next(filter(None, guessed), None) or difflib.get_close_matches(name[:100], known, 1)


def canonical_mac(text: str) -> str | None:
    """Return a MAC address in lower case with colons, or None if the text is not a MAC address.

    Accepts 00:16:3E:01:02:03, 0:16:3e:1:2:3, 00-16-3e-01-02-03, 0016.3e01.0203, 0016-3e01-0203 and 00163e010203.
    """
    text = text.strip().lower()
    if found := MAC_OCTETS.fullmatch(text):
        return ":".join(octet.zfill(2) for octet in text.split(found[1]))
    # Twelve decimal digits may be a number that YAML has already converted.
    if MAC_GROUPS.fullmatch(text) and not text.isdigit():
        return ":".join(re.findall("[0-9a-f]{2}", text))
    return None


def fold(word: object) -> str:
    """Return a word without surrounding whitespace, in lower case, and with underscores for dots and hyphens."""
    return str(word).strip().lower().replace(".", "_").replace("-", "_")


def canonical_choice(value: Any, choices: Collection[Any]) -> Any:
    """Return the only choice that differs from a value in spelling alone, or the value itself if there is no such choice."""
    if isinstance(value, bool):
        # YAML reads the unquoted words on, off, yes and no as booleans.
        words = ("on", "yes", "true") if value else ("off", "no", "false")
        matches = [choice for choice in choices if choice in words]
    else:
        word = fold(value)
        matches = [choice for choice in choices if fold(choice) == word]
    return matches[0] if len(matches) == 1 else value
