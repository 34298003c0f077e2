# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Listen addresses of forwards and load balancers: which they have, and which of them instances cannot have."""

from __future__ import annotations

import ipaddress

from ..base import forms
from ..base.addresses import Address
from ..base.reading import Reading
from ..state.derived import derived, grouped
from ..state.document import Document, Network
from ..state.listener import Listener
from .health import reserved_source
from .uplink_use import chosen, listeners

PICKED = "volatile_listen_address"


def read_addresses(reading: Reading) -> tuple[Address, Address | None]:
    """The listen address, and the one that was chosen for it."""
    address = reading.checked("listen_address", forms.address, reading.get("listen_address")) or ipaddress.ip_address("::")
    picked = reading.get(PICKED)
    return address, reading.checked(PICKED, forms.address, picked, address.version) if picked else None


def listen_address(listener: Listener, document: Document) -> Address | None:
    """The address that a listener has; None when none is left for it."""
    return chosen(listener, document) if listener.is_automatic else listener.address


@derived
def listeners_by_address(network: str, document: Document) -> dict[Address | None, list[Listener]]:
    """Return the forwards and load balancers of a network by the address that they have."""
    return grouped((listen_address(each, document), each) for each in listeners(network, document))


def is_internal(address: Address, network: Network) -> bool:
    """Whether an address is one of the network's own subnet."""
    subnet = network.settings.sides[address.version].subnet
    return subnet is not None and address in subnet


@derived
def reserved(name: str, document: Document) -> set[Address]:
    """The addresses in a network's subnets that instances cannot have: what is listened on, and where probes come from."""
    network, own = document.networks[name], listeners(name, document)
    if not own:
        return set()
    found = {each.address for each in own if is_internal(each.address, network)}
    sources = {reserved_source(network, each.address.version, document) for each in own if each.is_probed}
    return found | {source for source in sources if source}
