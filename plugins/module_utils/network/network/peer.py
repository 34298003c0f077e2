# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Peers: two networks that reach each other directly, router to router. One entry makes both sides. Pure."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator

from ...errors import Lack, sure
from ...model import northbound as nb
from ...model import values
from ...model.edits import Merge
from ...model.marks import DERIVED_MARK, PEER_MARK
from ...model.rows import Link, Row, Scope, row
from ..acl.members import own_prefixes
from ..acl.rows import acls_in_force
from ..acl.spoofing import SPOOFING_PRIORITY, transit_matches
from ..base.addresses import Prefix
from ..base.reading import Reading
from ..base.refs import Refs, refs_of
from ..state.document import Document, Network
from ..state.nic_addressing import addressing
from ..state.peer import Peer
from .dns_replies import peer_reply_rows
from .router import DROP_PRIORITY

TABLES = (nb.LOGICAL_ROUTER_PORT, nb.STATIC_ROUTE, nb.ROUTER_POLICY)


def read_peer(reading: Reading, _things: dict | None = None) -> Peer:
    """The peer of an entry; what is wrong with it goes to the reading."""
    peer = Peer(reading.get("network"), reading.get("target_network"), reading.options)
    if peer.network == peer.target_network:
        reading.fault("target_network", f"network {peer.network} cannot be peered with itself. Choose another network.")
    return peer


def check_peer(peer: Peer, document: Document, reading: Reading) -> None:
    """The rules that need the others: both networks exist and share an IP version. document/destinations.py checks for overlaps."""
    both = [(option, getattr(peer, option)) for option in ("network", "target_network")]
    for option, name in both:
        if name not in document.networks:
            reading.fault(option, Lack(f"there is no network {name}. Create it first, or correct the name."))
    if any(name not in document.networks for _option, name in both):
        return
    one, two = (document.networks[name] for _option, name in both)
    if providers := [(option, name) for option, name in both if document.networks[name].settings.provider]:
        option, name = providers[0]
        reading.fault(option, f"{name} is a provider network, which has no router to peer. Other networks reach it through their uplink.")
    elif not _families(one, two):
        reading.fault("target_network", f"networks {one.name} and {two.name} have no IP version in common. Configure IPv4 or IPv6 on both.")


def _families(one: Network, two: Network) -> list[int]:
    """The address families that both have. The others are not routed: there would be no way back."""
    return [version for version in (4, 6) if one.settings.sides[version].subnet and two.settings.sides[version].subnet]


def peer_rows(peer: Peer, document: Document) -> list[Row]:
    """Both sides."""
    one, two = document.networks[peer.network], document.networks[peer.target_network]
    return [row for local, remote in ((one, two), (two, one)) for row in _side(peer, local, remote, document)]


def _side(peer: Peer, local: Network, remote: Network, document: Document) -> Iterator[Row]:
    """A router's port to the other router, its routes to what is there, and no way in for those who pretend to be from there."""
    router, port = Refs(local.names).router, local.names.peer_port(remote.names)
    mark = _mark(peer, document)
    yield row(nb.LOGICAL_ROUTER_PORT, (port,), {
        "mac": local.settings.mac,
        "networks": [str(ipaddress.ip_network(side.router)) for side in local.settings.sides.values() if side.router],
        "peer": remote.names.peer_port(local.names),
        "external_ids": Merge({**mark, **peer.memory()}),
    }, parent=router)
    for prefix in dict.fromkeys(_behind(remote, _families(local, remote), document)):
        yield row(nb.STATIC_ROUTE, (values.prefix(str(prefix)), str(remote.settings.sides[prefix.version].router)), {
            "output_port": port,
            "external_ids": Merge(mark),
        }, parent=router)
    for match in _spoofed(local, remote, port):
        yield row(nb.ROUTER_POLICY, (DROP_PRIORITY, match), {"action": "drop", "external_ids": Merge(mark)}, parent=router)
    yield from peer_reply_rows(local, remote, document.observed, Merge(mark))
    if not remote.settings.allows_direct_routing or acls_in_force(remote, document):
        for match in transit_matches(local, own_prefixes(local, document), own_prefixes(remote, document)):
            yield row(nb.ROUTER_POLICY, (SPOOFING_PRIORITY, f"{match} // {port}"), {
                "action": "drop",
                "external_ids": Merge({**mark, DERIVED_MARK: "true"}),
            }, parent=router)


def _behind(network: Network, families: list[int], document: Document) -> Iterator[Prefix]:
    """The subnets of a network and what lies behind its NICs."""
    prefixes = [*network.settings.subnets(), *(prefix for nic in document.nics_of(network.name) for prefix in addressing(nic, document).prefixes)]
    return (prefix for prefix in prefixes if prefix.version in families)


def _spoofed(local: Network, remote: Network, port: str) -> list[str]:
    """What comes from the uplink as if it came from the peer."""
    outside = f'inport == "{local.names.external_router_port}"'
    return [f"({outside} && ip{v} && ip{v}.src == ${remote.names.routes(v)}) // {port}" for v in (6, 4)]


def peer_scopes(peer: Peer, document: Document) -> list[Scope]:
    if any(name not in document.networks for name in peer.identity):
        return []
    one, two = (refs_of(document.networks[name].names) for name in peer.identity)
    places = {table: sure(one.at_router(table)) + sure(two.at_router(table)) for table in TABLES}
    places[nb.QOS] = Link(one.internal_switch, "qos_rules"), Link(two.internal_switch, "qos_rules")
    return [Scope(table, tuple(_mark(peer, document).items()), links) for table, links in places.items()]


def peer_absent(peer: Peer, document: Document) -> list[Row]:
    """Both ports by name, should they lack the mark; the rest goes by it."""
    both = [document.networks[name].names for name in (peer.network, peer.target_network) if name in document.networks]
    if len(both) < 2:
        return []
    one, two = both
    return [row(nb.LOGICAL_ROUTER_PORT, (mine.peer_port(other),), state="absent", parent=Refs(mine).router)
            for mine, other in ((one, two), (two, one))]


def _mark(peer: Peer, document: Document) -> dict[str, str]:
    return {PEER_MARK: "/".join(sorted(document.networks[name].names.base for name in peer.identity))}
