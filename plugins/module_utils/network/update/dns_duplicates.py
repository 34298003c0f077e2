# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Earlier releases had no names INSTANCE.NETWORK.ovn, so a site may already use such a name for something else."""

from __future__ import annotations

from collections.abc import Iterator

from ...errors import first_few
from ..nic.dns_claims import claims, has_irregular_names, local_duplicates, name_sources, peer_duplicates
from .update import Update


def ambiguous_dns_names(update: Update) -> Iterator[str]:
    """Yield a line for each network in which a name gets a second owner."""
    document = update.document
    irregular = {network.name for network in update.networks if has_irregular_names(network.settings, document)}
    for network in update.networks:
        pairs = [*local_duplicates(network.name, document), *peer_duplicates(network.name, irregular, document)]
        if names := sorted({one.name for one, two in pairs if one.is_qualified or two.is_qualified}):
            yield (
                f"In network {network.name}, the DNS names {first_few(names)} now have two owners, because every NIC also resolves as "
                "INSTANCE.NETWORK.ovn. To keep the current answers, rename one of the two instances or networks."
            )
        sources = name_sources(network.name, document)
        for name, row in sorted(document.observed.custom_names.get(network.names.internal_switch, {}).items()):
            if any(claim.is_qualified for source in sources for claim in claims(source, document).get(name, ())):
                yield (
                    f"In network {network.name}, {name} is now the DNS name of an instance, and is also in {row}, so either can be the "
                    "answer. Delete that record, or give it another name."
                )
