# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Let instances reach the published ports of a managed Linux bridge although Docker has enabled br_netfilter.

br_netfilter translates such a packet while it is still on the bridge, which then refuses to send it back through the port on which it
arrived. A tc filter on OVN's port therefore hands the packets for the host directly to the bridge interface, where they are filtered and
routed as usual. The kernel accepts them only if the port has the MAC address of the bridge.
"""

from __future__ import annotations

from dataclasses import replace

from ...errors import sure
from ...system.commands import command_output
from ..links.actions import Step
from ..links.links import Link, Links
from ..links.names import uplink_pair
from ..links.programs import Run
from .rows import WiringPlan
from .spec import Uplink

PROTOCOLS = ("ip", "ipv6")
REMEDY = "Install the program tc and the kernel modules sch_ingress, cls_u32 and act_mirred, or set ovn_docker_firewall: false."


def with_hairpin(links: Links, uplink: Uplink, bridge: Link, plan: WiringPlan) -> WiringPlan:
    """Return the plan with the filters if `uplink.port_hwaddr` is set, and otherwise with their removal."""
    name = uplink_pair(uplink.name)[0]
    port = None if plan.anew else links.get(name)
    listing = command_output("tc", "filter", "show", "dev", name, "ingress") if port and port.address == bridge.address else ""
    label, filters, state = f"tc filters of {name}", listing.count(f"to device {bridge.name})"), {"redirect": bridge.name}
    delete = (_tc("qdisc", "delete", "dev", name, "ingress"),)
    add = (
        _tc("qdisc", "replace", "dev", name, "ingress"),
        _tc("filter", "delete", "dev", name, "ingress"),
        *(
            _tc(
                "filter",
                "add",
                "dev",
                name,
                "ingress",
                "protocol",
                protocol,
                "u32",
                "match",
                "ether",
                "dst",
                sure(bridge.address),
                "action",
                "mirred",
                "ingress",
                "redirect",
                "dev",
                bridge.name,
            )
            for protocol in PROTOCOLS
        ),
    )
    # The filters exist only while the port has the bridge's address.
    if not uplink.port_hwaddr:
        return replace(plan, steps=[Step(label, state, {}, delete, add), *plan.steps]) if filters else plan
    steps, unit = [] if filters == len(PROTOCOLS) else [Step(label, {}, state, add, delete)], sure(plan.at_boot)
    return replace(plan, steps=plan.steps + steps, at_boot=replace(unit, actions=(*unit.actions, add)))


def _tc(*arguments: str) -> Run:
    return Run(("tc", *arguments), REMEDY)
