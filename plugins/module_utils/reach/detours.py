# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the connections that depend on a machine outside OVN's control, such as a router behind an external interface. No I/O.

Such a connection is blocked only if OVN stops the packet on its way to that machine, or on every way from there to the target.
"""

from __future__ import annotations

import ipaddress
import json
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import lru_cache

from ..network.base.addresses import Address, Prefix
from ..network.nic.guest_routes import default_prefixes
from .endpoints import ANYWHERE, Spot
from .packet import EXTERNAL_MAC
from .paths import Path
from .reasons import UNDECIDED, Obstacle
from .topology import LOCALNET, NORMAL, REMOTE, Port, RouterPort, Topology
from .trace import Trace

REMEDY = "To isolate the two ends, block the connection by address in an ACL. Otherwise, test it from the sender."
Route = tuple[Prefix, Address]


def guest_routes(port: Port, topology: Topology) -> tuple[Route, ...]:
    """Return the routes that the options of a NIC and its network give the instance, except those through OVN's router."""
    routes = _configured_routes(port.intent, topology.intents.get(f"network {port.network}", ""))
    routers = {each.ip for router in topology.gateways.get(port.switch, ()) for each in router.interfaces} if routes else set()
    return tuple((prefix, hop) for prefix, hop in routes if hop not in routers)


@lru_cache
def _configured_routes(nic_intent: str, network_intent: str) -> list[Route]:
    nic, network = json.loads(nic_intent or "{}"), json.loads(network_intent or "{}")
    words = ",".join(map(str, network.get("ipv4_dhcp_routes") or ())).replace(" ", "").split(",")
    gateways = [("0.0.0.0/0", nic.get("ipv4_gateway") or network.get("ipv4_dhcp_gateway")), ("::/0", nic.get("ipv6_gateway"))]
    listed = _parsed_routes(zip(words[::2], words[1::2]))
    overridden = default_prefixes(listed) if nic.get("ipv4_gateway") else set()
    return [*_parsed_routes(gateways), *((prefix, hop) for prefix, hop in listed if prefix not in overridden)]


def _parsed_routes(texts: Iterable[tuple[str, str]]) -> list[Route]:
    found = []
    for prefix, hop in texts:
        with suppress(ValueError):  # the gateway is unset or none
            found.append((ipaddress.ip_network(prefix, strict=False), ipaddress.ip_address(hop)))
    return found


def neighbors(switch: str, address: Address, topology: Topology) -> list[Port]:
    """Return the ports of a switch that may answer ARP or ND for an address."""
    owners = [*topology.holders.get(address, ()), *topology.sharers.get(address, ())]
    if address.version == 6 and not owners:
        owners = [port for port in topology.members[switch] if address in topology.unlisted(port)]
    return [port for port in owners if port.switch == switch] or topology.opaque.get(switch, [])


def detour_paths(source: Spot, target: Spot, usual: list[Path], topology: Topology, *, direct: bool) -> Iterator[Path]:
    """Yield the paths that avoid OVN's router. With `direct`, the sender uses only its configured routes."""
    sender = source.port
    for path in (each for each in usual if not each.hop):
        hops: dict[str | None, str] = {}
        if sender:
            for port in _first_hops(sender, Spot(path.address, target.port), topology, direct):
                hops[port.mac or EXTERNAL_MAC] = str(port)
                if port.accepts_unknown:
                    hops[EXTERNAL_MAC] = str(port)
        elif not direct and _external_ports_toward(Spot(path.address, target.port), topology):
            hops[None] = "an external port"
        for hop, name in hops.items():
            yield replace(path, label=" via ".join(filter(None, [path.label, name])), hop=hop, source=source.address, is_detour=True)


def _first_hops(sender: Port, target: Spot, topology: Topology, direct: bool) -> Iterator[Port]:
    opaque = topology.opaque.get(sender.switch, [])
    routes = guest_routes(sender, topology)
    if not (opaque or routes):
        return
    is_on_link = _is_on_link(sender.switch, target.address, topology)
    is_unknown = not (target.port or topology.is_answered(target.address))
    if is_unknown and (is_on_link or sender.switch not in topology.gateways):
        yield from opaque
    if not direct:
        yield from (port for port in opaque if port.is_external)
    for prefix, hop in routes:
        if target.address in prefix and not is_on_link:
            yield from (port for port in neighbors(sender.switch, hop, topology) if port != sender)


def _is_on_link(switch: str, address: Address, topology: Topology) -> bool:
    return any(router.is_on_link(address) for router in topology.gateways.get(switch, ()))


