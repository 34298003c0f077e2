# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Why a packet does not arrive, in an operator's words. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from ..model.marks import ACL_MARK, NIC_MARK
from .places import Spot
from .trace import Flow, Trace
from .wiring import LOCALNET, Wiring

# ovn-northd puts ACLs this much higher than their rows say (OVN_ACL_PRI_OFFSET).
OFFSET = 1000
REFUSED = {"drop": "drops", "reject": "rejects"}
NOBODY = ("nobody in the network has its Ethernet address", "See that a NIC has this address.")
# What the stages of the pipelines are for, by the ends of their names (ovn-northd(8), Logical Flow Table Structure).
STAGES = {
    ("port_sec",): ("port security: its sender, or its receiver, may not use these addresses", "Give the NIC the address that it uses."),
    ("ip_routing", "ip_routing_ecmp"): ("the router has no route to it", "Give the network an uplink, a peer or a route."),
    ("policy", "policy_ecmp"): ("a routing policy of the router stops it", "See which: ovn-nbctl lr-policy-list ROUTER."),
    ("arp_resolve",): ("the router knows no Ethernet address for it", "See that a NIC has this address."),
    ("l2_lkup", "l2_unknown"): NOBODY,
    ("admission", "ip_input"): ("the router does not take the packet", "See that a forward or a load balancer has this address and port."),
}
NO_WAY = "Make the networks peers, or publish the address by a forward or a load balancer."
UNFORESEEN = "See whether somebody has changed rows by hand: the playbook drift tells."


class Obstacle(NamedTuple):
    """Why a packet does not arrive, and what to do so that it does."""

    reason: str
    remedy: str
    # An ACL or a router policy blocks the packet, which is no outage.
    is_policy: bool = False
    # The packet itself is delivered, so the obstacle does not prove isolation.
    is_delivered: bool = False


@dataclass(frozen=True)
class Reasons:
    """C(read_acls) reads the table ACL, when a packet was refused by one."""

    wiring: Wiring
    read_acls: Callable[[], list[dict]]

    @cached_property
    def _acls(self) -> dict[int, list[dict]]:
        found: dict[int, list[dict]] = {}
        for row in self.read_acls():
            found.setdefault(row["priority"] + OFFSET, []).append(row)
        return found

    def of(self, trace: Trace, target: Spot) -> Obstacle:
        """Why the packet did not come out at its target."""
        if trace.outputs:
            return self._astray(trace.outputs, target)
        if trace.last is None:
            return Obstacle("no flow takes the packet", "See that ovn-northd runs: the playbook status tells.")
        if trace.question:  # the last flows are those that the router's question met, which goes to all, and not the packet's
            return Obstacle(*NOBODY)
        if "_acl" in trace.last.stage and trace.acl:
            return self._refused(trace.acl)._replace(is_policy=True)
        said, remedy = next((words for ends, words in STAGES.items() if trace.last.stage.endswith(ends)), ("it is dropped", UNFORESEEN))
        return Obstacle(f"{said} (in {trace.last.stage}, {trace.last.match})", remedy, is_policy=trace.last.stage == "lr_in_policy")

    def _astray(self, outputs: Iterable[tuple[str, str]], target: Spot) -> Obstacle:
        left = [port for port, kind in outputs if kind == LOCALNET]
        if left:
            uplink = self.wiring.ports.get(left[0])
            return Obstacle(f"the packet leaves by uplink {uplink.network if uplink else left[0]}: there is no way to {target} inside", NO_WAY)
        names = [str(self.wiring.ports.get(port, port)) for port, _kind in outputs]
        return Obstacle(f"the packet comes to {', '.join(names)} instead", "See who else has this address, or a route to it.")

    def _refused(self, flow: Flow) -> Obstacle:
        row = next((row for row in self._acls.get(flow.priority, ()) if row["match"] in flow.match), None)
        if row is None:
            return Obstacle(f"an ACL refuses it ({flow.match})", UNFORESEEN)
        does, marks = REFUSED.get(row["action"], "refuses"), row["external_ids"]
        if NIC_MARK in marks:
            owner, direction = self.wiring.ports.get(marks[NIC_MARK]) or marks[NIC_MARK], "egress" if "inport" in row["match"] else "ingress"
            return Obstacle(f"no rule of the ACLs of {owner} allows it, and its default {does} it", f"Allow it by an {direction} rule in an ACL of {owner}.")
        if marks.get(ACL_MARK) in self.wiring.acls:
            return Obstacle(f"ACL {self.wiring.acls[marks[ACL_MARK]]} {does} it: {row['match']}", "Narrow that rule: it wins over all that allow.")
        return Obstacle(f"an ACL {does} it: {row['name'] or row['match']}", "Change that row of the table ACL, or allow it with a higher priority.")
