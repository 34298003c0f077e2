# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Why a packet does not arrive, in an operator's words. Pure."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from functools import cached_property

from ..model.marks import ACL_MARK, NIC_MARK
from .places import Spot
from .trace import Flow, Trace
from .wiring import LOCALNET, Wiring

# ovn-northd puts ACLs this much higher than their rows say (OVN_ACL_PRI_OFFSET).
OFFSET = 1000
REFUSED = {"drop": "drops", "reject": "rejects"}
# What the stages of the pipelines are for, by the ends of their names (ovn-northd(8), Logical Flow Table Structure).
STAGES = {
    "port_sec": "port security: its sender, or its receiver, may not use these addresses",
    "ip_routing": "the router has no route to it",
    "ip_routing_ecmp": "the router has no route to it",
    "policy": "a routing policy of the router stops it",
    "policy_ecmp": "a routing policy of the router stops it",
    "arp_resolve": "the router knows no Ethernet address for it",
    "l2_lkup": "nobody in the network has its Ethernet address",
    "l2_unknown": "nobody in the network has its Ethernet address",
    "admission": "the router does not take the packet",
    "ip_input": "the router does not take the packet",
}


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

    def of(self, trace: Trace, target: Spot) -> str:
        """Why the packet did not come out at its target."""
        if trace.outputs:
            return self._astray(trace.outputs, target)
        if trace.last is None:
            return "no flow takes the packet"
        if "_acl" in trace.last.stage and trace.acl:
            return self._refused(trace.acl)
        place = f"in {trace.last.stage}, {trace.last.match}"
        said = next((words for end, words in STAGES.items() if trace.last.stage.endswith(end)), "it is dropped")
        return f"{said} ({place})"

    def _astray(self, outputs: Iterable[tuple[str, str]], target: Spot) -> str:
        left = [port for port, kind in outputs if kind == LOCALNET]
        if left:
            uplink = self.wiring.ports.get(left[0])
            return f"the packet leaves by uplink {uplink.network if uplink else left[0]}: there is no way to {target} inside"
        names = [str(self.wiring.ports.get(port, port)) for port, _kind in outputs]
        return f"the packet comes to {', '.join(names)} instead"

    def _refused(self, flow: Flow) -> str:
        row = next((row for row in self._acls.get(flow.priority, ()) if row["match"] in flow.match), None)
        if row is None:
            return f"an ACL refuses it ({flow.match})"
        does, marks = REFUSED.get(row["action"], "refuses"), row["external_ids"]
        if NIC_MARK in marks:
            owner = self.wiring.ports.get(marks[NIC_MARK])
            return f"no rule of the ACLs of {owner or marks[NIC_MARK]} allows it, and its default {does} it"
        if marks.get(ACL_MARK) in self.wiring.acls:
            return f"ACL {self.wiring.acls[marks[ACL_MARK]]} {does} it: {row['match']}"
        return f"an ACL {does} it: {row['name'] or row['match']}"
