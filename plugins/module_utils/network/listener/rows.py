# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What rows of forwards and load balancers have in common: their marks, and whom their listen addresses are taken from."""

from __future__ import annotations

from collections.abc import Iterable

from ...errors import never, sure
from ...model import northbound as nb
from ...model.edits import Merge
from ...model.marks import LISTENER_MARK
from ...model.rows import Guard, Row, row
from ..base.addresses import Address
from ..base.memory import Remembered, remembered
from ..base.refs import Refs
from ..state.document import Document, Network
from ..state.listener import MARKS, Listener
from .addresses import PICKED, is_internal, listen_address
from .vips import PROTOCOLS, balancer

AFFINITY_FIELDS = {4: "ip_src", 6: "ipv6_src"}


def marks(listener: Listener, network: Network) -> dict[str, str | None]:
    """What says whose a row is. The address may have been another kind of listener's before."""
    name, value = listener.mark(network.names)
    return {**dict.fromkeys(MARKS.values()), name: value}


def memory(listener: Listener, address: Address, network: Network) -> dict[str, str]:
    """What the rows remember: the entry, the address that was chosen for it, and what says who took it."""
    chosen_one = {PICKED: str(address)} if listener.is_automatic else {}
    options = {**listener.options, "listen_address": listener.listen_address, **chosen_one}
    return {**remembered(listener.kind, options), **_taken(listener, address, network)}


def _taken(listener: Listener, address: Address, network: Network) -> dict[str, str]:
    """An address is taken on the uplink, or in the network where others may have it too."""
    uplink = network.settings.uplink
    inside = listener.host or is_internal(address, network) or uplink is None or uplink.anycast(address.version)
    return {LISTENER_MARK: f"{network.names.base if inside else sure(uplink).name}/{address}"}


def selection_fields(listener: Listener, document: Document) -> frozenset[str] | None:
    """Return the fields for session affinity. Return None unless that is or was enabled, so that a value set by hand survives."""
    if listener.options.get("session_affinity"):
        return frozenset([AFFINITY_FIELDS[listener.address.version]])
    former = document.former.get("network_load_balancers", {}).get(listener.identity)
    return frozenset() if former and former.options.get("session_affinity") else None


def guards(listener: Listener, document: Document) -> list[Guard]:
    """Nobody else takes the address meanwhile, but for those that this task takes it from: uses() has looked who that is."""
    network, address = document.networks[listener.network], listen_address(listener, document) or never()
    taken = _taken(listener, address, network)
    own = {balancer(network.names, listener.row_stem(address), protocol).key[0] for protocol in PROTOCOLS}
    known = {("name", "!=", name) for name in own} | document.holders.get(taken[LISTENER_MARK], set())
    for uuid, name in sorted(document.observed.stray_listeners.get(taken[LISTENER_MARK], {}).items()):
        if name not in own:
            known.add(("_uuid", "!=", ("uuid", uuid)))
            document.notices.append(
                f"Load_Balancer {uuid} ({name}) also claims the listen address {address}, but belongs to no forward or load balancer. "
                "Delete the row."
            )
    return [Guard(nb.LOAD_BALANCER.name, (("external_ids", "includes", ("map", tuple(taken.items()))), *sorted(known)))]


def holders(homes: Iterable[Remembered]) -> dict[str, set[tuple]]:
    """Who has which listen address, as conditions that leave out their rows: by the marks of both, whatever the networks are called by
    now, and a row that has lost these by itself."""
    found: dict[str, set[tuple]] = {}
    for home in homes:
        if LISTENER_MARK in home.marks:
            theirs = {_not_of((key, home.marks[key])) for key in MARKS.values() if key in home.marks}
            found.setdefault(home.marks[LISTENER_MARK], set()).update(theirs or {("_uuid", "!=", ("uuid", home.uuid))})
    return found


def _not_of(mark: tuple[str, str]) -> tuple:
    return ("external_ids", "excludes", ("map", (mark,)))


def responder(address: Address, network: Network) -> str | None:
    """Who is on the uplink's wire finds a listen address there, also one outside of the uplink's subnet, for which OVN would
    not answer; a routed uplink has routes to it."""
    uplink = network.settings.uplink
    if uplink is None or uplink.ingress_mode != "l2proxy" or is_internal(address, network):
        return None
    gateway = uplink.sides[address.version].gateway
    return None if gateway and address in gateway.network else "all"


def route_rows(listener: Listener, address: Address, network: Network) -> list[Row]:
    """The route that Incus makes to a listen address, so that other routers learn of it."""
    if not network.settings.is_incus or is_internal(address, network):
        return []
    router = network.settings.sides[address.version].router
    return [row(nb.STATIC_ROUTE, (str(address), str(router)), {"external_ids": Merge(marks(listener, network))},
                parent=Refs(network.names).router)]
