# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keep a NIC from sending with an address that a rule trusts, in the rule's network and its peers.

Unlike port security, this leaves a NIC all addresses that belong to nobody and that no rule names.

OVN accepts a tracked reply before any ACL. A guest could open a connection from the receiver's address to a trusted one, and then forge
the reply. The rows therefore protect the addresses of all possible receivers too.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from ipaddress import ip_network

from ...model import northbound as nb
from ...model.edits import Members, Merge
from ...model.marks import SOURCE_GUARD_MARK
from ...model.rows import Ref, Row, row
from ...model.strings import quote
from ..acl.selectors import FROM_PORT, VERSIONS
from ..acl.splitting import value_set
from ..acl.trust import named_addresses, trusting_networks
from ..base.addresses import Address, Prefix, eui64
from ..base.names import Names
from ..base.refs import derived_marks, refs_of
from ..listener.addresses import listen_address
from ..listener.uplink_use import listeners
from ..state.document import Document, Network
from ..state.nic import Nic
from ..state.nic_addresses import extra_prefixes
from ..state.nic_addressing import Addressing, addressing, former_addressing
from ..state.settings import Settings

# The priorities, highest first. They are just above the stateless rows, so that few rules of the low-level modules rank below them.
OWN, TO_TRUSTING, TO_ROUTER, ASSIGNED, UNDECLARED, NAMED = PRIORITIES = range(7, 1, -1)
# A packet that a load balancer returns to its sender skips these rows, but reach/verdicts.py can only trace it from the sender's port.
NOT_HAIRPIN = "flags.loopback == 0"
LINK_LOCAL = ip_network("fe80::/64")
GROUP_ADDRESSES = (ip_network("224.0.0.0/4"), ip_network("255.255.255.255"), ip_network("ff00::/8"))
# What a guest may use besides the subnet, even if a rule names it. DHCP and MLD begin with the unspecified address.
ON_LINK = {4: ("0.0.0.0", "169.254.0.0/16"), 6: ("::", "fe80::/10")}


def source_guard_rows(network: Network, document: Document) -> list[Row]:
    """Return the rows of a network and all its NICs. The network's scopes delete those that are obsolete."""
    settings, trusting = network.settings, trusting_networks(network, document)
    mark = Row(refs_of(network.names).internal_switch, {"external_ids": Merge({SOURCE_GUARD_MARK: "true" if trusting else None})})
    if not trusting:
        return [mark]
    nics = [addressing(nic, document) for nic in document.nics_of(network.name)]
    assigned = {*_reserved(settings), *(prefix for here in nics for prefix in _assigned(here))}
    sets = [
        Row(_set(network.names, version), {"addresses": _texts(assigned, version), "external_ids": derived_marks(network.names)})
        for version in VERSIONS
    ]
    rules = [rule for version in VERSIONS for rule in _rules(network, trusting, version, document)]
    return [mark, *sets, *(_row(network.names, *rule) for rule in rules), *map(_own_row, nics)]


def guarded_nic_rows(nic: Nic, document: Document, *, is_deleted: bool = False) -> list[Row]:
    """Return the changes for one NIC of a guarded network that the task does not rewrite. This reads no peer."""
    if nic.network not in document.guarded:
        return []
    here, before = None if is_deleted else addressing(nic, document), former_addressing(nic, document)
    rows = [_own_row(here)] if here else []
    if before and all(each.ref != _own_row(before).ref for each in rows):
        rows.append(Row(_own_row(before).ref, link=_own_row(before).link, state="absent"))
    wanted = _assigned(here)
    gone = _assigned(before) - wanted
    if gone:
        gone -= _common_prefixes(nic.network, document)
    for version in VERSIONS:
        rows.append(Row(_set(nic.names, version), {"addresses": Members(_texts(wanted, version), _texts(gone, version))}))
    return rows


