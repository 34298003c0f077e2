# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Port security: limit a NIC to its own addresses, and keep it from acting as a DHCP server or an IPv6 router."""

from __future__ import annotations

from functools import lru_cache

from ...model import northbound as nb
from ...model.edits import Members
from ...model.meters import NEVER_REFILLED
from ...model.rows import Ref, Row, row
from ..base.addresses import Address, Prefix, eui64
from ..base.names import Names
from ..base.reading import Reading
from ..base.refs import derived_marks, refs_of
from ..state.derived import derived
from ..state.document import Document
from ..state.nic_addresses import extra_prefixes, has_port_security, is_strict
from ..state.nic_addressing import Addressing, addressing
from ..state.random_addresses import LINK_LOCAL, link_local_prefixes, subnet_prefixes
from ..state.settings import Settings
from .guest_routes import ANYWHERE, sibling_nics

PRIORITY = 32767
# With a MAC address alone, OVN 23.03 drops neighbor advertisements.
ANY_ADDRESS = {4: ["0.0.0.0/0"], 6: ["::/0", "fe80::/64"]}
DHCP_REPLIES = "(ip4 && udp.dst == 68) || (ip6 && udp.dst == 546)"
# OVN accepts router advertisements before any ACL, so only a meter can drop them.
# An MLD report without a source address uses up what it passes when an instance starts. The instance repeats it once it has an address.
ADVERTISEMENTS = "icmp6.type == 134 || (icmp6.type == 143 && ip6.src == ::)"


def check_port_security(here: Addressing, reading: Reading) -> None:
    """Record an error if port_security: true would cut off a NIC, or could not limit it. For the default, see security_conflicts.py."""
    if not is_strict(here.nic, here.settings) or reading.faults:
        return
    nic = here.nic
    value = "true" if nic.port_security else f"true (the default of network {nic.network})"
    lacks_ipv4 = here.settings.sides[4].subnet and 4 not in nic.denied and all(address.version != 4 for address in here.known)
    if nic.promiscuous:
        reading.fault(
            "port_security",
            f"{value} limits the NIC to one MAC address, which conflicts with security_promiscuous. Set one of them to false on the NIC.",
        )
    elif not here.settings.provider and (lacks_ipv4 or not _declared(here)):
        reading.fault(
            "port_security",
            f"{value} limits the NIC to its assigned addresses, but it has no {'IPv4' if lacks_ipv4 else 'IP'} address. "
            "Assign one or enable DHCP on the network, or set port_security: false on the NIC.",
        )


def port_security_columns(here: Addressing, before: Addressing | None, document: Document) -> dict[str, list[str]]:
    """Return the port_security column of a NIC's port. The column is not managed unless the NIC has or had port security."""
    if here.settings.provider and here.nic.promiscuous:
        return {"port_security": []}
    if here.settings.provider:  # rules identify these NICs by MAC address, so that is always enforced
        entry = " ".join([here.nic.mac, *_allowed_on_provider(here, 4), *_allowed_on_provider(here, 6)])
        # If every entry has IP addresses, OVN drops all protocols but IP and ARP, including its own RARP announcement of the port.
        return {"port_security": [entry] if _is_secured(here) else [entry, here.nic.mac]}
    if _is_secured(here):
        allowed = dict.fromkeys([*_declared(here), *map(str, _of_siblings(here, document))])
        return {"port_security": [" ".join([here.nic.mac, *allowed, *_spelled(_undeclared(here, document))])]}
    return {"port_security": []} if _is_secured(before) else {}


def secured_member_rows(here: Addressing, before: Addressing | None, port: Ref, document: Document) -> list[Row]:
    """Return the change to the network's group of secured ports."""
    if _is_secured(here):
        return [Row(refs_of(here.nic.names).secured_group, {"ports": Members(add=frozenset([port]))}), _meter(here.nic.names)]
    if _is_secured(before) and uses_port_security(here.nic.network, document):  # otherwise the network deletes the group
        return [Row(refs_of(here.nic.names).secured_group, {"ports": Members(remove=frozenset([port]))})]
    return []


def own_addresses(here: Addressing) -> list[Address]:
    """Return the single addresses that a NIC has or shares, including those that follow from its MAC address."""
    singles = [prefix[0] for prefix in extra_prefixes(here.nic, here.settings) if prefix.num_addresses == 1]
    return [*here.known, *singles, eui64(here.nic.mac, LINK_LOCAL)]


def can_use(here: Addressing, address: Address, document: Document) -> bool:
    """Return whether port security lets a NIC of an overlay network use an address."""
    if not _is_secured(here) or address in (*own_addresses(here), *_of_siblings(here, document)):
        return True
    return any(address in prefix for prefix in (*here.nic.all_routes, *_undeclared(here, document)))


