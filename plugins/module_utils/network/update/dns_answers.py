# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Earlier releases kept the dns_ipv4_mapped of a deployed network, whatever its inventory implied, and had no PTR records for peers."""

from __future__ import annotations

from collections.abc import Iterator

from ...errors import first_few
from ..nic.dns import answers_with_mapped_address, has_no_server, pointer_versions
from ..state.document import Network
from .update import Update


def changed_dns_answers(update: Update) -> Iterator[str]:
    """Yield a line for each network whose instances get another answer to AAAA queries."""
    document = update.document
    for network in update.networks:
        settings = network.settings
        if settings.provider or settings.dns_mode == "none" or not settings.sides[4].subnet:
            continue
        now = answers_with_mapped_address(settings, document.observed)
        if now != _had_mapped_answers(network, update) and document.nics_of(network.name):
            yield (
                f"In network {network.name}, AAAA queries for instances without IPv6 {'now' if now else 'no longer'} get an IPv4-mapped "
                f"address, which musl needs and some other programs cannot use. To keep the current answers, set dns_ipv4_mapped: "
                f"{'false' if now else 'true'} on the network."
            )


def changed_reverse_lookups(update: Update) -> Iterator[str]:
    """Yield a line for the networks whose PTR records hide those of the DNS server that a peer uses."""
    document = update.document
    names = set()
    for network in update.networks:
        source = network.settings
        if source.dns_mode == "none" or not any(source.sides[version].subnet for version in pointer_versions(source)):
            continue
        peers = [peer.settings for _peering, peer in document.peers_of(network.name)]
        if any(each.dns_mode != "none" and not has_no_server(each) for each in peers) and document.nics_of(network.name):
            names.add(network.name)
    if names:
        yield (
            f"In the peers of {first_few(sorted(names))}, reverse lookups of their instances now return INSTANCE.NETWORK.ovn. If your "
            "DNS server has these PTR records, keep its answers by naming the zone in the network's dns_zone_reverse_ipv4 or "
            "dns_zone_reverse_ipv6."
        )


def _had_mapped_answers(network: Network, update: Update) -> bool:
    former = update.document.former_network((network.name,))
    return former is not None and answers_with_mapped_address(former, update.document.observed)
