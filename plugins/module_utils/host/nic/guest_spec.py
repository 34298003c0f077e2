# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Parse the option guest_config: the IP configuration of a NIC inside its network namespace."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

STRINGS = {"type": "list", "elements": "str"}
GUEST_CONFIG = {
    "type": "dict",
    "options": {
        "addresses": STRINGS,
        "routes": {"type": "list", "elements": "dict", "options": {"to": {"type": "str", "required": True}, "via": {"type": "str"}}},
        "nameservers": STRINGS,
        "search": STRINGS,
    },
}


@dataclass(frozen=True)
class GuestConfig:
    """The values in canonical form. A route is a destination and an optional next hop."""

    addresses: tuple[str, ...]
    routes: tuple[tuple[str, str | None], ...]
    nameservers: tuple[str, ...]
    search: tuple[str, ...]


def read_guest_config(options: Mapping[str, Any]) -> GuestConfig:
    """Return the parsed option, with an on-link route to each next hop outside the NIC's subnets. Raises ValueError."""
    addresses = [ipaddress.ip_interface(_word(each)) for each in options.get("addresses") or ()]
    routes: dict[str, str | None] = {}
    for route in options.get("routes") or ():
        to = ipaddress.ip_network(_word(route["to"]))
        via = ipaddress.ip_address(_word(route["via"])) if route.get("via") else None
        if via and via.version != to.version:
            raise ValueError(f"the route to {to} has the next hop {via}. Use an IPv{to.version} address.")
        if via and not any(via in each.network for each in addresses):
            routes[str(ipaddress.ip_network(via))] = None
        routes[str(to)] = str(via) if via else None
    return GuestConfig(
        addresses=tuple(map(str, addresses)),
        routes=tuple(sorted(routes.items(), key=lambda route: route[1] is not None)),
        nameservers=tuple(str(ipaddress.ip_address(_word(each))) for each in options.get("nameservers") or ()),
        search=tuple(map(_word, options.get("search") or ())),
    )


def _word(text: object) -> str:
    if not isinstance(text, str) or not re.fullmatch(r"[A-Za-z0-9_.:/-]+", text):
        raise ValueError(f"{text!r} is not an IP address or a domain name. Remove whitespace and special characters.")
    return text
