# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate the NICs of a provider network, whose addresses belong to the physical network."""

from __future__ import annotations

from ...errors import sure
from ...model.values import spelt
from ..base.addresses import Address, is_host
from ..base.reading import Reading
from ..listener.uplink_use import alone, uses
from ..state.document import Document
from ..state.nic import Nic
from ..state.settings import Settings
from .neighbours import neighbours

ONE_HOST = "To move the instance, stop it and change its host."
# The unsupported options, with the alternative.
UNSUPPORTED = {
    ("ipv4_routes", "ipv6_routes", "ipv4_routes_external", "ipv6_routes_external"): "Add the route on the physical router instead.",
    ("ipv4_address_external", "ipv6_address_external"): "The instance's own address is not translated.",
    ("nested", "vlan"): "For another VLAN, add an uplink with that vlan, and a provider network on it.",
    ("security_promiscuous",): "Give each MAC address its own NIC.",
    ("migrate_to",): ONE_HOST,
}


def check_provider_nic(nic: Nic, settings: Settings, document: Document, reading: Reading) -> None:
    """Record an error for each option or address that the NIC cannot have."""
    where = f"in the provider network {nic.network}"
    for options, alternative in UNSUPPORTED.items():
        for option in filter(reading.get, options):
            reading.fault(option, f"{reading.get(option)!r} is not supported {where}. Remove this option. {alternative}")
    if nic.has_chassis_list:
        reading.fault("requested_chassis", f"the list {nic.chassis} is not supported {where}. Use one host. {ONE_HOST}")
    if nic.unaddressed:
        reading.fault("ipv4_address", f"both addresses cannot be none {where}. Omit them to use the physical network's DHCP server.")
    elif reading.get("configure_netns") and not nic.fixed:
        reading.fault(
            "ipv4_address",
            f"a static address is required for configure_netns, Docker and Podman {where}, which allocates none. "
            "Set a free address that the physical network's DHCP server does not assign.",
        )
    addresses = {f"ipv{version}_address": address for version, address in nic.fixed.items()}
    addresses |= {f"shared_addresses[{index}]": address for index, address in enumerate(nic.shared)}
    for option, address in addresses.items():
        reading.checked(option, _check_address, address, nic, settings, document)


def _check_address(address: Address, nic: Nic, settings: Settings, document: Document) -> None:
    """Raise ValueError unless the address is on the physical network and has no other known use."""
    uplink, ip = sure(settings.provider), f"ipv{address.version}"
    side = uplink.sides[address.version]
    if side.gateway is None:
        raise ValueError(f"{address} cannot be used, because uplink {uplink.name} has no {ip}_gateway. Set that, or remove the address.")
    subnet = side.gateway.network
    if address not in subnet or not is_host(address, subnet) or address == side.gateway.ip:
        raise ValueError(f"{address} is not an instance address in {subnet}, the subnet of uplink {uplink.name}. Choose a free one.")
    # With a reservation, a DHCP client can have a known address in the server's range.
    leased = side.leased if nic.options.get("configure_netns") else ()
    for option, spans in (("ovn_ranges", side.ranges), ("routes", side.routes), ("dhcp_ranges", leased)):
        for span in spans:
            if address in span:
                raise ValueError(f"{address} is in {span} of {ip}_{option} of uplink {uplink.name}. Choose an address outside it.")
    if user := _other_user(address, nic, settings, document):
        raise ValueError(f"{address} is in use by {user}. Choose another address.")


def _other_user(address: Address, nic: Nic, settings: Settings, document: Document) -> str | None:
    others = neighbours(nic.network, document)
    holder = others.other(others.addresses, spelt(address), nic)
    if not holder and address in nic.fixed.values():
        holder = next(iter(others.shared.get(address, ())), None)
    if holder:
        return f"NIC {holder.instance} {holder.device}"
    # A host can have an address through an existing NIC of its own.
    former = document.former_nic(nic.identity)
    if former and address in (*former.fixed.values(), *former.shared):
        return None
    if address in document.hosts.names:
        return f"the host {document.hosts.names[address]}"
    return next((use.who for use in uses(sure(settings.provider), alone(address), document) if use.network != nic.network), None)
