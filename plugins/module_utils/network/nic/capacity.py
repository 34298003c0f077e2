# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check that NICs get and keep their dynamic IPv4 addresses. IPv6 addresses are derived from MAC addresses."""

from __future__ import annotations

from dataclasses import dataclass

from ...errors import first_few, never
from ..base.addresses import Address, handed_out, last_usable
from ..base.reading import Reading
from ..listener.addresses import reserved
from ..state.document import Document
from ..state.nic import Nic
from ..state.nic_addresses import assigned, is_dynamic, is_free
from ..state.nic_addressing import addressing
from ..state.settings import Settings


@dataclass(frozen=True)
class Capacity:
    """The number of assignable addresses (`places`), of NICs that have one (`served`) and of NICs that need one (`waiting`)."""

    places: int
    served: int
    waiting: int

    @property
    def missing(self) -> int:
        """Return the number of NICs for which no address is available."""
        return max(0, self.served + self.waiting - self.places)


def check_capacity_for(nic: Nic, document: Document, reading: Reading) -> None:
    """Record an error if no dynamic address is available for a new NIC."""
    settings = document.networks[nic.network].settings
    if reading.is_remembered or not settings.sides[4].subnet or addressing(nic, document).addresses is not None:
        return
    capacity = _capacity(nic.network, document)
    if capacity.missing:
        reading.fault("ipv4_address", (
            f"no dynamic IPv4 address is available: {_counted(capacity, settings)}. "
            "Set a static address, delete a NIC, or extend the network's subnet or DHCP ranges."
        ))


def check_capacity_of(settings: Settings, document: Document, reading: Reading) -> None:
    """Record an error if a change to a network leaves too few addresses for its NICs."""
    former = document.former_network(settings.identity)
    if reading.is_remembered or former is None or former.addressing == settings.addressing or not settings.sides[4].subnet:
        return
    capacity = _capacity(settings.name, document)
    if capacity.missing > _measured(former, document).missing:
        option = "ipv4_dhcp_ranges" if settings.sides[4].ranges else "ipv4_address"
        reading.fault(option, (
            f"this change leaves NICs without an address: {_counted(capacity, settings)}. "
            "Use a larger subnet or range, or delete NICs first."
        ))


def check_kept(settings: Settings, document: Document, reading: Reading) -> None:
    """Record an error if a change to a network revokes dynamic addresses, unless it is forced.

    OVN reassigns such addresses immediately, but the instances keep using them until their leases expire.
    """
    former = document.former_network(settings.identity)
    if reading.is_remembered or document.force or former is None or former.sides[4].subnet != settings.sides[4].subnet:
        return
    losing = [(nic, address) for nic in document.nics_of(settings.name) for address in _lost(nic, former, settings, document)]
    if losing:
        option = "ipv4_address" if settings.sides[4].router in [address for _nic, address in losing] else "ipv4_dhcp_ranges"
        names = first_few(f"{nic.instance} {nic.device} ({address})" for nic, address in losing)
        reading.fault(option, (
            f"this change revokes the dynamic addresses of {len(losing)} NIC(s): {names}. "
            "OVN could reassign them while they are still in use. "
            "Set ipv4_address on these NICs to keep their addresses, or set force: true (-e ovn_networks_force=true)."
        ))


def _lost(nic: Nic, former: Settings, settings: Settings, document: Document) -> list[Address]:
    """Return the dynamic IPv4 addresses that a NIC would lose with the new settings."""
    known = assigned(nic, former, document.dynamic.get(nic.port)) if is_dynamic(nic, former) and is_dynamic(nic, settings) else None
    return [each for each in known or () if each.version == 4 and not is_free(each, settings)]


def _counted(capacity: Capacity, settings: Settings) -> str:
    where = ", ".join(map(str, settings.sides[4].ranges)) or settings.sides[4].subnet
    return f"{where} has {capacity.places} assignable addresses, but network {settings.name} needs {capacity.served + capacity.waiting}"


def _capacity(name: str, document: Document) -> Capacity:
    """Return the capacity of a network, cached so that it is computed once for all its NICs."""
    settings, key = document.networks[name].settings, ("room", name)
    known = document.cache.get(key)
    if known is None or known[0] is not settings:
        known = document.cache[key] = settings, _measured(settings, document)
    return known[1]


def _measured(settings: Settings, document: Document) -> Capacity:
    """Compute the capacity that a network has with the given settings."""
    if not settings.sides[4].subnet:
        return Capacity(0, 0, 0)
    waiting = served = 0
    for nic in document.nics_of(settings.name):
        if assigned(nic, settings, document.dynamic.get(nic.port)) is None:
            waiting += 1
        elif is_dynamic(nic, settings):
            served += 1
    return Capacity(_places(settings, document), served, waiting)


def _places(settings: Settings, document: Document) -> int:
    side, nics = settings.sides[4], document.nics_of(settings.name)
    subnet = side.subnet or never()
    parts = handed_out(subnet, side.ranges)
    taken = {side.router, *reserved(settings.name, document), *(nic.fixed[4] for nic in nics if 4 in nic.fixed)}
    taken |= {last_usable(subnet)} if settings.is_incus else set()
    return sum(part.size for part in parts) - sum(any(address in part for part in parts) for address in taken if address)
