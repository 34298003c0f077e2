# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Earlier releases let a NIC without port security send with any address."""

from __future__ import annotations

from collections.abc import Iterator

from ...errors import first_few
from ..acl.trust import trusting_networks
from ..nic.source_guard import OWN, is_exempt
from ..state.nic_addresses import has_port_security
from .update import Update


def guarded_sources(update: Update) -> Iterator[str]:
    """Yield one line for all networks with NICs that lose the use of other addresses."""
    document, places = update.document, []
    for network in update.networks:
        nics = [nic for nic in document.nics_of(network.name) if not (is_exempt(nic) or has_port_security(nic, network.settings))]
        if nics and trusting_networks(network, document):
            places.append(f"{network.name} ({first_few(sorted({nic.instance for nic in nics}))})")
    if places:
        yield (
            "In these networks, instances can no longer send with the address of another NIC, or with an outside address that an ingress "
            f"rule allows, because the ACLs of the network or a peer trust those addresses: {', '.join(places)}. If an instance forwards "
            "packets between its neighbors, or from a prefix that is not in its ipv4_routes or ipv6_routes, set port_security: false on its NIC."
        )


def overridden_custom_rules(update: Update) -> Iterator[str]:
    """Yield a line for the blocking low-level rules that rank below the rows which allow a NIC's own addresses."""
    rules = update.document.observed.rules_below_source_guard
    if rules and (guarded := [network.name for network in update.networks if trusting_networks(network, update.document)]):
        yield (
            f"These low-level from-lport ACL rules no longer block NICs if they apply in the networks {first_few(guarded)}: "
            f"{first_few(rules)}. Give them a priority above {OWN}."
        )
