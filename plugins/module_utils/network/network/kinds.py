# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The uplink, network and peering resource types: what they reference, and which resources are recomputed when they change."""

from __future__ import annotations

from collections.abc import Hashable, Mapping

from ...model import northbound as nb
from ...model.rows import Guard
from ..acl.dependents import network_dependents, peering_dependents
from ..base.reading import Reading
from ..base.uses import Address
from ..listener.kinds import LISTENERS
from ..listener.peers import listeners_in
from ..listener.uplink_use import provider_networks
from ..nic.guest_routes import route_dependents
from ..nic.tunnel_guard import tunnel_address_guards
from ..state import peer
from ..state.document import Document
from ..state.kind import Kind, acls_of, by_name, is_same
from ..state.settings import Settings
from ..state.uplink import read_uplink
from .allocate import outer_guards
from .check import check_network
from .options import read_network, uplink_of
from .peer import check_peer, peer_absent, peer_rows, peer_scopes, read_peer
from .provider import has_promiscuous_nic
from .rows import gateway_guards, network_absent, network_home, network_rows, network_scopes, network_told_rows
from .uplink_rows import uplink_absent, uplink_home, uplink_rows, uplink_scopes


def _uplink_around(reading: Reading, entries: Mapping) -> Hashable:
    """Return a cache key for a network's uplink. Uplink objects are cached, so their identity is enough."""
    name = uplink_of(reading)
    uplink = entries["uplinks"].get((name,)) if name else ()
    return uplink if uplink is None else id(uplink)


def _of_uplink(identity: tuple, document: Document, former: Document) -> list[Address]:
    """Return the networks on a changed uplink, and the resources in those networks. Its tagged VLANs concern only promiscuous NICs."""
    if _only_tells(identity, document, former):
        same_vlans = is_same("uplinks", identity, document, former, lambda uplink: uplink.tagged_vlans)
        providers = [] if same_vlans else provider_networks(identity[0], document)
        return [("networks", (each.name,)) for each in providers if has_promiscuous_nic(each, document)]
    networks = [name for side in (document, former) for (name,) in side.using("networks", ("uplinks", identity))]
    return [dependent for name in networks for dependent in [("networks", (name,)), *_of_network((name,), document, former)]]


def _told_by_uplink(identity: tuple, document: Document, former: Document) -> list[Address]:
    if not _only_tells(identity, document, former):
        return []
    same_servers = is_same("uplinks", identity, document, former, lambda uplink: uplink.nameservers)
    kinds = ("networks",) if same_servers else ("networks", "network_nics")
    return [(kind, each) for kind in kinds for each in document.using(kind, ("uplinks", identity))]


def _only_tells(identity: tuple, document: Document, former: Document) -> bool:
    """Return whether a change to an uplink affects at most the DNS servers that its networks announce."""
    return is_same(
        "uplinks",
        identity,
        document,
        former,
        lambda uplink: (uplink.sides, uplink.ingress_mode, uplink.is_unattached, uplink.shared_switch, uplink.bridge is None),
    )


def _of_network(identity: tuple, document: Document, former: Document) -> list[Address]:
    """Return the resources to recompute when a network changes, which include all resources in it."""
    inside = [
        (plural, each) for plural in document.inside for side in (document, former) for each in side.using(plural, ("networks", identity))
    ]
    peers = (
        []
        if is_same("networks", identity, document, former, _path_to_peers)
        else [each.name for _peering, each in document.peers_of(identity[0])]
    )
    for_acls = network_dependents(identity[0], document, former)
    return [*inside, *for_acls, *listeners_in(peers, document), *route_dependents(peers, document)]


def _path_to_peers(settings: Settings) -> tuple:
    """Return the settings that decide how a network reaches the listen addresses of its peers."""
    return _uplink_of(settings), [(side.subnet, side.nat) for side in settings.sides.values()]


def _of_peering(identity: tuple, document: Document, former: Document) -> list[Address]:
    """Return the networks, forwards and load balancers whose rows change when a peering is created or deleted."""
    if is_same("network_peers", identity, document, former, lambda peering: peering.identity):
        return []
    return [*peering_dependents(identity, document), *listeners_in(identity, document), *route_dependents(identity, document)]


def _uplink_of(settings: Settings) -> list[tuple]:
    name = uplink_of(Reading(settings.options))
    return [(name,)] if name else []


def _published_by_network(settings: Settings) -> list[tuple]:
    plain = any(side.subnet and not side.nat or side.nat_address for side in settings.sides.values())
    return _uplink_of(settings) if plain or settings.provider else []


def _published_by_nics(settings: Settings, document: Document) -> list[tuple]:
    return _uplink_of(settings) if document.has_publishers(settings.name) else []


def _network_guards(settings: Settings, document: Document) -> list[Guard]:
    guards = [*outer_guards(document.networks[settings.name], document), *gateway_guards(settings, document.observed)]
    return [*guards, *tunnel_address_guards(settings.name, document)]


UPLINKS = Kind(
    plural="uplinks",
    title="uplink",
    home=nb.COPP,
    identity=by_name,
    read=read_uplink,
    rows=uplink_rows,
    scopes=uplink_scopes,
    absent=uplink_absent,
    followers=_of_uplink,
    told=_told_by_uplink,
    copies=(nb.LOGICAL_SWITCH,),
    found_at=uplink_home,
)

NETWORKS = Kind(
    plural="networks",
    title="network",
    home=nb.LOGICAL_SWITCH,
    identity=by_name,
    read=read_network,
    around=_uplink_around,
    check=check_network,
    rows=network_rows,
    scopes=network_scopes,
    absent=network_absent,
    followers=_of_network,
    told_rows=network_told_rows,
    guards=_network_guards,
    publishes_on=_published_by_network,
    holds_publishers_on=_published_by_nics,
    references={"uplinks": _uplink_of, "network_acls": acls_of},
    found_at=network_home,
)

PEERS = Kind(
    plural="network_peers",
    title="peer",
    home=nb.LOGICAL_ROUTER_PORT,
    identity=peer.identity,
    read=read_peer,
    check=check_peer,
    rows=peer_rows,
    scopes=peer_scopes,
    absent=peer_absent,
    followers=_of_peering,
    networks=lambda identity: identity,
    neighbours=("network_peers", "network_nics", *LISTENERS),
    as_user="the peering of {} and {}".format,
    references={"networks": lambda peer: [(name,) for name in peer.identity]},
)
