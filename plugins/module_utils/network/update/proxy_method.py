# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Earlier releases chose arp_proxy for the flavor incus even where OVN does not apply it to the uplink."""

from __future__ import annotations

from collections.abc import Iterator

from ..state.settings import ARP_PROXY, DNAT_AND_SNAT, INCUS
from .update import Update


def replaced_arp_proxy(update: Update) -> Iterator[str]:
    """Yield a line for each network whose published addresses may become reachable."""
    for network in update.networks if ARP_PROXY in update.document.observed.unsupported else ():
        settings, former = network.settings, update.document.former_network(network.settings.identity)
        if settings.flavor == INCUS and former and (former.proxy, settings.proxy) == (ARP_PROXY, DNAT_AND_SNAT):
            yield (
                f"Network {network.name} now uses l2proxy: dnat_and_snat, so the uplink reaches its published addresses. "
                "To keep them unreachable on this release of OVN, set l2proxy: arp_proxy on the network."
            )
