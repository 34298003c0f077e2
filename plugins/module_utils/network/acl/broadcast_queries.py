# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Drop DNS queries in broadcast and multicast frames.

OVN does not track such a query, but answers it in the name of any address. The answer opens a connection from that address, and the guest's
replies to it would pass before its egress rules.
"""

from __future__ import annotations

from ...model import northbound as nb
from ...model.rows import Row, row
from ..base.refs import derived_marks, refs_of
from ..state.document import Document, Network
from .default_actions import has_filters
from .monitor_mac import PRIORITY
from .selectors import FROM_PORT

BROADCAST_QUERY = "eth.mcast && udp.dst == 53"


def broadcast_query_rows(network: Network, document: Document) -> list[Row]:
    """Return the row of a network with filters. OVN answers no queries in a provider network."""
    if network.settings.provider or not has_filters(network, document):
        return []
    key = FROM_PORT, PRIORITY, f"inport == @{network.names.port_group} && {BROADCAST_QUERY}", None
    return [row(nb.ACL, key, {"action": "drop", "external_ids": derived_marks(network.names)}, parent=refs_of(network.names).port_group)]
