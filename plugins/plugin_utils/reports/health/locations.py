# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The names in Finding.related that connect a symptom to its cause."""

from __future__ import annotations

from ..status import network_locations
from .site import Site

EGRESS, PATH = "egress ", "path "


def family(address: str) -> str:
    return "IPv6" if ":" in address else "IPv4"


def size_location(target: str) -> str:
    return f"large packets to {target}"


def egress_location(chassis: str, uplink: str, traffic: str) -> str:
    """Return the location of one type of traffic that leaves through a gateway's uplink."""
    return f"{EGRESS}{chassis} {uplink} {traffic}"


def path_location(network: str, traffic: str) -> str:
    """Return the location of one address family between a network and the outside."""
    return f"{PATH}{network} {traffic}"


def outbound_locations(site: Site, network: str, target: str) -> tuple[str, ...]:
    """Return what the packets of a network to an outside address depend on."""
    known = site.networks[network]
    egress = egress_location(known["active_chassis"], site.uplink_of(network).get("name", ""), family(target))
    return (*network_locations(known), egress, path_location(network, family(target)))


def ignored_with(check: str) -> str:
    """Return the mark of a finding that is also ignored if `check` is, because it reports the same observation."""
    return f"ignored with {check}"
