# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Give a new NIC another MAC address if the one derived from its names is in use.

The replacement is stored as the NIC's hwaddr. It is one of a fixed sequence, which distinguishes it from an address that the user chose.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from ..base.addresses import stable_mac
from ..base.reading import Reading
from ..base.uses import Address
from ..state.document import Document
from ..state.nic import KIND, Nic
from .neighbours import link_nics
from .read import read_nic

ATTEMPTS = 8


def resolve_mac_collisions(document: Document, listed: Iterable[Address], readings: dict[Address, Reading]) -> None:
    """Set hwaddr in `document` and `readings` for the listed NICs that need a replacement or already have one."""

    def assign(nic: Nic, mac: str) -> None:
        given = readings[KIND, nic.identity]
        reading = readings[KIND, nic.identity] = Reading({**given.options, "hwaddr": mac}, given.path)
        reading.stored = given.stored
        document.entries[KIND][nic.identity] = read_nic(reading, document.entries)
        document.derived.clear()

    pending: dict[str, dict[tuple[str, ...], Nic]] = {}
    for kind, identity in listed:
        if kind == KIND and not readings[kind, identity].get("hwaddr") and identity[0] in document.networks:
            nic, former = document.entries[KIND][identity], document.former_nic(identity)
            if former and former.mac == nic.mac:
                continue
            if former and former.mac in _replacements(nic):
                assign(nic, former.mac)
            else:
                pending.setdefault(nic.network, {})[identity] = nic
    for network, nics in pending.items():
        settings = document.networks[network].settings
        used = {settings.mac, *(each.mac for each in link_nics(settings, document) if each.identity not in nics)}
        derived = {each.mac for each in nics.values()}
        for _identity, nic in sorted(nics.items()):
            mac = nic.mac
            if mac in used:
                mac = next((each for each in _replacements(nic) if each not in used and each not in derived), mac)
                assign(nic, mac)
            used.add(mac)


def _replacements(nic: Nic) -> Iterator[str]:
    return (stable_mac(f"{nic.names.base}/{nic.instance}/{nic.device}/{attempt}") for attempt in range(ATTEMPTS))
