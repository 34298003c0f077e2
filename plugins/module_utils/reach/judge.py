# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Whether connections come about: the first packet must arrive, and the answer to it."""

from __future__ import annotations

import ipaddress
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace

from ..progress import PROGRESS
from .packet import NoWay, Service, handed_on, packet
from .placement import Placement
from .places import Spot
from .reasons import NO_WAY, Obstacle, Reasons
from .trace import Flow, Trace
from .tracer import Tracer
from .wiring import LOCALNET, NORMAL, Door, Port, Wiring, address_and_port


@dataclass(frozen=True)
class Pair:
    """Two ends, and what the one asks of the other."""

    source: Spot
    target: Spot
    service: Service


@dataclass(frozen=True)
class Verdict:
    """Whether a connection comes about. Of its first packet: C(path) are the networks and routers that it met, C(stops) the NICs and
    gateways, C(flows) what has decided on it."""

    pair: Pair
    obstacle: Obstacle | None = None
    path: tuple[str, ...] = ()
    stops: tuple[Port | Door, ...] = ()
    flows: tuple[Flow, ...] = ()
    # It may still be that the answer does not come back.
    to_be_answered: bool = False
    # Some backends of a load balancer are reached, and not all.
    is_partial: bool = False

    @property
    def is_reached(self) -> bool:
        return self.obstacle is None

    def is_as(self, expected: bool) -> bool:
        """A load balancer that is reached in part meets neither expectation."""
        return self.is_reached == expected and not self.is_partial

    @property
    def reason(self) -> str:
        return self.obstacle.reason if self.obstacle else ""


