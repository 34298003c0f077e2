# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a NIC must respect of its network and of everything else that is there."""

from __future__ import annotations

from ...errors import Lack, sure
from ...model.values import spelt
from ..acl.acl import check_acls
from ..base.addresses import Address, Prefix, is_host, lies_in
from ..base.reading import Reading
from ..listener.addresses import listen_address, reserved
from ..listener.uplink_use import listeners, uses
from ..state.document import Document
from ..state.nic import Nic
from ..state.nic_addresses import unserved
from ..state.settings import Settings
from .capacity import check_capacity_for
from .neighbours import Neighbours, neighbours

VERSIONS = (4, 6)
# What needs an address of the NIC.
BEHIND = ("ipv{}_routes", "ipv{}_routes_external", "ipv{}_address_external")
# How many bits of an address may be left open where a router answers for each address: 64 addresses.
MOST_PUBLISHED_BITS = 6


def check_nic(nic: Nic, document: Document, reading: Reading) -> None:
    network = document.networks.get(nic.network)
    if network is None:
        reading.fault("network", Lack(f"there is no network {nic.network}. Make it first, or correct the name."))
        return
    others = neighbours(nic.network, document)
    _check_base(nic, reading)
    _check_identity(nic, others, reading)
    _check_mac(nic, network.settings, others, reading)
    _check_denied(nic, network.settings, reading)
    for version, address in nic.fixed.items():
        reading.checked(f"ipv{version}_address", _fixed, nic, version, address, document)
    _check_families(nic, network.settings, reading)
    _check_unserved(nic, network.settings, reading)
    check_capacity_for(nic, document, reading)
    _check_nesting(nic, others, reading)
    _check_routes(nic, network.settings, others, document, reading)
    _check_external(nic, network.settings, document, reading)
    _check_egress(nic, network.settings, document, reading)
    check_acls(nic.acls, "security_acls", nic.network, document, reading)


def _check_base(nic: Nic, reading: Reading) -> None:
    given = reading.get("base_name")
    if given and given != nic.names.base:
        reading.fault("base_name", f"{given!r} is not the base name of network {nic.network}, which is {nic.names.base}. Leave it out.")


def _check_identity(nic: Nic, others: Neighbours, reading: Reading) -> None:
    """One NIC of an instance in a network, and one instance of a name: DNS knows no case."""
    same = others.other(others.labels, nic.instance.lower(), nic)
    if same and same.instance != nic.instance:
        reading.fault("instance", f"{nic.instance!r} and {same.instance!r} are one name in DNS, and both are in network {nic.network}. "
                                  "Rename one.")
    beside = next((each for each in others.instances[nic.instance] if each.identity != nic.identity and not each.nested), None)
    if beside and not nic.nested:
        reading.fault("name", f"instance {nic.instance} has a NIC in network {nic.network} already: {beside.device}. Choose another "
                              "network, or make one NIC nested in the other.")
    holder = others.other(others.ports, nic.port, nic)
    if holder:
        reading.fault("instance_id", f"{nic.port} would be the port of NIC {holder.instance} {holder.device} too. Choose other names.")


def _check_mac(nic: Nic, settings: Settings, others: Neighbours, reading: Reading) -> None:
    holder = others.other(others.macs, nic.mac, nic)
    if holder or nic.mac == settings.mac:
        who = f"NIC {holder.instance} {holder.device}" if holder else "the router"
        reading.fault("hwaddr", f"{nic.mac} is in use by {who} in the same network. Choose another.")


def _check_denied(nic: Nic, settings: Settings, reading: Reading) -> None:
    """A family in which the NIC shall have no address, and the other one."""
    for version in VERSIONS:
        if version in _left_open(nic, settings):
            reading.fault(f"ipv{version}_address", "must be none too, or an address: OVN assigns addresses in both families or in none.")
        for option in BEHIND if version in nic.denied else ():
            if reading.get(option.format(version)):
                reading.fault(option.format(version), "needs an address of the NIC, which has none. Leave this out, or give it addresses.")


