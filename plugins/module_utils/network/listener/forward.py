# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Forwards: what comes to an address of the uplink, or of the network, goes to instances. Pure."""

from __future__ import annotations

from dataclasses import dataclass

from ...errors import never
from ...model import northbound as nb
from ...model.edits import Members, Merge
from ...model.rows import Row, Scope, row
from ..base.addresses import Address
from ..base.ports import paired, read_listen, read_ports
from ..base.reading import Reading
from ..base.refs import Refs, refs_of
from ..state.document import Document, Network
from ..state.listener import Listener, identity
from ..state.settings import DNAT_AND_SNAT
from .addresses import is_internal, listen_address, listeners_by_address, read_addresses
from .check import check_listener, check_targets
from .peers import peer_switch_rows
from .rows import marks, memory, responder, route_rows, selection_fields
from .shared_rows import rows_needed_by
from .targets import Target, check_named, read_target
from .vips import ALL_PORTS_PROTOCOL, PROTOCOLS, Balancers, Vip, balancer, balancers_absent, flushing

KIND = "network_forwards"
TABLES = (nb.LOAD_BALANCER, nb.NAT, nb.STATIC_ROUTE)


@dataclass(frozen=True)
class PortMapping:
    """An item of the option ports. C(ports) pairs each listen port with a target port."""

    protocol: str
    ports: tuple[tuple[int, int], ...]
    target: Target


@dataclass(frozen=True)
class Forward(Listener):
    """C(default) receives the traffic that no mapping matches."""

    default: Target | None = None
    mappings: tuple[PortMapping, ...] = ()

    @property
    def targets(self) -> list[Target]:
        return [*([self.default] if self.default else []), *(each.target for each in self.mappings)]

    @property
    def target_options(self) -> list[tuple[str, Address]]:
        return [(each.option, each.address) for each in self.targets if each.address]

    @property
    def follows_nics(self) -> bool:
        return bool(self.instances())

    def listen_ports(self) -> dict[tuple[str, int] | None, object]:
        ports: dict[tuple[str, int] | None, object] = {None: self.default} if self.default else {}
        ports.update({(each.protocol, listen): (each.target, port) for each in self.mappings for listen, port in each.ports})
        return ports

    def instances(self) -> set[str]:
        return {each.instance for each in self.targets if each.instance}


def read_forward(reading: Reading, _things: dict | None = None) -> Forward:
    """The forward of an entry; what is wrong with it goes to the reading."""
    address, picked = read_addresses(reading)
    default = read_target(reading)
    if default and reading.get("host"):
        reading.fault(default.option, (
            f"forwarding all of {address} to {default.instance or default.address} would cut off SSH and every other service of the host. "
            "Remove this option, and list the ports to publish in the ports option."
        ))
    mappings = []
    seen: dict[tuple[str, int], str] = {}
    for index, port in enumerate(reading.each("ports")):
        target, pairs = read_target(port, f"ports[{index}]."), _pairs(port, seen, f"ports[{index}]")
        if target:
            mappings.append(PortMapping(port.get("protocol"), tuple(pairs.items()), target))
        else:
            port.fault("target_address", "a target is required. Set target_address or target_instance.")
    return Forward(KIND, identity(reading.options), address, picked, reading.options, default, tuple(mappings))


def _pairs(port: Reading, seen: dict[tuple[str, int], str], where: str) -> dict[int, int]:
    """Each port that is listened on with the target's; none is listened on twice."""
    listen = read_listen(port)
    refuse_twice(port, listen, seen, where)
    return port.checked("target_port", paired, listen, read_ports(port, "target_port")) or {}


def refuse_twice(port: Reading, listen: tuple[int, ...], seen: dict[tuple[str, int], str], where: str) -> None:
    """A port is listened on once; C(seen) says where it was given before."""
    protocol = port.get("protocol")
    for number in listen:
        if (protocol, number) in seen:
            first = seen[protocol, number]
            port.fault("listen_port", f"{protocol} port {number} is listed twice, first in {first}. Remove the duplicate.")
        seen.setdefault((protocol, number), where)


def check_forward(forward: Forward, document: Document, reading: Reading) -> None:
    """The rules that need the others."""
    network = check_listener(forward, document, reading)
    if network:
        check_targets(forward, forward.target_options, network, reading)
        former = document.former_listener(forward)
        for target in dict.fromkeys(forward.targets):
            check_named(target, forward, document, reading, is_stored=bool(former and target in former.targets))


