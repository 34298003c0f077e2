# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a NIC must respect of its network and of everything else that is there."""

from __future__ import annotations

from ...errors import Lack, sure
from ...model.values import spelt
from ..acl.acl import check_acls
from ..acl.shadowing import warn_in_assignment
from ..base.addresses import Address, Prefix, is_host, lies_in
from ..base.reading import Reading
from ..listener.addresses import listeners_by_address, reserved
from ..listener.uplink_use import uses
from ..state.document import Document
from ..state.nic import Nic
from ..state.nic_addresses import unserved
from ..state.nic_addressing import addressing
from ..state.settings import Settings
from .migration import check_migration
from .neighbours import Neighbours, link_neighbours, neighbours
from .overrides import check_overrides
from .port_security import check_port_security
from .provider import check_provider_nic
from .shared_addresses import check_shared_addresses

VERSIONS = (4, 6)
# What needs an address of the NIC.
BEHIND = ("ipv{}_routes", "ipv{}_routes_external", "ipv{}_address_external")
# How many bits of an address may be left open where a router answers for each address: 64 addresses.
MOST_PUBLISHED_BITS = 6


def check_nic(nic: Nic, document: Document, reading: Reading) -> None:
    network = document.networks.get(nic.network)
    if network is None:
        reading.fault("network", Lack(f"there is no network {nic.network}. Create it first, or correct the name."))
        return
    others = neighbours(nic.network, document)
    _check_base(nic, reading)
    _check_identity(nic, others, reading)
    _check_mac(nic, network.settings, link_neighbours(network.settings, document), reading)
    if network.settings.provider:
        check_provider_nic(nic, network.settings, document, reading)
        check_overrides(nic, network.settings, reading)
    else:
        _check_overlay_nic(nic, network.settings, others, document, reading)
    check_acls(nic.acls, "security_acls", nic.network, document, reading)
    if not reading.is_remembered:
        warn_in_assignment(network, nic, document)


def _check_overlay_nic(nic: Nic, settings: Settings, others: Neighbours, document: Document, reading: Reading) -> None:
    _check_denied(nic, settings, reading)
    for version, address in nic.fixed.items():
        reading.checked(f"ipv{version}_address", _fixed, nic, version, address, document)
    _check_families(nic, settings, reading)
    _check_unserved(nic, settings, reading)
    _check_nesting(nic, others, reading)
    _check_routes(nic, settings, reading)
    _check_external(nic, settings, document, reading)
    _check_egress(nic, settings, document, reading)
    check_overrides(nic, settings, reading)
    check_migration(nic, document, reading)
    check_shared_addresses(nic, document, reading)
    check_port_security(addressing(nic, document), reading)


def _check_base(nic: Nic, reading: Reading) -> None:
    given = reading.get("base_name")
    if given and given != nic.names.base:
        reading.fault("base_name", (
            f"{given!r} differs from the base_name of network {nic.network}, which is {nic.names.base}. "
            "Omit the base_name option of the NIC."
        ))


def _check_identity(nic: Nic, others: Neighbours, reading: Reading) -> None:
    """One NIC of an instance in a network, and one instance of a name: DNS knows no case."""
    same = others.other(others.labels, nic.instance.lower(), nic)
    if same and same.instance != nic.instance:
        reading.fault("instance", (
            f"{nic.instance!r} and {same.instance!r} would have the same DNS name in network {nic.network}. Rename one of the instances."
        ))
    beside = next((each for each in others.instances[nic.instance] if each.identity != nic.identity and not each.nested), None)
    if beside and not nic.nested:
        reading.fault("name", (
            f"instance {nic.instance} already has NIC {beside.device} in network {nic.network}. "
            "Choose another network, or use the nested option to make this NIC a VLAN interface on the existing NIC."
        ))
    holder = others.other(others.ports, nic.port, nic)
    if holder:
        reading.fault("instance_id", (
            f"the port name {nic.port} is already used by NIC {holder.instance} {holder.device}. Change the instance ID or the NIC name."
        ))


def _check_mac(nic: Nic, settings: Settings, others: Neighbours, reading: Reading) -> None:
    holder = others.other(others.macs, nic.mac, nic)
    if holder or nic.mac == settings.mac:
        who = f"NIC {holder.instance} {holder.device}" if holder else "the router"
        where = f"network {holder.network} on the same uplink" if holder and holder.network != nic.network else "the same network"
        reading.fault("hwaddr", f"{nic.mac} is in use by {who} in {where}. Choose another MAC address.")


