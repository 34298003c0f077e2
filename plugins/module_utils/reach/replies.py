# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check a reply against the ACLs where connection tracking does not know its connection, as after an allow-stateless rule.

ovn-trace(8) keeps no connections. The request's trace shows which ports committed the connection; only those treat the reply as established.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace

from .endpoints import Spot
from .packet import ICMP, Packet, Service, packet
from .reasons import UNDECIDED, Obstacle, Reasons
from .topology import NORMAL, Port, Topology, address_and_port
from .trace import Trace
from .tracer import ANSWER, FIRST
from .tracers import Tracers

USE_ALLOW = "Use the action allow instead of allow-stateless, or allow both directions of the connection with allow-stateless."


@dataclass(frozen=True)
class ReplyCheck:
    """Checks the reply to a delivered C(request) in the networks of its receiver and its sender."""

    request: Trace
    topology: Topology
    reasons: Reasons
    tracers: Tracers
    share_chassis: Callable[[Port, Port], bool]

    def obstacle(self, source: Spot, target: Spot, service: Service) -> Obstacle | None:
        """Return what stops the reply. The arguments describe the request as it was sent."""
        blocked = (self._check(reply, source) for reply in self._replies(source, target, service))
        return self._captured(target, service) or next(filter(None, blocked), None)

    def _captured(self, target: Spot, service: Service) -> Obstacle | None:
        """Detect a load balancer on the request's NAT address that takes the reply for a new connection."""
        doors = self.topology.doors_on(tuple(self.topology.names.get(each, each) for each in self.request.path))
        if not (doors and self.request.source):
            return None
        outer = address_and_port(self.request.source)[0]
        listener = next(
            (each for each in doors[0].router.listeners if each.address == outer and each.port in (None, service.client_port)), None
        )

        def reply(to: Service) -> Trace:
            return self.tracers.follow(packet(Spot(target.address), Spot(outer), to, self.topology, is_answer=True, hop=doors[0]), FIRST)[0]

        if not listener or not reply(service).skips_unsnat or reply(Service(ICMP)).has_common_zone:
            return None
        return Obstacle(
            f"{listener.kind} {outer} captures {service.protocol} replies to that NAT address",
            "Run the site playbook to update the forward. If the problem remains, use another address as the NAT source.",
        )

    def _replies(self, source: Spot, target: Spot, service: Service) -> Iterator[Packet]:
        """Yield the reply as the receiving NIC sends it, and as the router passes it to the sending NIC."""
        request, topology, sender = self.request, self.topology, source.port
        receiver = target.port or next((topology.ports.get(port) for port, kind in request.outputs if kind == NORMAL), None)
        if receiver == sender:  # a hairpin connection, or a ping that a router answered
            return
        if receiver:
            backends = (each for each in map(address_and_port, request.targets) if topology.serves(receiver, each[0]))
            address, port = next(backends, (target.address, None))
            client = Spot(address_and_port(request.source)[0]) if request.source else source
            reply = packet(Spot(address, receiver), client, replace(service, port=port or service.port), topology, is_answer=True)
            yield reply
            if sender and reply.target_mac == sender.mac:
                return
        if sender and (router := request.pipelines[1].port) in topology.router_macs:
            yield Packet(router, topology.router_macs[router], sender.mac, target.address, source.address, service, is_answer=True)

    def _check(self, reply: Packet, source: Spot) -> Obstacle | None:
        """Return what stops the reply in the first switch. ACLs treat an untracked packet like the first packet of a connection."""
        # A pipeline that does not track keeps the state of the previous one, and may then commit without a lookup.
        committed = {each.port for each in self.request.pipelines if each.is_tracked and each.is_committed}
        unknown = self.tracers.follow(replace(reply, is_known_to_sender=reply.inport in committed), FIRST)[0]
        is_blocked = unknown.is_metered or bool(not unknown.outputs and unknown.last and "_acl" in unknown.last.stage)
        blocked_at = len(unknown.pipelines) - 1 if is_blocked else None
        pipelines = (self.tracers.follow(reply, ANSWER)[0] if blocked_at == 0 else unknown).pipelines[:2]
        is_established = False
        for index, pipeline in enumerate(pipelines):
            port = self.topology.ports.get(pipeline.port, pipeline.port)
            if pipeline.is_tracked:
                is_established = pipeline.port in committed
                if not is_established and reply.service.protocol != "udp":
                    return Obstacle(
                        f"connection tracking at {port} drops it as invalid, because the request was not tracked", USE_ALLOW, is_policy=True
                    )
            elif source.port == port and any(flow.stage == "ls_in_lb" for flow in self.request.flows):
                return Obstacle(
                    f"it bypasses connection tracking at {port}, so the listen address is not restored", USE_ALLOW, is_policy=True
                )
            elif is_established and is_blocked and source.port and source.port == port and not source.port.is_unfiltered:
                # The state of the server's port does not cross a tunnel.
                server = self.topology.ports.get(reply.inport)
                is_established = bool(server and self.share_chassis(server, source.port))
            if not is_established and blocked_at == index:
                return self.reasons.of(unknown, source)._replace(remedy=USE_ALLOW)
            if not is_established and blocked_at == 0:
                return Obstacle(
                    f"its connection is tracked at one end but not at {port}, which ovn-trace cannot simulate", USE_ALLOW, caveat=UNDECIDED
                )
        return None