def forward_rows(forward: Forward, document: Document) -> list[Row]:
    """Its load balancers; where Incus is followed, its route, and a translation for the default target."""
    network = document.networks[forward.network]
    address = listen_address(forward, document) or never()
    default = forward.default.resolve(forward, document) if forward.default else None
    vips = []
    for mapping in forward.mappings:
        target = mapping.target.resolve(forward, document)
        # A port without a backend drops its traffic, which would otherwise reach the default target.
        if target or default:
            vips += [Vip(mapping.protocol, listen, ((target, port),) if target else ()) for listen, port in mapping.ports]
    who = marks(forward, network), memory(forward, address, network), document.observed
    if forward.host:
        rows = Balancers(network.names, address, tuple(vips), *who, vip_address=network.outer[address.version].ip).rows()
    else:
        # LXD and earlier releases have the default target in the TCP row, from which it must be removed.
        required = ("tcp",) if default and not _by_translation(address, network) else ()
        balancers = Balancers(network.names, address, tuple(vips), *who, responder(address, network), required=required,
                              selection=selection_fields(forward, document))
        rows = [*balancers.rows(), *route_rows(forward, address, network), *(_default_rows(forward, default, address, document) if default else ())]
    return [*rows, *peer_switch_rows(rows, address, network, document), *rows_needed_by(forward, network, document)]


def forward_targets(forward: Forward, listen_port: int, document: Document) -> list[tuple[str, Address, int]]:
    """Return the protocol, address and port of each target of a listen port."""
    targets = dict.fromkeys(PROTOCOLS, (forward.default, listen_port))
    targets |= {each.protocol: (each.target, port) for each in forward.mappings for listen, port in each.ports if listen == listen_port}
    return [(protocol, address, port) for protocol, (target, port) in targets.items() if target and (address := target.resolve(forward, document))]


def all_forward_targets(forward: Forward, document: Document) -> list[tuple[str | None, Address, int | None]]:
    """Return the protocol, address and port of each target. The default target has neither a protocol nor a port."""
    targets = [(None, forward.default, None), *((each.protocol, each.target, port) for each in forward.mappings for _listen, port in each.ports)]
    return [(protocol, address, port) for protocol, target, port in targets if target and (address := target.resolve(forward, document))]


def _by_translation(address: Address, network: Network) -> bool:
    return network.settings.is_incus and not is_internal(address, network)


def _default_rows(forward: Forward, default: Address, address: Address, document: Document) -> list[Row]:
    """Return the load balancer for a default target. With the flavor incus, the router has a NAT rule instead."""
    network = document.networks[forward.network]
    refs, mark = Refs(network.names), Merge(dict([forward.mark(network.names)]))
    ref = balancer(network.names, address, "default")
    options = Merge({"neighbor_responder": responder(address, network), **flushing(document.observed)})
    rows = [
        Row(ref, {"protocol": ALL_PORTS_PROTOCOL, "vips": {str(address): str(default)}, "options": options, "external_ids": mark}),
        Row(refs.internal_switch, {"load_balancer": Members(add=frozenset([ref]))}),
    ]
    if not _by_translation(address, network):
        return [*rows, Row(refs.router, {"load_balancer": Members(add=frozenset([ref]))})]
    nat = row(nb.NAT, ("dnat", str(address), str(default)), {"options": Merge({"stateless": "false"}), "external_ids": mark}, parent=refs.router)
    # For replies, this rule ties with the stateless one that publishes the target's own address. A load balancer outranks both.
    is_tied = network.settings.proxy == DNAT_AND_SNAT and not network.settings.sides[address.version].nat
    return [*rows, nat, Row(refs.router, {"load_balancer": Members(add=frozenset([ref])) if is_tied else Members(remove=frozenset([ref]))})]


def forward_scopes(forward: Forward, document: Document) -> list[Scope]:
    return listener_scopes(forward, document, TABLES)


def listener_scopes(listener: Listener, document: Document, tables: tuple) -> list[Scope]:
    network = document.networks.get(listener.network)
    return [Scope(table, (listener.mark(network.names),), refs_of(network.names).at_router(table)) for table in tables] if network else []


def forward_absent(forward: Forward, document: Document) -> list[Row]:
    return listener_absent(forward, document)


def listener_absent(listener: Listener, document: Document) -> list[Row]:
    """The load balancers by name, should they lack the mark; the rest goes by it. What another listener takes over stays."""
    network = document.networks.get(listener.network)
    address = listener.picked if listener.is_automatic else listener.address
    if not (network and address):
        return []
    stem = listener.row_stem(address)
    if any(each.row_stem(address) == stem for each in listeners_by_address(network.name, document).get(address, ())):
        return []
    return balancers_absent(network.names, stem)
