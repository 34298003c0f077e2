# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""OVN exempts frames from the MAC address of its health checks from all to-lport ACLs, so no guest may send from it."""

from __future__ import annotations

from ...model import northbound as nb
from ...model.rows import Row, row
from ...model.strings import quote
from ..base.refs import derived_marks, refs_of
from ..state.document import Document, Network
from .default_actions import has_filters
from .rule_rows import UNTRACKED_PRIORITY
from .selectors import FROM_PORT
from .splitting import value_set

PRIORITY = 32767
FROM_MONITOR = "eth.src == $svc_monitor_mac"


def monitor_mac_rows(network: Network, document: Document) -> list[Row]:
    """Return the rows of a network with filters. A provider network limits each NIC to its own MAC address instead."""
    settings, refs = network.settings, refs_of(network.names)
    if settings.provider or not has_filters(network, document):
        return []
    senders = {refs.port_group: f"@{network.names.port_group}"}
    if ports := settings.host_ports():
        senders[refs.internal_switch] = value_set(map(quote, ports))
    return [
        row(
            nb.ACL,
            (FROM_PORT, priority, f"inport == {sender} && {FROM_MONITOR}", None),
            {"action": action, "external_ids": derived_marks(network.names)},
            parent=parent,
        )
        for parent, sender in senders.items()
        # OVN accepts a tracked reply before any ACL, so these frames must not be tracked.
        for priority, action in ((PRIORITY, "drop"), (UNTRACKED_PRIORITY, "allow-stateless"))
    ]