def _check_denied(nic: Nic, settings: Settings, reading: Reading) -> None:
    """A family in which the NIC shall have no address, and the other one."""
    for version in VERSIONS:
        if version in _left_open(nic, settings):
            reading.fault(f"ipv{version}_address", (
                f"this option must be none or a static address when ipv{6 if version == 4 else 4}_address is none. "
                "Dynamic allocation always assigns the IPv4 and IPv6 addresses together."
            ))
        for option in BEHIND if version in nic.denied else ():
            if reading.get(option.format(version)):
                reading.fault(option.format(version), (
                    f"this option cannot be used with ipv{version}_address: none. Remove this option, or assign an address to the NIC."
                ))


def _left_open(nic: Nic, settings: Settings) -> set[int]:
    """The families in which OVN would have to choose an address while it must give none in the other."""
    families = {version for version in VERSIONS if settings.sides[version].subnet}
    return families - nic.denied - nic.fixed.keys() if families & nic.denied else set()


def _check_unserved(nic: Nic, settings: Settings, reading: Reading) -> None:
    """What is behind a NIC needs an address of it, and not everywhere does OVN choose one."""
    for version in sorted(unserved(nic, settings) - nic.denied):
        for option in BEHIND if settings.sides[version].subnet else ():
            if reading.get(option.format(version)):
                reading.fault(option.format(version), (
                    f"this option needs an IPv{version} address on the NIC, but no dynamic addresses are allocated in "
                    f"{settings.sides[version].subnet}. Set ipv{version}_address, or remove this option."
                ))


def _fixed(nic: Nic, version: int, address: Address, document: Document) -> None:
    """Raises ValueError with the rule that a fixed address breaks. Incus looks at neither switch of DHCP."""
    settings = document.networks[nic.network].settings
    side = settings.sides[version]
    subnet = side.subnet
    if subnet is None:
        raise ValueError(f"{address} cannot be used, because the network has no IPv{version} subnet. Remove the address.")
    if address not in subnet:
        raise ValueError(f"{address} is outside the network's subnet {subnet}. Choose an address inside that subnet.")
    if address == side.router or not is_host(address, subnet):
        raise ValueError(f"{address} is the router, network or broadcast address of the subnet. Choose another address.")
    if version == 4 and not side.dhcp and not settings.is_incus:
        raise ValueError(f"the static address {address} requires DHCP. Set ipv4_dhcp: true on the network.")
    if version == 6 and not settings.stateful and not settings.is_incus:
        raise ValueError(f"the static address {address} requires stateful DHCPv6. Set ipv6_dhcp_stateful: true on the network.")
    if address in reserved(nic.network, document):
        raise ValueError(f"{address} is reserved for a forward or a load balancer of network {nic.network}. Choose another address.")
    others = neighbours(nic.network, document)
    holder = others.other(others.addresses, spelt(address), nic)
    if holder:
        raise ValueError(f"{address} is in use by NIC {holder.instance} {holder.device}. Choose another address.")


def _check_families(nic: Nic, settings: Settings, reading: Reading) -> None:
    if 6 in nic.fixed and 4 not in {*nic.fixed, *nic.denied} and settings.sides[4].subnet:
        reading.fault("ipv6_address", (
            f"the static address {nic.fixed[6]} needs ipv4_address to be a static address or none. "
            "A static IPv6 address cannot be combined with a dynamic IPv4 address."
        ))


def _check_nesting(nic: Nic, others: Neighbours, reading: Reading) -> None:
    if nic.nested is None:
        if nic.vlan is not None:
            reading.fault("vlan", (
                f"VLAN {nic.vlan} can only be set on a nested NIC. "
                "Set the nested option to the name of the parent NIC, or remove the vlan option."
            ))
        return
    parent = next((each for each in others.instances[nic.instance] if each.device == nic.nested and each.identity != nic.identity), None)
    if parent is None:
        reading.fault("nested", (
            f"instance {nic.instance} has no NIC {nic.nested} in network {nic.network}. Create it first, or correct the name."
        ))
    elif parent.nested:
        reading.fault("nested", f"the parent NIC {nic.nested} is nested in {parent.nested} itself. Choose a parent NIC that is not nested.")
    if nic.vlan is None:
        reading.fault("vlan", "this option is required for a nested NIC. Set a VLAN ID from 1 to 4095 that is unique on the parent NIC.")
    for each in others.instances[nic.instance] if parent else ():
        if each.identity != nic.identity and each.nested == nic.nested and each.vlan == nic.vlan:
            reading.fault("vlan", f"VLAN {nic.vlan} on {nic.nested} is already used by NIC {each.device}. Choose another VLAN ID.")


