# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The forward and load balancer resource types: what they reference, and which resources are rewritten when they change."""

from __future__ import annotations

from functools import partial

from ...model import northbound as nb
from ..base.uses import Address
from ..state.document import Document
from ..state.kind import Kind, its_network, network_of
from ..state.listener import identity as listener_identity
from ..state.random_addresses import port_security_dependents
from .addresses import reserved
from .forward import check_forward, forward_absent, forward_rows, forward_scopes, read_forward
from .load_balancer import check_load_balancer, load_balancer_absent, load_balancer_rows, load_balancer_scopes, read_load_balancer
from .port_addresses import port_address_inputs
from .published import publishing_hosts
from .rows import guards as listener_guards
from .shared_rows import resolver_listeners, shared_rows

LISTENERS = ("network_forwards", "network_load_balancers")


def _of_listener(kind: str, identity: tuple, document: Document, former: Document) -> list[Address]:
    """Return the network if its reserved or port addresses, the hosts that publish its ports, its DNS servers or its shared rows change.

    A reserved IPv6 address or a health check can also change the port security of the network's NICs.
    """
    name, forms = identity[0], [side.entries[kind].get(identity) for side in (document, former)]
    own: list[Address] = [("networks", (name,))] if _change_network(name, document, former) else []
    if not any(each and each.address.version == 6 and (own or each.is_probed) for each in forms):
        return own
    return [*own, *port_security_dependents(name, document, former)]


def _change_network(name: str, document: Document, former: Document) -> bool:
    """Return whether the forwards and load balancers of a network change its rows. The result is cached, because each of them asks."""
    if name in document.networks and document.networks[name].settings.may_translate_public_routes:
        return True  # a listen address may need an exemption in network/direct_routing.py
    key = "listeners change the network", name
    if key not in document.cache:
        document.cache[key] = _network_inputs(name, document) != _network_inputs(name, former)
    return document.cache[key]


def _network_inputs(name: str, document: Document) -> tuple[object, ...]:
    if name not in document.networks:
        return ()
    network = document.networks[name]
    return (
        reserved(name, document),
        publishing_hosts(name, document),
        shared_rows(network, document),
        resolver_listeners(network.settings, document),
        port_address_inputs(network, document),
    )


FORWARDS = Kind(
    plural="network_forwards",
    title="forward",
    home=nb.LOAD_BALANCER,
    identity=listener_identity,
    read=read_forward,
    check=check_forward,
    rows=forward_rows,
    scopes=forward_scopes,
    absent=forward_absent,
    followers=partial(_of_listener, "network_forwards"),
    guards=listener_guards,
    networks=its_network,
    as_user="forward {1} of network {0}".format,
    references={"networks": network_of},
    replaced_by=LISTENERS,
)

LOAD_BALANCERS = Kind(
    plural="network_load_balancers",
    title="load balancer",
    home=nb.LOAD_BALANCER,
    identity=listener_identity,
    read=read_load_balancer,
    check=check_load_balancer,
    rows=load_balancer_rows,
    scopes=load_balancer_scopes,
    absent=load_balancer_absent,
    followers=partial(_of_listener, "network_load_balancers"),
    guards=listener_guards,
    networks=its_network,
    as_user="load balancer {1} of network {0}".format,
    references={"networks": network_of},
    replaced_by=LISTENERS,
)
