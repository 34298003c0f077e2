# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Earlier releases made both of two chassis gateways, and shared an external switch only on request."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator

from ...errors import first_few
from ..network.shared_switch import SEPARATE_SWITCHES
from .update import Update


def new_cold_standbys(update: Update) -> Iterator[str]:
    """Yield a line for each gateway that becomes a cold standby, even if it is evacuated now."""
    observed = update.document.observed
    leaving: dict[str, list[str]] = defaultdict(list)
    for network in update.networks:
        gateways = {*network.members, *observed.away(network.names)}.difference(observed.reserves(network.names).standby)
        for name in gateways.intersection(network.settings.chassis_standby or ()):
            leaving[name].append(network.name)
    for name, networks in sorted(leaving.items()):
        yield cold_standby_effect(name, networks)


def cold_standby_effect(chassis: str, networks: list[str]) -> str:
    """Return what it means that a gateway of some networks becomes their cold standby, and how to prevent it."""
    return (
        f"{chassis} is no longer a gateway of {first_few(sorted(networks))}, but a cold standby. Its crash does not stop their external "
        "traffic, but it takes over only when you evacuate the gateway, even before a clean reboot. To keep both gateways, set "
        "ovn_max_gateways: 2."
    )


def newly_shared_switches(update: Update) -> Iterator[str]:
    """Yield a line for each uplink whose networks move to a shared switch."""
    uplinks = set()
    for network in update.networks:
        uplink, former = network.settings.uplink, update.document.former_network(network.settings.identity)
        if uplink and uplink.shared_switch and not (former and former.shared_switch):
            uplinks.add(uplink.name)
    for name in sorted(uplinks):
        yield (
            f"The networks on uplink {name} move to one shared switch, which is the default above {SEPARATE_SWITCHES} networks on a "
            "gateway. This briefly interrupts their external traffic. To keep separate switches, set shared_switch: false on the uplink."
        )