def _check_routes(nic: Nic, settings: Settings, reading: Reading) -> None:
    """Validate the routes against the NIC's own network. document/destinations.py compares them with other NICs and with peers."""
    for version in VERSIONS if nic.all_routes else ():
        for option, prefixes in ((f"ipv{version}_routes", nic.routes), (f"ipv{version}_routes_external", nic.external)):
            for index, prefix in enumerate(prefixes[version]):
                reading.checked(f"{option}[{index}]", _route, prefix, settings)


def _route(prefix: Prefix, settings: Settings) -> None:
    """Raises ValueError where a route could not lead to the NIC, or would lead astray what is not behind it."""
    if settings.sides[prefix.version].subnet is None:
        raise ValueError(f"{prefix} cannot be routed to the NIC: the network has no IPv{prefix.version} subnet. Remove the route.")
    for subnet in settings.subnets():
        if subnet.overlaps(prefix):
            raise ValueError(f"{prefix} overlaps {subnet}, which is the network's subnet. Choose a prefix outside that subnet.")
    gateway = settings.uplink.sides[prefix.version].gateway if settings.uplink else None
    if gateway and gateway.ip in prefix:
        raise ValueError(f"{prefix} contains {gateway.ip}, the uplink's gateway. Choose a prefix that excludes the gateway.")


def _check_external(nic: Nic, settings: Settings, document: Document, reading: Reading) -> None:
    for version in VERSIONS:
        for index, prefix in enumerate(nic.external[version]):
            where = f"ipv{version}_routes_external[{index}]"
            if settings.uplink is None:
                reading.fault(where, (
                    f"the external route {prefix} needs an uplink, but network {nic.network} has none. Use ipv{version}_routes instead."
                ))
            else:
                reading.checked(where, _external, nic, prefix, settings, document)


def _external(nic: Nic, prefix: Prefix, settings: Settings, document: Document) -> None:
    """Raises ValueError with the rule that a route known outside breaks."""
    uplink, version = sure(settings.uplink), prefix.version
    side = uplink.sides[version]
    near = settings.is_incus and side.gateway and lies_in(prefix, side.gateway.network)
    if not (near or side.routed(prefix)):
        listed = ", ".join(map(str, side.routes)) or "none"
        raise ValueError(
            f"{prefix} is outside the routes of uplink {uplink.name} (ipv{version}_routes: {listed}). "
            "Choose a prefix within those routes, or add this prefix to them."
        )
    for option, ranges in (("ovn_ranges, reserved for OVN routers", side.ranges), ("dhcp_ranges, reserved for DHCP clients", side.leased)):
        for each in ranges:
            if prefix[0] in each or each.first in prefix:
                raise ValueError(f"{prefix} overlaps the range {each} in the uplink's ipv{version}_{option}. Choose another prefix.")
    if not uplink.is_routed and prefix.max_prefixlen - prefix.prefixlen > MOST_PUBLISHED_BITS:
        raise ValueError(
            f"{prefix} is too large for ovn_ingress_mode: l2proxy, which proxies each address separately. "
            f"Use a /{prefix.max_prefixlen - MOST_PUBLISHED_BITS} or a smaller subnet, or set ovn_ingress_mode: routed on the uplink."
        )
    for use in uses(uplink, prefix, document, publishes=True):
        own = use.entry == ("network_nics", nic.identity) or use.network == nic.network and use.is_source
        if not own and not uplink.anycast(version):
            raise ValueError(f"{prefix} overlaps {use.prefix}, which is already in use by {use.who}. Choose another prefix.")


def _check_egress(nic: Nic, settings: Settings, document: Document, reading: Reading) -> None:
    for version, address in nic.egress.items():
        option = f"ipv{version}_address_external"
        heard = [each for each in listeners_by_address(nic.network, document).get(address, ()) if not each.host]
        if settings.uplink is None:
            reading.fault(option, f"the external address {address} needs an uplink, but network {nic.network} has none. Remove this option.")
        elif settings.sides[version].subnet is None:
            reading.fault(option, f"{address} cannot be used, because the network has no IPv{version} subnet. Remove this option.")
        elif not heard:
            reading.fault(option, (
                f"{address} is not the listen address of any forward or load balancer in network {nic.network}. "
                "Create a forward or a load balancer with that listen_address first. You can create it without targets."
            ))
