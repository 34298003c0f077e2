# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Rows that a network needs only while it has certain forwards or load balancers. Any of them and the network write the same rows."""

from __future__ import annotations

import json

from ...model import northbound as nb
from ...model.edits import Merge
from ...model.meters import NEVER_REFILLED
from ...model.rows import Ref, Row, row
from ..base.addresses import Address
from ..base.names import PROBE_ARP_MATCH, PROBE_MATCH
from ..base.refs import derived_marks, refs_of
from ..state.document import Document, Network
from ..state.listener import Listener
from ..state.settings import Settings
from .addresses import is_internal, local_address
from .health import probe_source
from .rows import responder
from .uplink_use import listeners

# Above every ACL rule of a user.
SHARED_PRIORITY = 700


def shared_rows(network: Network, document: Document) -> list[Row]:
    """Return the rows that depend on all forwards and load balancers of a network."""
    own = listeners(network.name, document)
    rows = _probe_rows({each.address.version for each in own if each.is_probed}, network, document)
    if network.outer and not network.settings.shared_switch:
        # Recent releases pass a neighbor solicitation to a router only if the target is in its subnet, or if its port gets all multicast.
        flood = "true" if any(_is_solicited_off_subnet(each, network) for each in own) else None
        rows.append(Row(Ref(nb.LOGICAL_SWITCH_PORT, (network.names.external_switch_port,)), {"options": Merge({"mcast_flood": flood})}))
    if network.outer:
        private = sorted((each.address for each in own if _is_private(each, network)), key=str)
        rows += [_uplink_drop_row(address, network) for address in private]
        rows += _neighbor_rows(private, network)
    return rows


def rows_needed_by(listener: Listener, network: Network, document: Document) -> list[Row]:
    """Return the shared rows if this is the task's first forward or load balancer that depends on them."""
    if not (listener.is_probed or _is_private(listener, network) or _is_solicited_off_subnet(listener, network)):
        return []
    first = document.cache.setdefault(("listener that writes the shared rows", network.name), listener)
    return shared_rows(network, document) if first is listener else []


def resolver_listeners(settings: Settings, document: Document) -> list[Listener]:
    """Return the forwards and load balancers that a network announces as its DNS servers. Its rules list their targets."""
    key = "listeners that are DNS servers", settings.name, *settings.resolvers()  # each NIC asks
    if key not in document.cache:
        document.cache[key] = [
            each for each in listeners(settings.name, document) if not each.host and local_address(each, document) in settings.resolvers()
        ]
    return document.cache[key]


def _probe_rows(versions: set[int], network: Network, document: Document) -> list[Row]:
    """Allow health checks from the router's address. Those from another address bypass ACLs.

    Only a packet that ovn-controller injects has no input port, so an instance cannot imitate a probe.
    """
    matches = []
    for version in sorted(versions):
        router = network.settings.sides[version].router
        if not router or probe_source(network, version, document) != router:
            continue
        matches.append(f"{PROBE_MATCH} && ip{version}.src == {router}")
        if version == 4:  # the backend must resolve that address, and an ingress rule can block ARP
            from_ovn = f'flags.loopback == 1 || inport == "{network.names.internal_switch_port}"'
            matches.append(f"{PROBE_ARP_MATCH} {router} && ({from_ovn})")
    columns = {"action": "allow", "external_ids": derived_marks(network.names)}
    switch = refs_of(network.names).internal_switch
    return [row(nb.ACL, ("to-lport", SHARED_PRIORITY, match, None), columns, parent=switch) for match in matches]


def _is_private(listener: Listener, network: Network) -> bool:
    return is_internal(listener.address, network) and network.settings.sides[listener.address.version].nat


def _uplink_drop_row(address: Address, network: Network) -> Row:
    """Hide an internal listen address from the uplink. A router serves its load balancers, and answers ARP for them, on all ports."""
    match = f"ip4.dst == {address} || arp.tpa == {address}" if address.version == 4 else f"ip6.dst == {address}"
    switch, direction, port = network.names.external_switch, "from-lport", f'inport == "{network.names.provider_port}"'
    if shared := network.settings.shared_switch:
        # Other routers on the switch are senders too, and may use the same address.
        switch, direction, port = shared, "to-lport", f"outport == {json.dumps(network.settings.external_switch_port)}"
    return row(
        nb.ACL,
        (direction, SHARED_PRIORITY, f"{port} && ({match})", None),
        {"action": "drop", "external_ids": derived_marks(network.names)},
        parent=Ref(nb.LOGICAL_SWITCH, (switch,)),
    )


def _neighbor_rows(private: list[Address], network: Network) -> list[Row]:
    """Keep the router from announcing its internal listen addresses on the uplink, and from answering neighbor solicitations for them."""
    settings, marks = network.settings, {"external_ids": derived_marks(network.names)}
    switch, port = (
        Ref(nb.LOGICAL_SWITCH, (settings.shared_switch or network.names.external_switch,)),
        json.dumps(settings.external_switch_port),
    )
    rows = [
        row(
            nb.ACL,
            ("from-lport", SHARED_PRIORITY, f"inport == {port} && arp.spa == {each}", None),
            {"action": "drop", **marks},
            parent=switch,
        )
        for each in private
        if each.version == 4
    ]
    subnet, outer = settings.sides[6].subnet, network.outer.get(6)
    if subnet and any(each.version == 6 for each in private) and not (outer and outer.network.overlaps(subnet)):
        # OVN accepts neighbor discovery before any ACL. The first guess in the subnet uses up what the meter passes.
        match = f"outport == {port} && nd_ns && nd.target == {subnet}"
        rows.append(row(nb.QOS, ("to-lport", SHARED_PRIORITY, match), {"bandwidth": NEVER_REFILLED, **marks}, parent=switch))
    return rows


def _is_solicited_off_subnet(listener: Listener, network: Network) -> bool:
    """Return whether the router may have to answer NDP for a listen address outside the uplink's subnet."""
    uplink = network.settings.uplink
    if listener.address.version == 4 or listener.host or uplink is None:
        return False
    candidates = [route[end] for route in uplink.sides[6].routes for end in (0, -1)] if listener.is_automatic else [listener.address]
    return any(responder(address, network) for address in candidates)
