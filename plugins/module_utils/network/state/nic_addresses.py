# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The addresses of a NIC: static, allocated, or derived from its MAC address."""

from __future__ import annotations

from ipaddress import ip_network

from ...model import values
from ..base.addresses import Address, Prefix, eui64, is_host, last_usable
from .nic import Nic
from .settings import Settings, autoconfigured, served
from .switch_port import DYNAMIC

UNKNOWN = "unknown"


def port_addresses(nic: Nic, chosen: list[Address] | None) -> list[str]:
    """Return the column addresses of a NIC's port. A port that an earlier release left without an address stays dynamic until one is free."""
    words = [DYNAMIC] if chosen is None else map(values.spelt, chosen)
    entries = [] if nic.unaddressed else [" ".join([nic.mac, *words])]
    return [*entries, UNKNOWN] if nic.promiscuous else entries


def is_dynamic(nic: Nic, settings: Settings) -> bool:
    """Return whether the NIC's addresses are allocated automatically."""
    return not nic.unaddressed and _requested(nic, settings) is None


def assigned(nic: Nic, settings: Settings, allocated: Address | None) -> list[Address] | None:
    """Return the NIC's addresses, or None if it needs an IPv4 address and C(allocated) is not a usable one."""
    if nic.unaddressed:
        return []
    requested = _requested(nic, settings)
    if requested is not None:
        return requested
    derived = [eui64(nic.mac, pool) for pool in pools(settings) if pool.version == 6]
    if not settings.sides[4].subnet:
        return derived
    return [allocated, *derived] if allocated and is_assignable(allocated, settings) else None


def extra_prefixes(nic: Nic, settings: Settings) -> list[Prefix]:
    """Return what a NIC may use besides the addresses of its port: shared addresses, routed prefixes and an unassigned SLAAC address."""
    addresses, subnet = list(nic.shared), settings.sides[6].subnet
    if subnet and uses_slaac(settings) and 6 not in nic.denied:
        requested = _requested(nic, settings)
        if requested is not None and (slaac := eui64(nic.mac, subnet)) not in requested:
            addresses.append(slaac)
    return [*map(ip_network, addresses), *(nic.all_routes if nic.enabled else ())]


def uses_slaac(settings: Settings) -> bool:
    """Return whether instances choose their own addresses in the network's IPv6 subnet."""
    subnet = settings.sides[6].subnet
    return subnet is not None and subnet.prefixlen == 64 and not (settings.stateful and settings.dhcpv6())


def is_strict(nic: Nic, settings: Settings) -> bool:
    """Return whether a NIC has port_security: true, which also forbids random addresses."""
    return bool(settings.port_security if nic.port_security is None else nic.port_security)


def has_default_security(nic: Nic, settings: Settings) -> bool:
    """Return whether the default applies to a NIC, because neither it nor its network sets port_security."""
    return nic.port_security is None and settings.port_security is None and settings.secures_nics


def has_port_security(nic: Nic, settings: Settings) -> bool:
    """Return whether a NIC is limited to its own addresses. Only a stored or restored NIC can have the default despite an obstacle."""
    return is_strict(nic, settings) or (has_default_security(nic, settings) and not security_obstacle(nic, settings))


def security_obstacle(nic: Nic, settings: Settings) -> str | None:
    """Return why the default port security would cut off a NIC, and the remedy."""
    if nic.promiscuous:
        return "it has security_promiscuous. Set port_security: false on the NIC."
    version = 4 if settings.sides[4].subnet else 6
    if version in nic.denied or any(each.version == version for each in (*nic.fixed.values(), *nic.shared)):
        return None
    addresses = assigned(nic, settings, None)
    if version == 4:
        # The flavor incus allocates an address even if the guest cannot learn it.
        is_unknown = settings.is_incus and 4 not in served(settings) and not nic.options.get("configure_netns")
        has_address = addresses is None and not is_unknown
    else:
        has_address = bool(addresses) or uses_slaac(settings)
    if has_address:
        return None
    return (
        f"it gets no IPv{version} address from the network. Enable DHCP on the network, add the instance's address to the NIC's "
        "shared_addresses, or set port_security: false on the NIC or the network."
    )


def unserved(nic: Nic, settings: Settings) -> set[int]:
    """The families in which the NIC has to have an address for what is behind it, and gets none."""
    demanded = _demanded(nic)
    requested = _requested(nic, settings) if demanded else []
    return demanded - {each.version for each in (pools(settings) if requested is None else requested)}


def pools(settings: Settings) -> list[Prefix]:
    """The subnets that OVN chooses addresses in. Of IPv6 it knows no other than /64 (ovn-nb(5), other_config:ipv6_prefix)."""
    return [subnet for subnet in settings.subnets() if subnet.version == 4 or subnet.prefixlen == 64]


def _requested(nic: Nic, settings: Settings) -> list[Address] | None:
    """What follows the MAC; None where addresses are allocated. As in LXD, we do not assign one family and leave the other fixed, nor assign IPv6
    alone where there is IPv4; the address that SLAAC gives the NIC takes the place of an assigned one then."""
    if len(nic.fixed) == 2:
        return [nic.fixed[4], nic.fixed[6]]
    needed, denied = _needed(nic, settings), [version for version in nic.denied if settings.sides[version].subnet]
    if nic.fixed or denied:
        slaac = _slaac(nic, settings) if 6 in needed - {*nic.fixed, *denied} else []
        return [*(nic.fixed[version] for version in sorted(nic.fixed)), *slaac]
    if pools(settings) and (settings.is_incus or 4 in needed):
        return None
    return _slaac(nic, settings) if 6 in needed else []


def _slaac(nic: Nic, settings: Settings) -> list[Address]:
    """The address that the NIC gives itself in a /64, or that DHCPv6 gives it in what is shorter."""
    subnet = settings.sides[6].subnet
    if subnet is None or subnet.prefixlen > 64 or subnet.prefixlen < 64 and not (settings.stateful and settings.dhcpv6()):
        return []
    return [eui64(nic.mac, subnet)]


def _demanded(nic: Nic) -> set[int]:
    """The families in which something needs an address of the NIC: the next hop, or what is translated."""
    return {version for version in (4, 6) if nic.routes[version] or nic.external[version] or version in nic.egress}


def _needed(nic: Nic, settings: Settings) -> set[int]:
    """The families in which the NIC must have an address: the network configures them, or something of the NIC needs one."""
    demanded = () if settings.is_incus else _demanded(nic)
    return {version for version in (*autoconfigured(settings), *demanded) if settings.sides[version].subnet}


def is_assignable(address: Address, settings: Settings) -> bool:
    """Return whether a network's settings allow allocating an address to a NIC."""
    side = settings.sides[address.version]
    if side.subnet is None or address not in side.subnet or not is_host(address, side.subnet):
        return False
    if settings.is_incus and address == last_usable(side.subnet):
        return False
    return address != side.router and (not side.ranges or any(address in each for each in side.ranges))
