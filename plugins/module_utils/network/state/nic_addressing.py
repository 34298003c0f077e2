# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A NIC in its network: the addresses it has there, what lies behind it, and what of that the outside shall reach."""

from __future__ import annotations

import ipaddress
from dataclasses import dataclass
from functools import cached_property

from ..base.addresses import Address, Prefix
from .document import Document
from .nic import Nic
from .nic_addresses import assigned
from .settings import Settings


@dataclass(frozen=True)
class Addressing:
    """C(allocated) is the IPv4 address to use if the NIC has no static one."""

    nic: Nic
    settings: Settings
    allocated: Address | None = None

    @cached_property
    def addresses(self) -> list[Address] | None:
        """None if the NIC needs an IPv4 address and has none."""
        return assigned(self.nic, self.settings, self.allocated)

    @property
    def known(self) -> list[Address]:
        return self.addresses or []

    @cached_property
    def prefixes(self) -> list[Prefix]:
        """All that is routed to the NIC: its routes, and itself where instances reach each other through the router only."""
        if not (self.nic.enabled and self.nic.has_prefixes):
            return []
        alone = [ipaddress.ip_network(each) for each in self.known if self.settings.sides[each.version].l3only]
        return list(dict.fromkeys([*self.nic.all_routes, *alone]))

    @cached_property
    def published(self) -> list[Prefix]:
        """What the outside shall reach: the NIC itself where the network does not translate, and its external routes."""
        if not self.nic.enabled or self.settings.uplink is None:
            return []
        plain = [ipaddress.ip_network(each) for each in self.known if not self.settings.sides[each.version].nat]
        return list(dict.fromkeys([*plain, *self.nic.published]))


def addressing(nic: Nic, document: Document) -> Addressing:
    """Where the NIC is now."""
    return _known(nic, document.networks[nic.network].settings, document, is_allocated=nic.port in document.allocated)


def former_addressing(nic: Nic, document: Document) -> Addressing | None:
    """Where the NIC was when the task began; None when it is new."""
    former = document.former_nic(nic.identity)
    settings = document.former_network((nic.network,))
    return _known(former, settings, document) if former and settings else None


def _known(nic: Nic, settings: Settings, document: Document, *, is_allocated: bool = False) -> Addressing:
    """The same each time, for it is asked often; and the same before and after, where nothing changes."""
    key = "addressing", id(nic), id(settings), is_allocated
    known = document.cache.get(key)
    if known is None:
        address = document.allocated[nic.port] if is_allocated else document.observed.ipv4_address(nic.port)
        known = document.cache[key] = Addressing(nic, settings, address)
    return known
