# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Virtual IP addresses that several NICs may hold.

They are not addresses of any port, so OVN does not answer for them. The router and the other instances find the holder with ARP or
neighbor discovery.
"""

from __future__ import annotations

from ...model.values import spelt
from ..base.addresses import Address, is_host
from ..base.reading import Reading
from ..listener.addresses import reserved
from ..state.document import Document
from ..state.nic import Nic
from ..state.nic_addressing import addressing
from .neighbours import neighbours


def shared_addresses(network: str, document: Document) -> set[Address]:
    """Return the shared addresses of all NICs of a network."""
    return {address for nic in document.nics_of(network) for address in nic.shared}


def check_shared_addresses(nic: Nic, document: Document, reading: Reading) -> None:
    """Record an error for each unusable shared address of a NIC, and for each own address that another NIC shares."""
    for index, address in enumerate(nic.shared):
        reading.checked(f"shared_addresses[{index}]", _check_address, nic, address, document)
    others = neighbours(nic.network, document)
    for address in addressing(nic, document).known if others.shared else ():
        holder = others.other(others.shared, address, nic)
        stored = document.former_nic(holder.identity) if holder else None
        if stored and address in stored.shared:  # otherwise the holder reports the conflict
            reading.fault(
                f"ipv{address.version}_address",
                f"{address} is a shared address of NIC {stored.instance} {stored.device}. "
                "Choose another address, or list this one in shared_addresses.",
            )


def _check_address(nic: Nic, address: Address, document: Document) -> None:
    """Raise ValueError if a NIC cannot share an address."""
    version = address.version
    side = document.networks[nic.network].settings.sides[version]
    if side.subnet is None or version in nic.denied:
        raise ValueError(f"{address} cannot be used, because the NIC has no IPv{version} address. Remove the shared address.")
    if address not in side.subnet or address == side.router or not is_host(address, side.subnet):
        raise ValueError(f"{address} is not an instance address in {side.subnet}. Choose an unused host address in that subnet.")
    if side.l3only:
        raise ValueError(
            f"{address} cannot move between NICs, because network {nic.network} has ipv{version}_l3only. Use a load balancer instead."
        )
    if address in reserved(nic.network, document):
        raise ValueError(f"{address} is reserved for a forward or a load balancer of network {nic.network}. Choose another address.")
    if holders := neighbours(nic.network, document).addresses.get(spelt(address)):
        raise ValueError(f"{address} is assigned to NIC {holders[0].instance} {holders[0].device}. Choose an unused address.")
