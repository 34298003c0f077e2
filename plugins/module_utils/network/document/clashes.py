# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Names that OVN knows once, and that follow from names of entries: no two entries may come to the same. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from itertools import permutations

from ...model import northbound as nb
from ..acl.address_set import set_name
from ..acl.rows import known_acls
from ..base.reading import Reading
from ..base.uses import Address
from ..state.acl import AddressSet
from ..state.document import Document
from ..state.peer import Peer
from ..state.settings import Settings
from .kinds import KINDS

SET, SWITCH_PORT, ROUTER_PORT = "an address set", "a switch port", "a router port"
Name = tuple[str, str]
TABLES = {SET: (nb.ADDRESS_SET, nb.PORT_GROUP), SWITCH_PORT: (nb.LOGICAL_SWITCH_PORT,), ROUTER_PORT: (nb.LOGICAL_ROUTER_PORT,)}


def look_at_names(touched: Iterable[Address], document: Document, former: Document) -> None:
    """At the entries that have names which others would get."""
    for address in touched:
        if address[0] == "networks":
            document.looks.at_users("network_nics", address)
        for what, name in _new_names(address, document, former):
            _look(what, name, document)


def check_leaving(touched: Iterable[Address], removed: Iterable[Address], readings: dict[Address, Reading], document: Document,
                  former: Document) -> None:
    """Note each entry that would get a name of one that goes: the row of that name cannot both go and come."""
    coming = {address: _new_names(address, document, former) for address in touched} if removed else {}
    leaving = {name: address for address in removed if any(coming.values()) and former.entries[address[0]].get(address[1])
               for name in _names(address, former)}
    for address, names in coming.items():
        taken = next((each for each in names if each in leaving), None)
        if taken:
            (what, name), (kind, identity) = taken, leaving[taken]
            readings[address].fault(_option(address, readings[address]), (
                f"this resource needs {what} named {name!r}, but that name belongs to {KINDS[kind].title} {' '.join(identity)}, which the "
                "same task deletes. Delete that resource in an earlier task, or choose another name."
            ))


def check_names(touched: Iterable[Address], readings: dict[Address, Reading], document: Document) -> None:
    """Note each entry that would have a name of another one."""
    holders: dict[Name, list[Address]] = {}
    for address in readings:
        for each in _names(address, document):
            holders.setdefault(each, []).append(address)
    for address in touched:
        for what, name in _names(address, document):
            other = next((each for each in holders[what, name] if each != address), None)
            if other:
                reading = readings[address]
                reading.fault(_option(address, reading), (
                    f"this resource needs {what} named {name!r}, but that name is already used by {readings[other].path}. "
                    "Choose another name for one of them."
                ))
                break


def _look(what: str, name: str, document: Document) -> None:
    """At the entry that has a name, where it has a row already."""
    for table in TABLES[what]:
        document.looks.at_name(table.name, name if table is not nb.PORT_GROUP else name.rpartition("_")[0])


def check_bases(given: Iterable[Address], removed: Iterable[Address], readings: dict[Address, Reading], document: Document) -> None:
    """Note each network that would get other names than it has: rows are known by their names, so the old ones would stay. And each
    new one that would have the names of one that goes: its rows cannot both go and come."""
    leaving = {there.names.base: there.name for address in removed if (there := _former_network(address, document))}
    for address in given:
        if address[0] != "networks":
            continue
        former, base = _former_network(address, document), document.entries["networks"][address[1]].names.base
        if former and former.names.base != base:
            readings[address].fault("base_name", (
                f"network {former.name} already uses {former.names.base!r} as the prefix of its OVN object names, and the prefix cannot "
                f"be changed to {base!r}. Remove the network first, or keep base_name {former.names.base!r}."
            ))
        elif not former and base in leaving:
            old = leaving[base]
            readings[address].fault("base_name", (
                f"one task cannot delete network {old} and also reuse its base_name {base!r} for another network. "
                f"Rename network {old} instead (renamed_from: {old}), delete it in an earlier task, or choose another base_name."
            ))


def _former_network(address: Address, document: Document) -> Settings | None:
    return document.former_network(address[1]) if address[0] == "networks" else None


def _option(address: Address, reading: Reading) -> str:
    """The option that its names follow from."""
    if reading.get("base_name"):
        return "base_name"
    return {"network_nics": "instance", "network_peers": "target_network"}.get(address[0], "name")


def _new_names(address: Address, document: Document, former: Document) -> list[Name]:
    """The names that an entry did not have before."""
    kept = set(_names(address, former)) if former.entries[address[0]].get(address[1]) else set()
    return [name for name in _names(address, document) if name not in kept]


def _names(address: Address, document: Document) -> Iterator[Name]:
    kind, identity = address
    yield from NAMES[kind](document.entries[kind][identity], document) if kind in NAMES else ()


def _of_groups(groups: Iterable[str]) -> Iterator[Name]:
    """OVN makes two address sets of each port group (ovn-nb(5), Address_Set)."""
    return ((SET, set_name(group, version)) for group in groups for version in (4, 6))


def _of_network(settings: Settings, document: Document) -> Iterator[Name]:
    """With the groups of its NICs' ACLs, as far as they were read: who would get one of these names looks whose it is."""
    names, network = settings.names, document.networks[settings.name]
    yield from ((SET, names.routes(version)) for version in (4, 6))
    yield from _of_groups([names.port_group, *(group for acl in known_acls(network, document) for group in document.acls[acl].groups_in(names))])
    yield from ((SWITCH_PORT, name) for name in (names.internal_switch_port, names.external_switch_port, names.provider_port))
    yield from ((SWITCH_PORT, name) for name in settings.host_ports())
    if settings.provider:
        yield SWITCH_PORT, names.localnet_port
    yield from ((ROUTER_PORT, name) for name in (names.internal_router_port, names.external_router_port))


def _of_set(address_set: AddressSet, document: Document) -> Iterator[Name]:
    return ((SET, set_name(address_set.base, version)) for version in (4, 6))


def _of_peer(peer: Peer, document: Document) -> Iterator[Name]:
    both = [document.networks[name].names for name in peer.identity if name in document.networks]
    return iter([(ROUTER_PORT, one.peer_port(two)) for one, two in permutations(both, 2)])


NAMES: dict[str, Callable[..., Iterator[Name]]] = {
    "networks": _of_network,
    "network_acls": lambda acl, document: _of_groups(acl.groups),
    "network_address_sets": _of_set,
    "network_nics": lambda nic, document: iter([(SWITCH_PORT, nic.port)]),
    "network_peers": _of_peer,
}
