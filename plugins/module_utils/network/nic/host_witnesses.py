# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Make every chassis on which an instance can run follow the gateway failovers of its network.

A chassis learns of a failover through BFD, which it runs only if it is in the ref_chassis of the network's HA chassis group. Before
24.03.5 and 24.09.2, ovn-northd omits the additional chassis of a port. A witness port puts such a chassis there. All releases get the
ports, so that an upgrade of OVN or its rollback changes no rows.
"""

from __future__ import annotations

from ...model.rows import Row
from ..gateway.witness import host_witness_rows
from ..state.document import Document
from ..state.nic import Nic
from ..state.settings import Settings


def additional_chassis(nic: Nic | None, settings: Settings) -> frozenset[str]:
    """Return the chassis that need a witness port for a NIC: all that can bind its port, except the first."""
    if not (nic and nic.can_migrate and settings.has_gateway):
        return frozenset()
    further = [*(nic.chassis or "").split(",")[1:], nic.migrate_to]
    return frozenset(name for name in further if name)


def additional_chassis_rows(settings: Settings, document: Document) -> list[Row]:
    """Return one witness for each such chassis of a network. The network's scopes delete those that no NIC needs."""
    chassis = {name for nic in document.nics_of(settings.name) for name in additional_chassis(nic, settings)}
    return [each for name in sorted(chassis) for each in host_witness_rows(settings.names, name)]
