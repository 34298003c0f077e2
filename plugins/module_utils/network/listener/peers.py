# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Attach the load balancers of a listen address to the switches of peer networks.

A router translates only on its gateway chassis, and only restores the replies that leave through the uplink. Connections from a peer are
therefore translated on the peer's own switch, and then routed through the peering.
"""

from __future__ import annotations

from collections.abc import Iterable

from ...model.edits import Members
from ...model.rows import Row
from ..base.addresses import Address
from ..base.refs import refs_of
from ..base.uses import Address as Resource
from ..state.derived import derived
from ..state.document import Document, Network
from .addresses import is_internal
from .uplink_use import listeners


def peer_switch_rows(own_rows: list[Row], address: Address, network: Network, document: Document) -> list[Row]:
    """Repeat the attachments that `own_rows` make to the network's switch for each peer that needs them, and undo them for other and former peers."""
    switch = refs_of(network.names).internal_switch
    edits = [each.columns["load_balancer"] for each in own_rows if each.ref == switch]
    needed = dict.fromkeys(_former_peers(network.name, document), False)
    needed |= {peer.name: _needs_load_balancers(peer, address, network) for _peering, peer in document.peers_of(network.name)}
    return [
        Row(
            refs_of(document.networks[name].names).internal_switch,
            {"load_balancer": edit if needed[name] else Members(remove=edit.add | edit.remove)},
        )
        for name in sorted(needed)
        for edit in edits
    ]


@derived
def _former_peers(network: str, document: Document) -> list[str]:
    """Return the networks that were peers when the task began, and still exist."""
    pairs = [pair for pair in dict.keys(document.former.get("network_peers", {})) if network in pair]
    return [name for pair in pairs for name in pair if name != network and name in document.networks]


def _needs_load_balancers(peer: Network, address: Address, network: Network) -> bool:
    """Return whether a peer cannot use the uplink to reach the address: it is internal, or the peer's packets would be dropped as spoofed."""
    side, uplink, peer_uplink = peer.settings.sides[address.version], network.settings.uplink, peer.settings.uplink
    if side.subnet is None:
        return False
    if is_internal(address, network):
        return True
    return bool(uplink and peer_uplink and uplink.name == peer_uplink.name and not side.nat and not uplink.anycast(address.version))


def listeners_in(networks: Iterable[str], document: Document) -> list[Resource]:
    """Return the forwards and load balancers of these networks."""
    return [(each.kind, each.identity) for name in networks for each in listeners(name, document)]