def _external_ports_toward(target: Spot, topology: Topology) -> list[Port]:
    """Return the external ports of the target's network, and of the networks whose router has a specific route to it."""
    external = [port for ports in topology.opaque.values() for port in ports if port.is_external]
    toward: set[RouterPort] = set()
    for router in topology.routers if external else ():
        is_routed = any(prefix.prefixlen and target.address in prefix for prefix, _hop in router.routes)
        if is_routed or target.address in router.answers or any(port.is_on_link(target.address) for port in router.ports):
            toward.update(router.ports)
    own = target.port.switch if target.port else None
    return [port for port in external if port.switch == own or toward.intersection(topology.gateways.get(port.switch, ()))]


def unknown_sender(source: Spot, topology: Topology) -> Obstacle | None:
    """Detect an internal source address without a port. Its trace starts on an uplink, so it proves nothing."""
    if source.port or source.address in ANYWHERE.values():
        return None
    switches = [switch for switch in topology.gateways if _is_on_link(switch, source.address, topology)]
    if not switches or any(port.kind in (LOCALNET, REMOTE) for switch in switches for port in topology.members[switch]):
        return None
    reason = f"{source} is in network {topology.switches[switches[0]]}, but no port has that address"
    return _undecided(reason)._replace(remedy="Use the name of the sending instance or port.")


@dataclass(frozen=True)
class Detour:
    """A packet that did not arrive within OVN. `arrives_from` traces it again from another place."""

    source: Spot
    target: Spot
    topology: Topology
    arrives_from: Callable[[Spot], bool]

    def after(self, traces: Iterable[Trace], *, is_detour: bool) -> Obstacle | None:
        """Return an obstacle if a trace ends at a machine that may be the target, or may pass the packet on to it."""
        for trace in traces:
            address = ipaddress.ip_address(trace.source) if trace.source else self.source.address
            for port in self._exits(trace, is_detour):
                may_be_target = port.kind != LOCALNET and (self._is_unknown or bool(trace.targets and not self.target.port))
                if may_be_target or any(map(self.arrives_from, self._entries(port, address))):
                    place = f"uplink {port.network}" if port.kind == LOCALNET else str(port)
                    return _undecided(f"the packet leaves OVN through {place}, and nothing in OVN blocks it from there on")
        return None

    def from_outside(self) -> Obstacle | None:
        """Return an obstacle if a sender outside OVN can get to the target without an uplink."""
        for each in self._external_entries(self.source.address):
            if self._is_unknown or self.arrives_from(each):
                return _undecided(f"nothing in OVN blocks the packet if it comes from the network behind {each.port}")
        return None

    @property
    def _is_unknown(self) -> bool:
        return not (self.target.port or self.topology.is_answered(self.target.address))

    def _exits(self, trace: Trace, is_detour: bool) -> Iterator[Port]:
        """Yield the ports that received the packet, or its ARP or ND request, for a machine behind them."""
        topology = self.topology
        if trace.solicitation and trace.solicitation.port in topology.entrances:
            yield from topology.opaque.get(topology.entrances[trace.solicitation.port][0].switch, ())
        # With l3only, the next hop is the destination itself.
        is_rerouted = not trace.targets and trace.next_hop not in ("", "0.0.0.0", "::", str(self.target.address))
        for port in (topology.ports[name] for name, _kind in trace.outputs if name in topology.ports):
            is_destination = self.target.address in port.addresses or (trace.targets and port.addresses)
            if not is_destination and (port.kind == LOCALNET or port.is_opaque or (port.kind == NORMAL and (is_detour or is_rerouted))):
                yield port

    def _entries(self, exit_port: Port, address: Address) -> Iterator[Spot]:
        """Yield the places from which the packet may return to OVN, with its own source address and with translated ones."""
        for source in dict.fromkeys([address, ANYWHERE[address.version]]):
            yield from self._external_entries(source)
            if exit_port.kind != LOCALNET:  # the trace already follows a packet from one uplink port to another
                yield Spot(source)
        if exit_port.kind == NORMAL and not exit_port.is_external:
            for port in self.topology.instances.get(exit_port.instance, [exit_port]):
                yield from (_sent_from(port, each) for each in (address, *port.addresses) if each.version == address.version)

    def _external_entries(self, address: Address) -> list[Spot]:
        return [_sent_from(port, address) for port in _external_ports_toward(self.target, self.topology)]


def _sent_from(port: Port, address: Address) -> Spot:
    return Spot(address, replace(port, mac=port.mac or EXTERNAL_MAC))


def _undecided(reason: str) -> Obstacle:
    return Obstacle(reason, REMEDY, caveat=UNDECIDED, is_advisory=True)
