# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Trace packets on demand, and correct ovn-trace(8) where its port security check differs from that of a chassis."""

from __future__ import annotations

from contextlib import ExitStack, suppress
from dataclasses import dataclass, field, replace
from functools import cached_property, lru_cache

from ..ovsdb import operations as op
from ..ovsdb.endpoint import Endpoint, Tls
from ..ovsdb.session import Session
from .database_copies import DatabaseCopies
from .packet import Packet
from .topology import NORMAL, Topology, address_and_port
from .trace import Flow, Trace
from .tracer import ANSWER, FIRST, LeadUsedUp, Tracer

# All targets in a network share the traces of one sender's broadcast and multicast packets.
CACHED_PACKETS = 256
INPUT_CHECK, OUTPUT_CHECK = "ls_in_apply_port_sec", "ls_out_apply_port_sec"


@dataclass(frozen=True)
class TraceLog:
    """What verdicts depended on: the ports at which packets entered, and the ports whose chassis mattered."""

    inports: set[str] = field(default_factory=set)
    located: set[str] = field(default_factory=set)


class Tracers(ExitStack):
    """A context manager for the ovn-trace daemons of one thread. Each starts when it is first needed."""

    def __init__(self, endpoints: list[Endpoint], tls: Tls, topology: Topology, log: TraceLog, lead: int) -> None:
        super().__init__()
        self._endpoints, self._tls, self._wiring, self._log = endpoints, tls, topology, log
        self._lead = lead
        self._running: dict[tuple[str, bool], Tracer] = {}
        self.follow = lru_cache(CACHED_PACKETS)(self._follow)

    def end_first_packets(self) -> None:
        """Free the memory of the daemons that cannot trace replies."""
        for (state, _secured), tracer in self._running.items():
            if state == FIRST:
                tracer.stop()

    def _follow(self, packet: Packet, state: str) -> list[Trace]:
        """Return every trace of a packet whose conntrack lookups all yield C(state).

        ovn-trace ignores the prefix lengths in port_security, so it drops packets that a chassis forwards. Such packets are traced again
        in a copy of the southbound database that has no port security. So are those of a sender that is its own backend: ovn-trace 25.03
        crashes on them unless the Load_Balancer table has no VIPs, which the logical flows do not need.
        """
        self._log.inports.add(packet.inport)
        if not self._may_hairpin(packet):
            traces = self._traces(packet, state, secured=True)
            if not any(self._is_wrongly_dropped(packet, trace) for trace in traces):
                return traces
        return [
            trace
            if packet.is_flooded or not trace.outputs or self._is_accepted(packet, trace)
            else replace(trace, outputs=(), last=Flow(OUTPUT_CHECK, "1", 0))
            for trace in self._traces(packet, state, secured=False)
        ]

    def _may_hairpin(self, packet: Packet) -> bool:
        port, service = self._wiring.ports.get(packet.inport), packet.service
        if not port or packet.is_answer:
            return False
        backends = self._wiring.switch_backends(port.switch, packet.target, service.protocol, service.port)
        return any(address == packet.source for address, _port in backends) and port.permits(packet.source)

    def _is_wrongly_dropped(self, packet: Packet, trace: Trace) -> bool:
        stage = trace.last.stage if trace.last and not trace.outputs else ""
        if stage == INPUT_CHECK:
            return packet.is_hairpin or self._wiring.ports[packet.inport].permits(packet.source)
        return stage == OUTPUT_CHECK and not trace.solicitation and self._is_accepted(packet, trace)

    def _is_accepted(self, packet: Packet, trace: Trace) -> bool:
        """Return whether the port security of the last port accepts the destination address."""
        port = self._wiring.ports.get(trace.pipelines[-1].port)
        targets = [address_and_port(each)[0] for each in trace.targets] or [packet.target]
        return (
            not port
            or port.kind != NORMAL
            or any(each.is_multicast or str(each) == "255.255.255.255" or port.permits(each) for each in targets)
        )

    def _traces(self, packet: Packet, state: str, *, secured: bool) -> list[Trace]:
        with suppress(LeadUsedUp):
            return self._tracer(ANSWER, secured=secured).follow(str(packet), state)
        return self._tracer(FIRST, secured=secured).follow(str(packet), state)

    def _tracer(self, state: str, *, secured: bool) -> Tracer:
        if (state, secured) not in self._running:
            endpoints = self._endpoints if secured else self._unsecured_copy
            self._running[state, secured] = self.enter_context(Tracer(endpoints, self._tls, state, self._lead if state == ANSWER else 0))
        return self._running[state, secured]

    @cached_property
    def _unsecured_copy(self) -> list[Endpoint]:
        copies = self.enter_context(DatabaseCopies([], self._endpoints, self._tls))
        endpoints = [Endpoint("unix", copies.endpoint.removeprefix("unix:"))]
        with Session("OVN_Southbound", endpoints, option="sb_connection") as session:
            # OVN 22.03 has port security in its logical flows, which ovn-trace evaluates correctly.
            unsecured = (
                [op.update("Port_Binding", [], {"port_security": ["set", []]})]
                if session.schema.column("Port_Binding", "port_security")
                else []
            )
            session.commit([*unsecured, op.update("Load_Balancer", [], {"vips": ["map", []]})])
        return endpoints