def _left_open(nic: Nic, settings: Settings) -> set[int]:
    """The families in which OVN would have to choose an address while it must give none in the other."""
    families = {version for version in VERSIONS if settings.sides[version].subnet}
    return families - nic.denied - nic.fixed.keys() if families & nic.denied else set()


def _check_unserved(nic: Nic, settings: Settings, reading: Reading) -> None:
    """What is behind a NIC needs an address of it, and not everywhere does OVN choose one."""
    for version in sorted(unserved(nic, settings) - nic.denied):
        for option in BEHIND if settings.sides[version].subnet else ():
            if reading.get(option.format(version)):
                reading.fault(option.format(version), f"needs an IPv{version} address of the NIC, and OVN chooses none in "
                              f"{settings.sides[version].subnet}. Give ipv{version}_address, or leave this out.")


def _fixed(nic: Nic, version: int, address: Address, document: Document) -> None:
    """Raises ValueError with the rule that a fixed address breaks. Incus looks at neither switch of DHCP."""
    settings = document.networks[nic.network].settings
    side = settings.sides[version]
    subnet = side.subnet
    if subnet is None:
        raise ValueError(f"{address} is of no use: the network has no IPv{version} subnet. Leave the address out.")
    if address not in subnet:
        raise ValueError(f"{address} does not lie in the network's subnet {subnet}.")
    if address == side.router or not is_host(address, subnet):
        raise ValueError(f"{address} is the router's, the network's or the broadcast address. Choose another.")
    if version == 4 and not side.dhcp and not settings.is_incus:
        raise ValueError(f"{address} would be handed out by DHCP, which is off: set the network's ipv4_dhcp.")
    if version == 6 and not settings.stateful and not settings.is_incus:
        raise ValueError(f"{address} would be handed out by DHCPv6: set the network's ipv6_dhcp_stateful.")
    if address in reserved(nic.network, document):
        raise ValueError(f"{address} is kept for a forward or a load balancer of network {nic.network}. Choose another.")
    others = neighbours(nic.network, document)
    holder = others.other(others.addresses, spelt(address), nic)
    if holder:
        raise ValueError(f"{address} is in use by NIC {holder.instance} {holder.device}. Choose another.")


def _check_families(nic: Nic, settings: Settings, reading: Reading) -> None:
    if 6 in nic.fixed and 4 not in {*nic.fixed, *nic.denied} and settings.sides[4].subnet:
        reading.fault("ipv6_address", f"{nic.fixed[6]} needs ipv4_address too, an address or none: OVN cannot assign one family and fix the "
                                      "other.")


def _check_nesting(nic: Nic, others: Neighbours, reading: Reading) -> None:
    if nic.nested is None:
        if nic.vlan is not None:
            reading.fault("vlan", f"{nic.vlan} is for a NIC that is nested in another. Say in which with nested, or leave it out.")
        return
    parent = next((each for each in others.instances[nic.instance] if each.device == nic.nested and each.identity != nic.identity), None)
    if parent is None:
        reading.fault("nested", f"instance {nic.instance} has no NIC {nic.nested} in network {nic.network}. Make it first, or correct "
                                "the name.")
    elif parent.nested:
        reading.fault("nested", f"{nic.nested} is nested in {parent.nested} itself. Name a NIC that is not.")
    if nic.vlan is None:
        reading.fault("vlan", "must be given with nested, 1 to 4095: the VLAN that tells this NIC from others inside the same one.")
    for each in others.instances[nic.instance] if parent else ():
        if each.identity != nic.identity and each.nested == nic.nested and each.vlan == nic.vlan:
            reading.fault("vlan", f"{nic.vlan} is the VLAN of {each.device} inside {nic.nested} already. Choose another.")


def _check_routes(nic: Nic, settings: Settings, others: Neighbours, document: Document, reading: Reading) -> None:
    if nic.all_routes:
        taken = [(subnet, "the network's subnet") for subnet in settings.subnets()]
        for _peer, other in document.peers_of(nic.network):
            taken += [(subnet, f"the subnet of its peer {other.name}") for subnet in other.settings.subnets()]
        for version in VERSIONS:
            for option, prefixes in ((f"ipv{version}_routes", nic.routes), (f"ipv{version}_routes_external", nic.external)):
                for index, prefix in enumerate(prefixes[version]):
                    reading.checked(f"{option}[{index}]", _route, prefix, settings, taken)
            _check_duplicates(nic, version, others, reading)


