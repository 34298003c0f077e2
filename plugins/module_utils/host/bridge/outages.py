# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the faults of a managed bridge that lose traffic. A setting that the inventory requests but that was never applied is only drift."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from ...system.units import unit_state
from ..links import boot
from ..links.files import read_text
from ..links.links import Links, read_sysctl
from .firewall.drops import certain_drops
from .forwarding import enabled_versions
from .spec import Bridge


class Outage(NamedTuple):
    """`lost` has the values IPv4 and IPv6 for outbound traffic, DNS, or all. The site playbook repairs a fault without a `remedy`."""

    problem: str
    lost: tuple[str, ...]
    remedy: str = ""
    # The firewall warning that describes the same fault.
    warning: str = ""


def outages(bridge: Bridge) -> Iterator[Outage]:
    """Yield nothing if the bridge has not been created yet."""
    if bridge.is_new:
        return
    with Links() as links:
        link = links.get(bridge.name)
        if not (link and link.up and links.global_addresses(link)):
            yield Outage("the interface is missing, is down or has no address", ("all",))
            return
    yield from _forwarding(bridge)
    yield from _nat(bridge)
    unit = f"{bridge.names.dnsmasq_unit}.service"
    if bridge.serves_dns and Path(boot.UNITS, unit).exists() and not unit_state(unit).active:
        yield Outage(f"dnsmasq ({unit}) is stopped", ("DNS",))
    for drop in certain_drops(bridge):
        lost = ("DNS",) if drop.traffic == "services" else tuple(f"IPv{version}" for version in drop.certain)
        yield Outage(f"{drop.firewall} drops its packets", lost, drop.remedy, drop.warning(bridge))


def _forwarding(bridge: Bridge) -> Iterator[Outage]:
    """The kernel uses the setting of the receiving interface for IPv4, and the global one for IPv6."""
    for version in enabled_versions(bridge.uplink.name):
        if version in bridge.routed_versions and read_sysctl(f"ipv{version}", bridge.name if version == 4 else "all", "forwarding") == "0":
            only_here = read_sysctl(f"ipv{version}", "all", "forwarding") == "1"
            yield Outage(
                f"IPv{version} forwarding is disabled",
                (f"IPv{version}",),
                f"To enable it, run: sysctl -w net/ipv4/conf/{bridge.name}/forwarding=1" if only_here else "",
            )


def _nat(bridge: Bridge) -> Iterator[Outage]:
    stored, loaded = read_text(str(bridge.names.file("nft"))), bridge.names.table.listing()
    lost = tuple(
        f"IPv{version}"
        for version, match in ((4, "ip daddr !="), (6, "ip6 daddr !="))
        if version in bridge.routed_versions and bridge.settings.families[version].nat and match in stored and match not in loaded
    )
    if lost:
        yield Outage(f"the NAT rules of the nftables table {bridge.names.table.name} are missing", lost)
