# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Incus, and earlier releases with that flavor, use arp_proxy by default. Most networks notice nothing of the change to dnat_and_snat."""

from __future__ import annotations

from collections.abc import Iterator

from ..listener.health import northd_release
from ..state.document import Network
from ..state.settings import ARP_PROXY, DNAT_AND_SNAT, UPLINK_ARP_PROXY
from .nic_names import nic_names
from .update import Update


def replaced_arp_proxy(update: Update) -> Iterator[str]:
    """Yield a line for each network whose published addresses become reachable, or whose NICs may lose their external addresses."""
    was_ineffective = northd_release(update.document.observed.northd) < UPLINK_ARP_PROXY
    for network in update.networks:
        if network.settings.proxy != DNAT_AND_SNAT or not _used_arp_proxy(network, update):
            continue
        nics = update.document.nics_of(network.name)
        untranslated = {version for version, side in network.settings.sides.items() if side.subnet and not side.nat}
        is_publishing = any(untranslated or nic.published for nic in nics)
        if was_ineffective and is_publishing and not update.is_taken_over(network):
            yield (
                f"Network {network.name} now uses l2proxy: dnat_and_snat, so the uplink reaches its published addresses. "
                "To keep them unreachable on this release of OVN, set l2proxy: arp_proxy on the network."
            )
        if affected := [nic for nic in nics if untranslated.intersection(nic.egress)]:
            yield (
                f"Network {network.name} now uses l2proxy: dnat_and_snat and has no NAT, so OVN may ignore ipv4_address_external or "
                f"ipv6_address_external of these NICs: {nic_names(affected)}. To keep them in effect, set l2proxy: arp_proxy on the network."
            )


def _used_arp_proxy(network: Network, update: Update) -> bool:
    former = update.document.former_network(network.settings.identity) or network.settings
    if not former.proxy or former.shared_switch:
        return False
    return former.proxy == ARP_PROXY or (former.is_incus and not former.options.get("l2proxy"))
