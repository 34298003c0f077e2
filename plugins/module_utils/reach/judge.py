# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Evaluate connections: the first packet must arrive, and its reply must return."""

from __future__ import annotations

import ipaddress
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace

from ..progress import PROGRESS
from .packet import NoWay, Service, handed_on, packet
from .paths import Path
from .placement import Placement
from .places import Spot
from .reasons import NO_WAY, OTHER_SITE, Obstacle, Reasons
from .trace import Flow, Trace
from .tracer import Tracer
from .wiring import LOCALNET, NORMAL, Door, Port, Wiring, address_and_port


@dataclass(frozen=True)
class Pair:
    """A connection from a source to a service on a target, either direct or C(via) an indirect path."""

    source: Spot
    target: Spot
    service: Service
    via: Path | None = None

    @property
    def as_sent(self) -> Pair:
        """The connection with the destination address and service that the source uses."""
        return replace(self, target=Spot(self.via.address, self.target.port), service=self.via.service) if self.via else self


@dataclass(frozen=True)
class Verdict:
    """The result for one connection.

    C(path) has the networks and routers that the first packet crossed, C(stops) its NICs and gateways, and C(flows) the deciding flows.
    """

    pair: Pair
    obstacle: Obstacle | None = None
    path: tuple[str, ...] = ()
    stops: tuple[Port | Door, ...] = ()
    flows: tuple[Flow, ...] = ()
    # The reply has yet to be traced.
    to_be_answered: bool = False
    # Some load balancer backends or ECMP members work, and others do not.
    is_partial: bool = False
    # The source address with which the packet leaves through an uplink.
    uplink_source: str = ""
    # The labels of the indirect paths that reach the target.
    via: tuple[str, ...] = ()

    @property
    def is_reached(self) -> bool:
        return self.obstacle is None

    def is_as(self, expected: bool) -> bool:
        """Return whether the verdict meets an expectation. A connection that may or may not work meets neither."""
        return self.is_reached == expected and not self.is_partial and not (self.obstacle and self.obstacle.is_delivered)

    @property
    def reason(self) -> str:
        return self.obstacle.reason if self.obstacle else ""


