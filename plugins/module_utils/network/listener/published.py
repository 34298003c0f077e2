# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate and list the forwards and load balancers that publish ports on a host's own address.

The host translates its address to the router's address on the managed bridge and keeps the port. The VIPs are there.
"""

from __future__ import annotations

from typing import Any

from ..base.reading import Reading
from ..state.derived import derived, grouped
from ..state.document import Document, Network
from ..state.listener import MARKS, Listener
from .addresses import is_internal
from .uplink_use import alone, listeners

# The databases and tunnels, which a new host does not listen on yet when its ports are checked.
OVN_PORTS = (*(("tcp", port) for port in range(6641, 6649)), ("udp", 6081))


@derived
def publishing_hosts(network: str, document: Document) -> set[str]:
    """Return the chassis that publish ports of a network."""
    return {each.host for each in listeners(network, document) if each.host}


def published_ports(document: Document) -> dict[str, list[dict[str, Any]]]:
    """Return the option C(forwards) of the published_ports module, by chassis."""
    found: dict[str, list[dict[str, Any]]] = {}
    for forward in sorted(_all_listeners(document), key=lambda each: each.identity):
        network = document.networks.get(forward.network) if forward.host else None
        if (
            forward.host
            and network
            and (uplink := network.settings.uplink)
            and uplink.bridge
            and (router := network.outer.get(forward.address.version))
        ):
            found.setdefault(forward.host, []).append(
                {
                    "listen_address": str(forward.address),
                    "router_address": str(router.ip),
                    "bridge": uplink.bridge.name,
                    "ports": [{key: port[key] for key in ("protocol", "listen_port")} for port in forward.options.get("ports") or ()],
                }
            )
    return found


def _all_listeners(document: Document) -> list[Listener]:
    return [each for kind in MARKS for each in document.all(kind)]


def check_published(forward: Listener, network: Network, document: Document, reading: Reading) -> None:
    """Validate a forward or load balancer that has the option host."""
    address, uplink, ports = forward.address, network.settings.uplink, forward.listen_ports()
    if not forward.host:
        reading.fault("host", "the name is empty. Set it to the gateway host that has the listen address, or remove this option.")
    if not (uplink and uplink.bridge):
        reading.fault(
            "host",
            f"{forward.host} cannot publish ports of network {network.name}, because its uplink is not a managed bridge. "
            "Remove this option, and listen on an address in the uplink's routes.",
        )
        return
    family = uplink.bridge.families.get(address.version)
    if not (family and family.routing and address.version in network.outer):
        reading.fault(
            "listen_address",
            f"{address} cannot be published, because the managed bridge {uplink.name} does not route IPv{address.version}. "
            f"Set its ipv{address.version}_address, and leave ipv{address.version}_routing enabled.",
        )
    elif address.is_unspecified or address.is_loopback or address.is_link_local or address.is_multicast:
        reading.fault(
            "listen_address", f"{address} is not a routable unicast address. Use the address at which clients reach {forward.host}."
        )
    elif is_internal(address, network) or address in family.address.network or uplink.sides[address.version].routed(alone(address)):
        reading.fault(
            "listen_address",
            f"{address} is in network {network.name}, or in the subnet or routes of uplink {uplink.name}. "
            f"Use an address of {forward.host} that is outside these, or remove the host option.",
        )
    if not reading.get("ports") and None not in ports:
        reading.fault("ports", "this option is required with the host option. List the ports to publish.")
    for protocol, port in (each for each in OVN_PORTS if each in ports):
        reading.fault("ports", f"{protocol} port {port} is reserved for OVN on the host. Choose another listen_port.")
    _check_other_networks(forward, document, reading)
    order = network.settings.chassis_order
    if order and order[0] not in publishing_hosts(network.name, document):
        reading.warn(
            "host",
            f"the ports work only while {forward.host} is the active gateway of network {network.name}, but its chassis_order "
            f"prefers {order[0]}. Put {forward.host} first, or publish the ports on {order[0]} too.",
        )


def _check_other_networks(forward: Listener, document: Document, reading: Reading) -> None:
    """Networks can share a host's address, but not a port."""
    publishers = _publishers(document)
    lowest_shared: dict[tuple[int, str], tuple[str, int]] = {}
    for port in sorted(filter(None, forward.listen_ports())):
        for position, other in publishers.get((forward.host, forward.address, port), ()):
            if other.network != forward.network:
                lowest_shared.setdefault((position, other.title), port)
    for (_position, title), (protocol, number) in sorted(lowest_shared.items()):
        reading.fault("ports", f"{protocol} port {number} is also published by {title}. Choose another listen_port.")


@derived
def _publishers(document: Document) -> dict[tuple[object, ...], list[tuple[int, Listener]]]:
    """Return the forwards and load balancers, each with its position, by host, address and port."""
    published = [each for each in _all_listeners(document) if each.host is not None]
    return grouped(
        ((each.host, each.address, port), (position, each)) for position, each in enumerate(published) for port in each.listen_ports()
    )


def check_router_ports(listener: Listener, network: Network, document: Document, reading: Reading) -> None:
    """Reject a port of the router's uplink address that would have two different targets."""
    router = network.outer.get(listener.address.version)
    if not router or not (listener.host or listener.address == router.ip):
        return
    own = listener.listen_ports()
    for other in listeners(network.name, document):
        is_other = other.address != listener.address or other.host and other.kind != listener.kind
        if is_other and other.address.version == router.version and (other.host or other.address == router.ip):
            theirs = other.listen_ports()
            if clash := min(
                (port for port in {*own, *theirs} if port and _differ(own.get(port, own.get(None)), theirs.get(port, theirs.get(None)))),
                default=None,
            ):
                reading.fault(
                    "ports",
                    f"{clash[0]} port {clash[1]} has another target in {other.title}, and both use that port of the router's "
                    f"address {router.ip}. Use the same target, or choose another listen_port.",
                )


def _differ(one: object, other: object) -> bool:
    return bool(one and other) and one != other