def uses_port_security(name: str, document: Document) -> bool:
    """Return whether a network needs the group of secured ports. With the default, it has it before its first NIC."""
    key = "port security", name
    if key not in document.cache:
        network = document.networks.get(name)
        document.cache[key] = network is not None and (
            network.settings.secures_nics or any(nic.port_security for nic in document.nics_of(name))
        )
    return document.cache[key]


def port_security_rows(settings: Settings, document: Document) -> list[Row]:
    """Return a network's group of secured ports and its filters. A QoS row for each NIC would make ovn-northd recompute."""
    if not uses_port_security(settings.name, document):
        return []
    group, marks = refs_of(settings.names).secured_group, {"external_ids": derived_marks(settings.names)}
    secured = f"inport == @{group.key[0]}"
    return [
        row(nb.PORT_GROUP, group.key, {**marks}),
        row(nb.ACL, ("from-lport", PRIORITY, f"{secured} && ({DHCP_REPLIES})", None), {"action": "drop", **marks}, parent=group),
        *([_meter(settings.names)] if has_secured_nics(settings.name, document) else []),
    ]


@derived
def has_secured_nics(name: str, document: Document) -> bool:
    """Return whether a network's group of secured ports has members."""
    network = document.networks.get(name)
    return network is not None and any(has_port_security(nic, network.settings) for nic in document.nics_of(name))


def _meter(names: Names) -> Row:
    """Return the filter of router advertisements. OVN cannot parse its match while the group is empty."""
    key = "from-lport", PRIORITY, f"inport == @{refs_of(names).secured_group.key[0]} && ({ADVERTISEMENTS})"
    return row(nb.QOS, key, {"bandwidth": NEVER_REFILLED, "external_ids": derived_marks(names)}, parent=refs_of(names).internal_switch)


def _is_secured(here: Addressing | None) -> bool:
    return here is not None and has_port_security(here.nic, here.settings)


def _declared(here: Addressing) -> list[str]:
    """Return the NIC's addresses and prefixes."""
    extras = extra_prefixes(here.nic, here.settings)
    allowed: list[Address | Prefix] = [*here.known, *(prefix if prefix.num_addresses > 1 else prefix[0] for prefix in extras)]
    # With any IPv6 address, OVN adds the link-local one. However, 23.03 then drops the advertisements for it.
    if not is_strict(here.nic, here.settings) or any(each.version == 6 for each in allowed):
        allowed.append(eui64(here.nic.mac, LINK_LOCAL))
    return list(dict.fromkeys(map(str, allowed)))


def _of_siblings(here: Addressing, document: Document) -> list[Address]:
    """Return the addresses of the instance's other NICs that the default permits, because a guest replies through its shortest route."""
    if is_strict(here.nic, here.settings):
        return []
    siblings = [addressing(nic, document) for nic in sibling_nics(here.nic, document)]
    return sorted({address for each in siblings for address in own_addresses(each) if not address.is_link_local}, key=str)


def _undeclared(here: Addressing, document: Document) -> tuple[Prefix, ...]:
    """Return what the default permits besides: random IPv6 addresses, and all addresses of a family that OVN does not manage."""
    settings = here.settings
    if is_strict(here.nic, settings):
        return ()
    ipv4 = () if settings.sides[4].subnet else (ANYWHERE[4],)
    if not settings.sides[6].subnet and settings.host_ports():  # a router outside OVN may advertise a prefix
        return (*ipv4, ANYWHERE[6], LINK_LOCAL)
    return (*ipv4, *link_local_prefixes(settings), *(() if 6 in here.nic.denied else subnet_prefixes(settings, document)))


@lru_cache(maxsize=16)
def _spelled(prefixes: tuple[Prefix, ...]) -> tuple[str, ...]:
    return tuple(map(str, prefixes))


def _allowed_on_provider(here: Addressing, version: int) -> list[str]:
    """Return what a NIC of a provider network may use in one family. Only a static address or none limits it."""
    nic, subnet = here.nic, here.settings.instance_subnet(version)
    if _is_secured(here) and version in nic.denied:
        return []
    if not (_is_secured(here) and subnet and version in nic.fixed):
        return ANY_ADDRESS[version]
    address = nic.fixed[version]
    # The prefix length admits the subnet's broadcasts. Without host bits, as in a /31, it would admit the whole subnet.
    own = f"{address}/{subnet.prefixlen}" if version == 4 and address != subnet[0] else address
    slaac = [eui64(nic.mac, subnet)] if subnet.prefixlen == 64 else []
    link_local = [eui64(nic.mac, LINK_LOCAL)] if version == 6 else []
    return list(dict.fromkeys(map(str, [own, *slaac, *link_local, *(each for each in nic.shared if each.version == version)])))