class Judge:
    """Turns traces into verdicts. C(ignore_down) assumes that all ports are up and all chassis are connected."""

    def __init__(self, wiring: Wiring, reasons: Reasons, placement: Placement, *, ignore_down: bool):
        self.wiring = wiring
        self.reasons = reasons
        self.placement = placement
        self.ignore_down = ignore_down

    def judge(self, pairs: Iterable[Pair], first_packets: Callable[[], Tracer], answers: Callable[[], Tracer]) -> list[Verdict]:
        """Return a verdict for each pair. First packets and replies need separate tracers, so all first packets are traced first."""
        with first_packets() as tracer:
            verdicts = [self._arrives(pair, tracer) for pair in PROGRESS.counted(pairs)]
        if not any(each.to_be_answered for each in verdicts):
            return verdicts
        with answers() as tracer:
            return [self._with_reply(each, tracer) if each.to_be_answered else each for each in verdicts]

    def _arrives(self, pair: Pair, tracer: Tracer) -> Verdict:
        """Combine all branches of the first packet. A direct connection needs every branch; one is enough to open an indirect path."""
        try:
            verdicts = [self._verdict(pair, trace) for trace in self._first_packets(pair.as_sent, tracer)]
        except NoWay as exc:
            return Verdict(pair, Obstacle(str(exc), NO_WAY), stops=tuple(end.port for end in (pair.source, pair.target) if end.port))
        arrived, stopped = [each for each in verdicts if each.is_reached], [each for each in verdicts if each.obstacle]
        if not arrived:
            return min(stopped, key=lambda each: each.is_as(False))
        verdict = replace(stopped[0], is_partial=True) if stopped and not pair.via else arrived[0]
        return replace(verdict, to_be_answered=all(each.to_be_answered for each in arrived))

    def _verdict(self, pair: Pair, trace: Trace) -> Verdict:
        path = tuple(self.wiring.names.get(each, each) for each in trace.path)
        doors = self.wiring.doors_on(path)
        last = pair.target.port or next((self.wiring.ports.get(port) for port, kind in trace.outputs if kind == NORMAL), None)
        met: list[Port | Door | None] = [pair.source.port, *doors, last]
        stops = tuple(each for each in met if each)
        if self._is_there(trace, pair.target):
            obstacle = _other_port(pair, trace) or self._past_the_gateway(pair.as_sent, trace, stops)
        else:
            obstacle = self.reasons.of(trace, pair.target)
        if not (obstacle or self.ignore_down):
            obstacle = next(self.placement.obstacles(stops), None)
        if doors and not obstacle:
            obstacle = self._missing_snat(pair.source, trace, doors[0])
        # Connection tracking reverses NAT for the reply, which ovn-trace cannot simulate.
        is_translated = trace.is_changed or (pair.via and pair.via.is_translated)
        return Verdict(pair, obstacle, path, stops, trace.flows, bool(pair.target.port) and not (obstacle or is_translated),
                       uplink_source=str(_as_seen(pair.source, trace).address) if doors and pair.source.port else "")

    def _missing_snat(self, source: Spot, trace: Trace, door: Door) -> Obstacle | None:
        """Detect a packet that leaves a NAT network with its internal source address."""
        version = source.address.version
        if trace.source or door.router.hides(source.address) or not (source.port and self.wiring.expects_snat(source.port, version)):
            return None
        return Obstacle(f"the packet leaves through uplink {door.port.network} with the untranslated source address {source.address}: network "
                        f"{source.port.network} has ipv{version}_nat enabled, but the SNAT rule on router {door.router.name} is missing",
                        "Run the site playbook to recreate the SNAT rule.", is_delivered=True)

    def _past_the_gateway(self, pair: Pair, trace: Trace, stops: tuple[Port | Door, ...]) -> Obstacle | None:
        """Detect DNAT that applies only on the gateway chassis. ovn-trace treats every chassis as the gateway; internal traffic bypasses it."""
        for match in (flow.match for flow in trace.flows if flow.stage == "lr_in_dnat"):
            door = next((door for door in self.wiring.doors if f'is_chassis_resident("{door.name}")' in match), None)
            if door is None or door in stops or not door.has_inside(pair.target.address):
                continue
            gateway = self.placement.host(door)
            if gateway is None or any(self.placement.place(stop) != gateway.name for stop in stops):
                return Obstacle(f"router {door.router.name} translates this address only on its gateway chassis, which the packet does not cross",
                                "Connect to the target NIC directly, or use a forward or load balancer that listens on an uplink address.")
        return None

    def _with_reply(self, verdict: Verdict, tracer: Tracer) -> Verdict:
        """Return the verdict after tracing all branches of the reply."""
        sent = verdict.pair.as_sent
        try:
            traces = list(self._follow(tracer, Pair(sent.target, sent.source, sent.service), is_answer=True))
            obstacles = [self.reasons.of(trace, sent.source) for trace in traces if not self._is_there(trace, sent.source)]
        except NoWay as exc:
            traces, obstacles = [], [Obstacle(str(exc), NO_WAY)]
        if not obstacles:
            return verdict
        if OTHER_SITE in obstacles:
            return replace(verdict, obstacle=OTHER_SITE)
        obstacle = obstacles[0]._replace(reason=f"the reply does not return: {obstacles[0].reason}")
        return replace(verdict, obstacle=obstacle, is_partial=len(obstacles) < len(traces))

    def _follow(self, tracer: Tracer, pair: Pair, *, is_answer: bool = False) -> Iterator[Trace]:
        """Trace a packet to its end. One that leaves through an uplink re-enters at the router that exposes its destination."""
        for trace in self._leg(tracer, pair, is_answer):
            has_left = any(kind == LOCALNET for _port, kind in trace.outputs) and not self._is_there(trace, pair.target)
            if has_left and (self.wiring.doors_to(pair.target.address) or self.wiring.is_bridged(pair.target.address, pair.target.port)):
                yield from map(trace.then, self._leg(tracer, replace(pair, source=_as_seen(pair.source, trace)), is_answer))
            else:
                yield trace

    def _leg(self, tracer: Tracer, pair: Pair, is_answer: bool) -> Iterator[Trace]:
        """Trace a packet until it leaves OVN. Where a router sends an ARP or ND request, as with l3only, assume that the NIC replies."""
        door = pair.via.door if pair.via else None
        traces = tracer.follow(packet(pair.source, pair.target, pair.service, self.wiring, is_answer=is_answer, door=door))
        resolved = {trace.resolved for trace in traces if not trace.question}
        for trace in traces:
            if not trace.question:
                yield self._with_snat(trace, pair.source) if trace.ends_before_snat else trace
                continue
            so_far = trace.question.so_far
            # ovn-trace does not print which backend it picked, so continue with each one that no other branch accounts for.
            targets = [address_and_port(each) for each in so_far.targets or (str(pair.target.address),)]
            for address, port in [each for each in targets if str(each[0]) not in resolved] or targets:
                service = replace(pair.service, port=port or pair.service.port)
                rest = handed_on(trace.question, _as_seen(pair.source, so_far), address, service, self.wiring, is_answer=is_answer)
                yield from map(replace(so_far, resolved=str(address)).then, tracer.follow(rest)) if rest else [trace]

    def _with_snat(self, trace: Trace, sender: Spot) -> Trace:
        """Apply the gateway's SNAT rules to a trace that ended before them, as it does in OVN 23.03."""
        doors = self.wiring.doors_on(tuple(self.wiring.names.get(each, each) for each in trace.path))
        source = doors[-1].router.snat_address(sender.address) if doors else sender.address
        return trace if source == sender.address else replace(trace, source=str(source), is_changed=True)

    def _first_packets(self, pair: Pair, tracer: Tracer) -> Iterator[Trace]:
        """Trace all branches of the first packet. ovn-trace cannot hairpin, so a sender that is its own backend sends to itself."""
        nic, service = pair.source.port, pair.service
        backends = self.wiring.switch_backends(nic.switch, pair.target.address, service.protocol, service.port) if nic else ()
        own = [(address, port) for address, port in backends if nic and address in nic.addresses]
        for address, port in own:
            itself = packet(pair.source, Spot(address, nic), replace(service, port=port or service.port), self.wiring)
            yield from tracer.follow(f"{itself} && flags.loopback == 1")
        if not own or len(own) < len(backends):
            yield from (trace for trace in self._follow(tracer, pair) if all(trace.resolved != str(address) for address, _port in own))

    def _is_there(self, trace: Trace, end: Spot) -> bool:
        """Return whether the packet was delivered: to the target's port, to a port that serves its address, or to the outside."""
        if end.port:
            return any(port == end.port.name for port, _kind in trace.outputs)
        wanted, ports = NORMAL if self.wiring.is_answered(end.address) else LOCALNET, self.wiring.ports
        return any(kind == wanted or (port in ports and self.wiring.is_routed_to(end.address, ports[port])) for port, kind in trace.outputs)


def _other_port(pair: Pair, trace: Trace) -> Obstacle | None:
    """Detect an indirect path that ends on another port, as when a port mapping overrides the default target of a forward."""
    if pair.via and trace.targets and not {address_and_port(each)[1] for each in trace.targets} & {None, pair.service.port}:
        return Obstacle("the packet is forwarded to another port", "Check the port mappings of the forward or load balancer.")
    return None


def _as_seen(sender: Spot, trace: Trace) -> Spot:
    """Return the sender as the outside sees it, after SNAT."""
    return Spot(ipaddress.ip_address(trace.source) if trace.source else sender.address)
