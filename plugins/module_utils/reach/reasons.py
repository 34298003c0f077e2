# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Explain to an operator why a packet was not delivered. No I/O."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from ..model.marks import ACL_MARK, DERIVED_MARK, NIC_MARK
from ..network.nic.dns_bypass import is_dns_bypass_row
from .direct_routing import closed_peer, closed_subnet
from .endpoints import Spot
from .topology import LOCALNET, REMOTE, Topology
from .trace import Flow, Trace

# ovn-northd adds this offset to an ACL's priority in logical flows (OVN_ACL_PRI_OFFSET).
OFFSET = 1000
# The comment that ends each row of a split rule.
RULE_LABEL = re.compile(r"\) /\* \S+ \*/")
# The router policy against loops (network/network/loops.py).
RETURNS_TO_UPLINK = re.compile(r'inport == ("[^"]+") && outport == \1')
REFUSED = {"drop": "drops", "reject": "rejects"}
DECLARE = "add it to the shared_addresses, ipv4_routes or ipv6_routes of its NIC, or set port_security: false on that NIC."
NOBODY = (
    "no port in the network has the destination address",
    f"Check the address. Port security drops undeclared addresses, so if an instance uses this one, {DECLARE}",
)
FROM_PORT_53 = (
    "on this OVN release, a NIC with ACLs cannot open or accept a UDP connection from source port 53",
    "Use another source port.",
)
# The drop reason and remedy for each pipeline stage, by stage name suffix (ovn-northd(8), Logical Flow Table Structure).
STAGES = {
    ("in_apply_port_sec",): (
        "the sender's port security drops the packet, because its NIC does not declare the source address",
        f"If the instance may use that address, {DECLARE}",
    ),
    ("out_apply_port_sec",): (
        "the receiver's port security drops the packet, because its NIC does not declare the destination address",
        f"If the instance uses or routes that address, {DECLARE}",
    ),
    # OVN 22.03 has several stages.
    ("port_sec", "port_sec_l2", "port_sec_ip", "port_sec_nd"): (
        "port security drops the packet, because a NIC does not declare the source or destination address",
        f"If the instance may use that address, {DECLARE}",
    ),
    ("ip_routing", "ip_routing_ecmp"): (
        "the router has no route to the destination",
        "Add an uplink, a peering or a route to the network.",
    ),
    ("policy", "policy_ecmp"): ("a router policy drops the packet", "List the policies with ovn-nbctl lr-policy-list ROUTER."),
    ("arp_resolve",): (
        "the router cannot resolve the destination MAC address",
        NOBODY[1],
    ),
    ("l2_lkup", "l2_unknown"): NOBODY,
    ("admission", "ip_input"): (
        "the router does not accept the packet",
        "Check that a forward or a load balancer listens on the destination address and port.",
    ),
}
NO_WAY = "Peer the networks, or expose the target with a forward or a load balancer."
DRIFT_REMEDY = "Run the drift playbook to check for manual changes to the database."
ONE_WAY, OUTAGE, UNDECIDED = "packets are delivered in one direction", "only an outage blocks the path", "the trace cannot decide"


class Obstacle(NamedTuple):
    """The reason why a connection fails, and its remedy."""

    reason: str
    remedy: str
    # An ACL or a router policy blocks the packet, which is no outage.
    is_policy: bool = False
    # Why the obstacle does not prove isolation: ONE_WAY, OUTAGE or UNDECIDED.
    caveat: str = ""
    # The logical flow of the ACL or router policy.
    flow: Flow | None = None
    # The result depends on a machine outside OVN.
    is_advisory: bool = False
    # A load balancer backend is out of service, so the logical flows do not show the way to it.
    is_offline: bool = False


OTHER_SITE = Obstacle(
    "this site allows the connection, but the ACLs and ports of the other site cannot be checked",
    "Test the connection from an instance.",
    caveat=UNDECIDED,
)


def disabled_end(trace: Trace, source: Spot, target: Spot) -> Obstacle | None:
    """Detect that a packet was dropped because its sender or receiver is disabled. OVN does that in stages that have other purposes."""
    stage = trace.last.stage if trace.last and not trace.outputs else ""
    is_at_sender = stage.startswith("ls_in") and stage.endswith("port_sec")
    port = source.port if is_at_sender else target.port
    if port and not port.is_enabled and stage.endswith(("port_sec", "l2_lkup", "l2_unknown", "arp_resolve")):
        return Obstacle(f"{'NIC' if port.instance else 'port'} {port} is disabled", "Remove enabled: false from its options.")
    return None


