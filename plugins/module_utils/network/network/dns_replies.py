# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keep OVN's own DNS answers from the uplink.

A switch answers every UDP query for one of its names before any to-lport ACL, even if the router has brought the query from outside. No row
can skip that lookup. Only the switch can tell such an answer from that of a real server, and only the router knows whether it goes to a
peer. So the switch marks it, and the router drops it. Before OVN 24.03, a QoS row can set only the DSCP, which OVN ignores in a match. A
meter on the switch drops the answer there.
"""

from __future__ import annotations

from ...model import northbound as nb
from ...model.edits import Merge
from ...model.meters import NEVER_REFILLED, PACKET_MARK
from ...model.rows import Row, row
from ..acl.selectors import TO_PORT
from ..base.refs import network_marks, refs_of
from ..nic.dns_bypass import FROM_PORT_53
from ..nic.port_security import PRIORITY
from ..state.document import Network, Observed

OWN_ANSWER = f"flags.loopback == 1 && {FROM_PORT_53}"
# Only another meter can exempt a packet from a meter.
UNLIMITED = {"rate": 1_000_000}


def hides_names(network: Network) -> bool:
    """Return whether a network has both DNS records and an uplink."""
    return bool(network.outer) and network.settings.dns_mode != "none"


def can_mark(observed: Observed) -> bool:
    """Return whether QoS rows can set the packet mark."""
    return "mark" not in observed.unsupported


def dns_reply_rows(network: Network, observed: Observed) -> list[Row]:
    """Return the rows that drop the answers to queries from the uplink."""
    if not hides_names(network):
        return []
    refs, marks = refs_of(network.names), {"external_ids": network_marks(network.names)}
    priority, effect = (
        (PRIORITY, {"action": {"mark": PACKET_MARK}}) if can_mark(observed) else (PRIORITY - 1, {"bandwidth": NEVER_REFILLED})
    )
    leaving = f'outport == "{network.names.external_router_port}" && pkt.mark == {PACKET_MARK} && {FROM_PORT_53}'
    return [
        row(nb.QOS, (TO_PORT, priority, _routed_answers(network)), {**effect, **marks}, parent=refs.internal_switch),
        row(nb.ROUTER_POLICY, (PRIORITY, leaving), {"action": "drop", **marks}, parent=refs.router),
    ]


def peer_reply_rows(network: Network, peer: Network, observed: Observed, marks: Merge) -> list[Row]:
    """Return the row that exempts the answers to a peer from the meter, if the network has that."""
    if can_mark(observed) or not hides_names(network):
        return []
    match = f"{_routed_answers(network)} && (ip4.dst == ${peer.names.routes(4)} || ip6.dst == ${peer.names.routes(6)})"
    return [
        row(
            nb.QOS,
            (TO_PORT, PRIORITY, match),
            {"bandwidth": UNLIMITED, "external_ids": marks},
            parent=refs_of(network.names).internal_switch,
        )
    ]


def _routed_answers(network: Network) -> str:
    return f'{OWN_ANSWER} && outport == "{network.names.internal_switch_port}"'
