# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Name the generated rules that keep machines on an uplink from routing into a network. No I/O."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ..model.marks import NETWORK_MARK
from ..network.base.names import Names
from ..network.network.direct_routing import PRIVATE_PRIORITY
from .endpoints import Spot
from .topology import Topology
from .trace import Flow

# The policies of a peering in one site (network/acl/spoofing.py) and between sites (features/interconnect/rows.py).
TO_PEER = re.compile(r'inport == "\S+-lr-lrp-ext" && ip[46]\.dst == \{[^}]*\} // \S+-lrp-peer-\S+')
TO_OTHER_SITE = re.compile(r'inport == "\S+-lr-lrp-ext" && outport == "\S+-lrp-peer"')


def closed_subnet(acl: Mapping[str, Any], topology: Topology) -> tuple[str, str] | None:
    """Return the reason and the remedy if a blocking ACL row is the one that protects a network's private addresses."""
    base = acl["external_ids"].get(NETWORK_MARK)
    if not base or acl["priority"] != PRIVATE_PRIORITY or not acl["match"].endswith(f"/* {base} */"):
        return None
    network = topology.switches.get(Names(base).internal_switch, base)
    return (
        f"network {network} does not allow direct routing from the uplink to its private addresses: {acl['match']}",
        f"Connect through a forward or a load balancer, or set allow_direct_routing: true on network {network}.",
    )


def closed_peer(policy: Flow, target: Spot, topology: Topology) -> tuple[str, str] | None:
    """Return the reason and the remedy if a router policy drops the packets from the uplink to a peer."""
    if TO_OTHER_SITE.fullmatch(policy.match):
        return f"packets from the uplink are not routed to another site: {policy.match}", "Connect through an uplink of that site."
    if not TO_PEER.fullmatch(policy.match):
        return None
    port = target.port or next(iter(topology.routed_ports(target.address)), None)
    peer = f"network {port.network}" if port else "the target's network"
    return (
        f"{peer} does not allow direct routing from the uplink of its peer: {policy.match}",
        f"Connect through an uplink of {peer}. If it uses no ACLs, you can instead set allow_direct_routing: true on it.",
    )
