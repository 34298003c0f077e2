# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keep the default actions of NICs from blocking a network's DNS servers. The baseline rules cover only queries to the uplink."""

from __future__ import annotations

from typing import cast

from ...model import northbound as nb
from ...model.rows import Row, row
from ..acl.default_actions import has_filters
from ..acl.rule_rows import AFTER_LB
from ..acl.selectors import FROM_PORT, TO_PORT
from ..base.addresses import Address
from ..base.refs import derived_marks, refs_of
from ..listener.forward import Forward, forward_targets
from ..listener.load_balancer import LoadBalancer, load_balancer_targets
from ..listener.shared_rows import resolver_listeners
from ..state.document import Document
from ..state.listener import Listener
from ..state.nic import Nic
from ..state.settings import Settings

# Above the default actions, and below every explicit rule.
RESOLVER_PRIORITY = 201
DNS_PORT = 53
QUERY = f"(udp.dst == {DNS_PORT} || tcp.dst == {DNS_PORT})"


def resolver_rows(settings: Settings, document: Document) -> list[Row]:
    """Return the rules of a network that uses ACLs."""
    routers = {side.router for side in settings.sides.values()}
    servers = [each for each in settings.resolvers() if each not in routers]
    if settings.provider or not (servers and has_filters(document.networks[settings.name], document)):
        return []
    names = settings.names
    # Replies need connection tracking. One allow-related row enables it for the whole switch, even if it matches nothing.
    matches = ["0"]
    direct = []
    for server in servers:
        if _is_reached_through_switch(server, settings, document):
            direct.append(f"{_from_network_to(server, settings)} && {QUERY}")
        elif not settings.uplink:  # in a peer network
            matches.append(f'outport == "{names.internal_switch_port}" && ip{server.version}.dst == {server} && {QUERY}')
    # The switch translates a listen address before it evaluates the rules.
    for listener in resolver_listeners(settings, document):
        matches += [
            f"{_from_network_to(address, settings)} && {protocol}.dst == {port}" for protocol, address, port in _targets(listener, document)
        ]
    columns = {"action": "allow-related", "external_ids": derived_marks(names)}
    switch = refs_of(names).internal_switch
    rows = [row(nb.ACL, (TO_PORT, RESOLVER_PRIORITY, match, None), columns, parent=switch) for match in dict.fromkeys(matches + direct)]
    for match in dict.fromkeys(direct):
        rows.append(row(nb.ACL, (FROM_PORT, RESOLVER_PRIORITY, match, None), {**columns, "options": AFTER_LB}, parent=switch))
    return rows


def _targets(listener: Listener, document: Document) -> list[tuple[str, Address, int]]:
    if isinstance(listener, Forward):
        return forward_targets(listener, DNS_PORT, document)
    return load_balancer_targets(cast(LoadBalancer, listener), DNS_PORT, document)


def _is_reached_through_switch(server: Address, settings: Settings, document: Document) -> bool:
    """Return whether queries can leave the switch through another port than the router's."""
    side, lease = settings.sides[server.version], settings.lease
    if side.subnet is None:
        return False
    if server in side.subnet or _is_link_local(server):
        return True
    next_hops = {lease.gateway, *(gateway for prefix, gateway in lease.routes if server in prefix)}
    if server.version == 4 and next_hops - {None, side.router}:
        return True
    return any(server in diverted_servers(nic, settings) for nic in document.nics_of(settings.name))


def diverted_servers(nic: Nic | None, settings: Settings) -> frozenset[Address]:
    """Return the DNS servers that are in a route of a NIC, or that it reaches through a gateway of its own."""
    if not (nic and (nic.all_routes or nic.gateways)):
        return frozenset()
    return frozenset(
        server
        for server in settings.resolvers()
        if nic.gateways.get(server.version) not in (None, settings.sides[server.version].router)
        or any(server in prefix for prefix in nic.all_routes)
    )


def _from_network_to(server: Address, settings: Settings) -> str:
    """Match the network's own clients only, so that the server does not become an open resolver. The router drops forged sources."""
    clients = "fe80::/10" if _is_link_local(server) else f"${settings.names.routes(server.version)}"
    return f"ip{server.version}.src == {clients} && ip{server.version}.dst == {server}"


def _is_link_local(server: Address) -> bool:
    return server.version == 6 and server.is_link_local