def _rules(network: Network, trusting: list[Network], version: int, document: Document) -> Iterator[tuple[int, str, str]]:
    """Yield the priority, match and action of the rows for sources that are not the sender's own."""
    names, settings, ip = network.names, network.settings, f"ip{version}"
    from_nic, to_router = f"inport == @{names.port_group}", f"eth.dst == {settings.mac}"
    sent = f"{from_nic} && {NOT_HAIRPIN}"
    assigned = f"{sent} && {ip}.src == ${_set(names, version).key[0]}"
    peers = [f"${each.names.routes(version)}" for each in trusting if each is not network]
    listening = sorted({str(address) for each in trusting for address in _listen_addresses(each, document) if address.version == version})
    own, named = f"${names.routes(version)}", named_addresses(network, version, document)
    is_trusting = network in trusting
    protected = [*([own] if is_trusting else []), *peers, *listening, *named]
    yield TO_TRUSTING, f"{assigned} && {to_router} && {ip}.dst == {value_set(protected)}", "drop"
    if peers or listening:
        yield TO_TRUSTING, f"{sent} && ct.new && {ip}.src == {value_set([*peers, *listening])} && {ip}.dst == {own}", "drop"
    if not is_trusting:
        return
    # A guest may forward the packets of its neighbors. The router drops sources from outside the network.
    yield TO_ROUTER, f"{from_nic} && {to_router} && {ip}", "allow"
    yield ASSIGNED, assigned, "drop"
    if named:
        on_link = [*(subnet for subnet in settings.subnets() if subnet.version == version), *ON_LINK[version]]
        yield UNDECLARED, f"{from_nic} && {ip}.src == {value_set(on_link)}", "allow"
        yield NAMED, f"{sent} && {ip}.src == {value_set(named)}", "drop"


def _listen_addresses(network: Network, document: Document) -> list[Address]:
    """Return the addresses of forwards and load balancers. A host that publishes a port replaces the sender's address."""
    addresses = [listen_address(each, document) for each in listeners(network.name, document) if not each.host]
    return list(filter(None, addresses))


def is_exempt(nic: Nic) -> bool:
    """Return whether a NIC may use any source address, because it sets port_security to false itself."""
    return nic.port_security is False


def _own_row(here: Addressing) -> Row:
    match, prefixes = f"inport == {quote(here.nic.port)}", _own(here)
    if not is_exempt(here.nic):
        sources = [f"ip{version}.src == {value_set(sorted(texts))}" for version in VERSIONS if (texts := _texts(prefixes, version))]
        match += f" && ({' || '.join(sources)})"
    return _row(here.nic.names, OWN, match, "allow")


def _own(here: Addressing) -> set[Prefix]:
    addresses = [*here.known, eui64(here.nic.mac, LINK_LOCAL)]
    return {*map(_host, addresses), *extra_prefixes(here.nic, here.settings), *here.nic.all_routes}


def _assigned(here: Addressing | None) -> set[Prefix]:
    """Return what other NICs may not use. A route around the whole subnet would take their undeclared addresses from them."""
    if here is None:
        return set()
    routers = [side.router for side in here.settings.sides.values() if side.router]
    wide = {route for route in here.nic.all_routes if not route.prefixlen or any(router in route for router in routers)}
    return _own(here) - wide


def _common_prefixes(name: str, document: Document) -> set[Prefix]:
    """Return the routes and shared addresses of a network's NICs, which several of them can have."""
    key = "routes and shared addresses", name
    if key not in document.cache:
        document.cache[key] = {prefix for nic in document.nics_of(name) for prefix in (*nic.all_routes, *map(_host, nic.shared))}
    return document.cache[key]


def _reserved(settings: Settings) -> Iterator[Prefix]:
    """Yield the router's addresses, and those at which every NIC receives."""
    yield from (*GROUP_ADDRESSES, _host(eui64(settings.mac, LINK_LOCAL)))
    yield from (_host(side.router) for side in settings.sides.values() if side.router)
    if (subnet := settings.sides[4].subnet) and subnet.num_addresses > 2:
        yield _host(subnet.broadcast_address)


def _host(address: Address) -> Prefix:
    return ip_network(address.packed)


def _texts(prefixes: Iterable[Prefix], version: int) -> frozenset[str]:
    return frozenset(str(each if each.num_addresses > 1 else each.network_address) for each in prefixes if each.version == version)


def _set(names: Names, version: int) -> Ref:
    return Ref(nb.ADDRESS_SET, (f"assigned_{names.port_group}_ip{version}",))


def _row(names: Names, priority: int, match: str, action: str) -> Row:
    columns = {"action": action, "external_ids": derived_marks(names)}
    return row(nb.ACL, (FROM_PORT, priority, match, None), columns, parent=refs_of(names).port_group)
