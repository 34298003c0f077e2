# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The NICs of one network by what no two of them may have: looked through once, however many of them are checked."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TypeVar

from ...model.values import spelt
from ..base.addresses import Address, Prefix
from ..state.document import Document
from ..state.nic import Nic
from ..state.nic_addressing import addressing

Key = TypeVar("Key")


class Neighbours:
    """Who has what."""

    def __init__(self, nics: list[Nic], document: Document):
        self.macs: dict[str, list[Nic]] = {}
        self.addresses: dict[str, list[Nic]] = {}
        self.shared: dict[Address, list[Nic]] = {}
        self.labels: dict[str, list[Nic]] = {}
        self.instances: dict[str, list[Nic]] = {}
        self.ports: dict[str, list[Nic]] = {}
        self.prefixes: dict[Prefix, list[Nic]] = {}
        for nic in nics:
            self._enter(nic, document)

    def _enter(self, nic: Nic, document: Document) -> None:
        for address in map(spelt, addressing(nic, document).known):
            self.addresses.setdefault(address, []).append(nic)
        for prefix in addressing(nic, document).prefixes if nic.has_prefixes else ():
            self.prefixes.setdefault(prefix, []).append(nic)
        for shared in nic.shared:
            self.shared.setdefault(shared, []).append(nic)
        self.macs.setdefault(nic.mac, []).append(nic)
        self.labels.setdefault(nic.instance.lower(), []).append(nic)
        self.instances.setdefault(nic.instance, []).append(nic)
        self.ports.setdefault(nic.port, []).append(nic)

    @staticmethod
    def other(index: Mapping[Key, list[Nic]], key: Key, nic: Nic) -> Nic | None:
        """Another NIC than this one that has the same."""
        return next((each for each in index.get(key, ()) if each.identity != nic.identity), None)


def neighbours(network: str, document: Document) -> Neighbours:
    """The NICs of a network, as the document has them now."""
    settings = document.networks[network].settings
    known = document.cache.get(("neighbours", network))
    if known is None or known[0] is not settings:
        known = document.cache["neighbours", network] = settings, Neighbours(document.nics_of(network), document)
    return known[1]
