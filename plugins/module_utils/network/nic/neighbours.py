# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The NICs of one network by what no two of them may have: looked through once, however many of them are checked."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TypeVar

from ...model.values import spelt
from ..base.addresses import Address, Prefix
from ..listener.uplink_use import provider_networks
from ..state.document import Document
from ..state.nic import Nic
from ..state.nic_addressing import addressing
from ..state.settings import Settings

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
        self.exclusive = [nic for nic in nics if nic.exclusive_feature]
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
        """Another NIC than this one that has the same. A NIC that changes its network exists in both for a while."""
        return next((each for each in index.get(key, ()) if (each.instance, each.device) != (nic.instance, nic.device)), None)


def neighbours(network: str, document: Document) -> Neighbours:
    """The NICs of a network, as the document has them now."""
    settings = document.networks[network].settings
    known = document.cache.get(("neighbours", network))
    if known is None or known[0] is not settings:
        known = document.cache["neighbours", network] = settings, Neighbours(document.nics_of(network), document)
    return known[1]


def link_nics(settings: Settings, document: Document) -> list[Nic]:
    """Return the NICs of a network. For a provider network, these include the NICs of the uplink's other provider networks."""
    names = [each.name for each in provider_networks(settings.provider.name, document)] if settings.provider else [settings.name]
    return [nic for name in names for nic in document.nics_of(name)]


def link_neighbours(settings: Settings, document: Document) -> Neighbours:
    """Return the index of link_nics(), among which MAC and IP addresses must be unique."""
    if not settings.provider:
        return neighbours(settings.name, document)
    key = "neighbours on an uplink", settings.provider.name
    if key not in document.cache:
        document.cache[key] = Neighbours(link_nics(settings, document), document)
    return document.cache[key]