@dataclass(frozen=True)
class Reasons:
    """Derives obstacles from traces. C(read_acls) reads the ACL table, and is called only when needed."""

    topology: Topology
    read_acls: Callable[[], list[dict]]

    @cached_property
    def _acls(self) -> dict[int, list[dict]]:
        found: dict[int, list[dict]] = {}
        for row in self.read_acls():
            found.setdefault(row["priority"] + OFFSET, []).append(row)
        return found

    def of(self, trace: Trace, target: Spot) -> Obstacle:
        """Return the obstacle that kept the packet from its target."""
        if any(kind == REMOTE for _port, kind in trace.outputs):
            return OTHER_SITE
        if trace.outputs:
            return self._astray(trace.outputs, target)
        if trace.last is None:
            return Obstacle(
                "no logical flow matches the packet",
                "Check that ovn-northd is running, for example with the status playbook.",
                caveat=UNDECIDED,
            )
        if trace.is_metered:
            return Obstacle(*FROM_PORT_53, is_policy=True, flow=trace.last)
        if trace.solicitation:  # the last flows belong to the router's flooded ARP or ND request, not to the traced packet
            return Obstacle(*NOBODY)
        if "_acl" in trace.last.stage and trace.acl:
            return self._refused(trace.acl)._replace(is_policy=True, flow=trace.acl)
        if trace.last.stage == "lr_in_policy" and RETURNS_TO_UPLINK.match(trace.last.match):
            return Obstacle(*STAGES["admission", "ip_input"])
        if trace.last.stage == "lr_in_policy" and (closed := closed_peer(trace.last, target, self.topology)):
            return Obstacle(*closed, is_policy=True, flow=trace.last)
        said, remedy = next(
            (words for ends, words in STAGES.items() if trace.last.stage.endswith(ends)), ("the packet is dropped", DRIFT_REMEDY)
        )
        is_policy = trace.last.stage == "lr_in_policy"
        return Obstacle(f"{said} (in {trace.last.stage}, {trace.last.match})", remedy, is_policy, flow=trace.last if is_policy else None)

    def with_missing_route(self, obstacle: Obstacle, source: Spot, target: Spot) -> Obstacle:
        """Replace the remedy for a blocking ACL if the packet would find no route to the target's network anyway."""
        sender, receiver = source.port, target.port
        if not (obstacle.flow and "_acl" in obstacle.flow.stage and sender and receiver) or sender.switch == receiver.switch:
            return obstacle
        if self.topology.localnet(receiver) or not self.topology.lacks_route(sender, target.address):
            return obstacle
        return obstacle._replace(
            remedy=f"Network {sender.network} has no route to network {receiver.network}, so an ACL rule alone does not help. {NO_WAY}"
        )

    def names_port(self, flow: Flow, port: str) -> bool:
        """Return whether the ACL of a flow lists a port by name, in this row or in another row of the same rule."""
        label = RULE_LABEL.search(flow.match)
        siblings = [row["match"] for row in self._acls.get(flow.priority, ()) if row["match"].endswith(label[0])] if label else []
        return any(json.dumps(port, ensure_ascii=False) in match for match in (flow.match, *siblings))

    def _astray(self, outputs: Iterable[tuple[str, str]], target: Spot) -> Obstacle:
        left = [port for port, kind in outputs if kind == LOCALNET]
        if left:
            uplink = self.topology.ports.get(left[0])
            return Obstacle(
                f"the packet leaves through uplink {uplink.network if uplink else left[0]}: OVN has no internal route to {target}", NO_WAY
            )
        names = [str(self.topology.ports.get(port, port)) for port, _kind in outputs]
        return Obstacle(f"the packet is delivered to {', '.join(names)} instead", "Check for a duplicate address or a conflicting route.")

    def _refused(self, flow: Flow) -> Obstacle:
        row = next((row for row in self._acls.get(flow.priority, ()) if row["match"] in flow.match), None)
        if row is None:
            return Obstacle(f"an ACL blocks the packet ({flow.match})", DRIFT_REMEDY)
        if closed := closed_subnet(row, self.topology):
            return Obstacle(*closed)
        does, marks = REFUSED.get(row["action"], "blocks"), row["external_ids"]
        if DERIVED_MARK in marks and is_dns_bypass_row(row["match"]):
            return Obstacle(*FROM_PORT_53)
        if NIC_MARK in marks:
            owner, direction = (
                self.topology.ports.get(marks[NIC_MARK]) or marks[NIC_MARK],
                "egress" if "inport" in row["match"] else "ingress",
            )
            return Obstacle(
                f"no ACL rule of {owner} allows the packet, so the default action {does} it",
                f"Add an {direction} allow rule to an ACL of {owner}.",
            )
        if marks.get(ACL_MARK) in self.topology.acls:
            return Obstacle(
                f"ACL {self.topology.acls[marks[ACL_MARK]]} {does} the packet: {row['match']}",
                "Make the blocking ACL rule more specific, because it takes precedence over the allow rules.",
            )
        return Obstacle(
            f"an ACL {does} the packet: {row['name'] or row['match']}",
            "Change the blocking ACL, or add an allow rule with a higher priority.",
        )