def _check_duplicates(nic: Nic, version: int, others: Neighbours, reading: Reading) -> None:
    for index, prefix in enumerate(nic.routes[version]):
        holder = others.other(others.routes, prefix, nic)
        if holder:
            reading.fault(f"ipv{version}_routes[{index}]", f"{prefix} is behind NIC {holder.instance} {holder.device} already. Keep one.")


def _route(prefix: Prefix, settings: Settings, taken: list[tuple[Prefix, str]]) -> None:
    """Raises ValueError where a route could not lead to the NIC, or would lead astray what is not behind it."""
    if settings.sides[prefix.version].subnet is None:
        raise ValueError(f"{prefix} cannot be routed to the NIC: the network has no IPv{prefix.version} subnet. Leave it out.")
    for subnet, what in taken:
        if subnet.overlaps(prefix):
            raise ValueError(f"{prefix} overlaps {subnet}, {what}. Choose a prefix beside it.")
    gateway = settings.uplink.sides[prefix.version].gateway if settings.uplink else None
    if gateway and gateway.ip in prefix:
        raise ValueError(f"{prefix} holds {gateway.ip}, the uplink's gateway, which is not behind the NIC. Choose a prefix without it.")


def _check_external(nic: Nic, settings: Settings, document: Document, reading: Reading) -> None:
    for version in VERSIONS:
        for index, prefix in enumerate(nic.external[version]):
            where = f"ipv{version}_routes_external[{index}]"
            if settings.uplink is None:
                reading.fault(where, f"{prefix} can be reached through an uplink only, and network {nic.network} has none. "
                                     f"Write it to ipv{version}_routes.")
            else:
                reading.checked(where, _external, nic, prefix, settings, document)


def _external(nic: Nic, prefix: Prefix, settings: Settings, document: Document) -> None:
    """Raises ValueError with the rule that a route known outside breaks."""
    uplink, version = sure(settings.uplink), prefix.version
    side = uplink.sides[version]
    near = settings.is_incus and side.gateway and lies_in(prefix, side.gateway.network)
    if not (near or side.routed(prefix)):
        listed = ", ".join(map(str, side.routes)) or "none"
        raise ValueError(f"{prefix} does not lie in what is routed to uplink {uplink.name} (ipv{version}_routes: {listed}).")
    for option, ranges in (("ovn_ranges, which are for routers", side.ranges), ("dhcp_ranges, which others are given", side.leased)):
        for each in ranges:
            if prefix[0] in each or each.first in prefix:
                raise ValueError(f"{prefix} overlaps {each} of the uplink's ipv{version}_{option}. Choose another.")
    if not uplink.is_routed and prefix.max_prefixlen - prefix.prefixlen > MOST_PUBLISHED_BITS:
        raise ValueError(f"{prefix} is too large: with ovn_ingress_mode l2proxy the router answers for each address, for a "
                         f"/{prefix.max_prefixlen - MOST_PUBLISHED_BITS} at most.")
    for use in uses(uplink, prefix, document, publishes=True):
        own = use.entry == ("network_nics", nic.identity) or use.network == nic.network and use.is_source
        if not own and not uplink.anycast(version):
            raise ValueError(f"{prefix} overlaps {use.prefix} of {use.who}. Choose another.")


def _check_egress(nic: Nic, settings: Settings, document: Document, reading: Reading) -> None:
    for version, address in nic.egress.items():
        option = f"ipv{version}_address_external"
        heard = [listen_address(each, document) for each in listeners(nic.network, document)]
        if settings.uplink is None:
            reading.fault(option, f"{address} is an address on an uplink, and network {nic.network} has none. Leave it out.")
        elif settings.sides[version].subnet is None:
            reading.fault(option, f"{address} is of no use: the network has no IPv{version} subnet. Leave it out.")
        elif address not in heard:
            reading.fault(option, f"{address} is no address of network {nic.network} on the uplink. Make a forward or a load balancer "
                                  "with that listen_address first; it needs no targets.")
