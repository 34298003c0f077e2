# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Earlier releases kept the dns_ipv4_mapped of a deployed network, whatever its inventory implied."""

from __future__ import annotations

from collections.abc import Iterator

from ..nic.dns import answers_with_mapped_address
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


def _had_mapped_answers(network: Network, update: Update) -> bool:
    former = update.document.former_network((network.name,))
    return former is not None and answers_with_mapped_address(former, update.document.observed)
