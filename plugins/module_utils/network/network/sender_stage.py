# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The exceptions in the stage that applies a sender's rules to direct packets. It precedes OVN's own services."""

from __future__ import annotations

from ...model import northbound as nb
from ...model.rows import Row, row
from ..acl.default_actions import has_filters
from ..acl.rule_rows import AFTER_LB
from ..acl.selectors import FROM_PORT
from ..base.refs import derived_marks, refs_of
from ..state.document import Document, Network
from .baseline import BASELINE_PRIORITY, LINK_PROTOCOLS, client_requests

# Above every egress rule.
SERVICES_PRIORITY = 501
# OVN would flood any other protocol to the promiscuous ports.
PROBE_ANSWERS = "eth.dst == $svc_monitor_mac && (tcp || icmp)"
# Older releases of OVN do not exempt these from this stage.
NEIGHBOR_DISCOVERY = "arp || nd || nd_rs || mldv1 || mldv2"
DHCP_DISCOVERY = {
    4: "ip4.dst == 255.255.255.255 && udp.src == 68 && udp.dst == 67",
    6: "ip6.dst == ff02::1:2 && udp.src == 546 && udp.dst == 547",
}


def sender_stage_rows(network: Network, document: Document) -> list[Row]:
    """Return the rows of a network with filters. No egress rule blocks what OVN answers, and no default action blocks the baseline."""
    settings = network.settings
    if settings.provider or not has_filters(network, document):
        return []
    # The egress rules apply to routed packets at the router's port.
    services = [f"eth.dst == {settings.mac}", PROBE_ANSWERS, NEIGHBOR_DISCOVERY]
    services += [DHCP_DISCOVERY[version] for version, side in settings.sides.items() if side.subnet and side.dhcp]
    baseline = [LINK_PROTOCOLS, client_requests(settings.sides[4].subnet)]
    columns = {"action": "allow", "options": AFTER_LB, "external_ids": derived_marks(network.names)}
    switch = refs_of(network.names).internal_switch
    return [
        row(nb.ACL, (FROM_PORT, priority, " || ".join(f"({each})" for each in matches), None), columns, parent=switch)
        for priority, matches in ((SERVICES_PRIORITY, services), (BASELINE_PRIORITY, baseline))
    ]
