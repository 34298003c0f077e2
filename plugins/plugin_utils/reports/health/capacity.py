# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn before an uplink has more networks than a broadcast can reach. Open vSwitch stops processing a packet after 4,096 resubmits."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable, Iterator

from ansible_collections.overlay.ovn.plugins.module_utils.finding import Finding
from ansible_collections.overlay.ovn.plugins.module_utils.network.network.shared_switch import SEPARATE_SWITCHES

from .site import Result, Site

CHECK = "uplink-capacity"
# The largest numbers of networks without a warning. The sizing guide has the measured limits.
LEARNED_GATEWAY, SHARED_SWITCH = 100, 500


def uplinks(site: Site) -> Iterator[Finding]:
    """Evaluate the stored configuration."""
    document = site.info.get("document", {})
    for uplink in document.get("uplinks", ()):
        networks = [site.networks.get(each["name"], {}) for each in document.get("networks", ()) if each.get("network") == uplink["name"]]
        yield from uplink_findings(uplink, [[member["name"] for member in each.get("chassis", ())] for each in networks])


def uplink_findings(uplink: Result, gateways: Collection[Iterable[str]]) -> Iterator[Finding]:
    """Evaluate an uplink, given the gateways of each of its networks. A standby gateway counts, because it can become active."""
    name = uplink["name"]
    if not uplink.get("shared_switch"):
        for chassis, count in Counter(sorted(chassis for each in gateways for chassis in each)).most_common(1):
            if count > SEPARATE_SWITCHES:
                yield Finding(
                    CHECK,
                    f"uplink {name}: {chassis} is an active or standby gateway of {count} networks, but only about 55 networks "
                    "on one gateway can answer ARP and NDP",
                    "Set shared_switch: true on the uplink.",
                )
        return
    option = "address" if uplink.get("type") == "bridge" else "gateway"
    unset = [
        f"{ip}_gateway_hwaddr"
        for ip in ("ipv4", "ipv6")
        if "/" in (uplink.get(f"{ip}_{option}") or "") and not uplink.get(f"{ip}_gateway_hwaddr")
    ]
    if len(gateways) > LEARNED_GATEWAY and unset:
        yield Finding(
            CHECK,
            f"uplink {name} has {len(gateways)} networks, but a broadcast reaches only about 130. If the upstream router changes its "
            "MAC address, the others lose their connection for up to ten minutes",
            f"Give the upstream router a fixed or virtual MAC address, and set {' and '.join(unset)}.",
        )
    if len(gateways) > SHARED_SWITCH:
        yield Finding(
            CHECK,
            f"uplink {name} has {len(gateways)} networks, but a shared switch is tested with at most {SHARED_SWITCH}",
            "Move some networks to another uplink.",
        )