class Judge:
    """C(ignore_down) takes all ports for attached, and all hosts for connected."""

    def __init__(self, wiring: Wiring, reasons: Reasons, placement: Placement, *, ignore_down: bool):
        self.wiring = wiring
        self.reasons = reasons
        self.placement = placement
        self.ignore_down = ignore_down

    def judge(self, pairs: Iterable[Pair], first_packets: Callable[[], Tracer], answers: Callable[[], Tracer]) -> list[Verdict]:
        """A verdict on each pair: all first packets before all answers, as each kind has a tracer of its own."""
        with first_packets() as tracer:
            verdicts = [self._arrives(pair, tracer) for pair in PROGRESS.counted(pairs)]
        if not any(each.to_be_answered for each in verdicts):
            return verdicts
        with answers() as tracer:
            return [replace(each, obstacle=self._missing_answer(each.pair, tracer)) if each.to_be_answered else each for each in verdicts]

    def _arrives(self, pair: Pair, tracer: Tracer) -> Verdict:
        """At each backend: the verdict is that on the first which it does not come to."""
        try:
            verdicts = [self._verdict(pair, trace) for trace in self._first_packets(pair, tracer)]
        except NoWay as exc:
            return Verdict(pair, Obstacle(str(exc), NO_WAY), stops=tuple(end.port for end in (pair.source, pair.target) if end.port))
        stopped = [each for each in verdicts if each.obstacle]
        return replace(stopped[0], is_partial=len(stopped) < len(verdicts)) if stopped else verdicts[0]

    def _verdict(self, pair: Pair, trace: Trace) -> Verdict:
        path = tuple(self.wiring.names.get(each, each) for each in trace.path)
        last = pair.target.port or next((self.wiring.ports.get(port) for port, kind in trace.outputs if kind == NORMAL), None)
        met: list[Port | Door | None] = [pair.source.port, *self.wiring.doors_on(path), last]
        stops = tuple(each for each in met if each)
        obstacle = self._past_the_gateway(pair, trace, stops) if self._is_there(trace, pair.target) else self.reasons.of(trace, pair.target)
        if not (obstacle or self.ignore_down):
            obstacle = next(self.placement.obstacles(stops), None)
        # What was translated is translated back by what connection tracking knows, and ovn-trace does not.
        return Verdict(pair, obstacle, path, stops, trace.flows, bool(pair.target.port) and not (obstacle or trace.is_changed))

    def _past_the_gateway(self, pair: Pair, trace: Trace, stops: tuple[Port | Door, ...]) -> Obstacle | None:
        """A router translates on its gateway alone, which ovn-trace takes every host for. What stays inside is not sent there."""
        for match in (flow.match for flow in trace.flows if flow.stage == "lr_in_dnat"):
            door = next((door for door in self.wiring.doors if f'is_chassis_resident("{door.name}")' in match), None)
            if door is None or door in stops or not door.has_inside(pair.target.address):
                continue
            gateway = self.placement.host(door)
            if gateway is None or any(self.placement.place(stop) != gateway.name for stop in stops):
                return Obstacle(f"router {door.router.name} translates that address on its gateway only, which this packet does not pass",
                                "Speak to the NIC behind it, or publish that under an address of the uplink.")
        return None

    def _missing_answer(self, pair: Pair, tracer: Tracer) -> Obstacle | None:
        """Why the answer does not come back."""
        try:
            trace = self._follow(tracer, pair.target, pair.source, pair.service, is_answer=True)
        except NoWay as exc:
            return Obstacle(f"the answer does not come back: {exc}", NO_WAY)
        if self._is_there(trace, pair.source):
            return None
        reason, remedy = self.reasons.of(trace, pair.source)
        return Obstacle(f"the answer does not come back: {reason}", remedy)

    def _follow(
        self, tracer: Tracer, sender: Spot, receiver: Spot, service: Service, backend: str | None = None, *, is_answer: bool = False,
    ) -> Trace:
        """To its end: a packet that leaves by an uplink comes in again where a router has its address there, as the outside routes."""
        trace = self._leg(tracer, sender, receiver, service, backend, is_answer)
        if self._is_there(trace, receiver) or not any(kind == LOCALNET for _port, kind in trace.outputs):
            return trace
        if not self.wiring.door_to(receiver.address):
            return trace
        return trace.then(self._leg(tracer, _as_seen(sender, trace), receiver, service, backend, is_answer))

    def _leg(self, tracer: Tracer, sender: Spot, receiver: Spot, service: Service, backend: str | None, is_answer: bool) -> Trace:
        """Until it leaves OVN. A router that has yet to learn where a NIC is, as behind l3only, asks, and the NIC answers."""
        trace = tracer.follow(packet(sender, receiver, service, self.wiring, is_answer=is_answer), backend)
        if not trace.question:
            return trace
        so_far = trace.question.so_far
        address, port = address_and_port(backend or so_far.target or str(receiver.address))
        rest = handed_on(trace.question.port, _as_seen(sender, so_far), address, replace(service, port=port or service.port), self.wiring,
                         is_answer=is_answer)
        return so_far.then(tracer.follow(rest)) if rest else trace

    def _first_packets(self, pair: Pair, tracer: Tracer) -> Iterator[Trace]:
        """One, or one for each who answers at a balanced address. ovn-trace knows no hairpins: there the sender speaks to itself."""
        source, target, service = pair.source, pair.target, pair.service
        backends = () if target.port else self.wiring.backends(target.address, service.protocol, service.port)
        for backend in backends or ("",):
            if source.port and (own := self.wiring.hairpin(source.port, target.address, backend)):
                itself = packet(source, Spot(own[0], source.port), replace(service, port=own[1] or service.port), self.wiring)
                yield tracer.follow(f"{itself} && flags.loopback == 1")
            else:
                yield self._follow(tracer, source, target, service, backend if len(backends) > 1 else None)

    def _is_there(self, trace: Trace, end: Spot) -> bool:
        """Whether a packet came out where it should: at a port, with whoever answers for an address of a router, or outside."""
        if end.port:
            return any(port == end.port.name for port, _kind in trace.outputs)
        wanted = NORMAL if self.wiring.is_answered(end.address) else LOCALNET
        return any(kind == wanted for _port, kind in trace.outputs)


def _as_seen(sender: Spot, trace: Trace) -> Spot:
    """Who seems to have sent a packet at the end of a trace."""
    return Spot(ipaddress.ip_address(trace.source) if trace.source else sender.address)
