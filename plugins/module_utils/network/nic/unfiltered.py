# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Exempt the NICs without ACLs in a provider network from connection tracking.

One stateful ACL makes OVN track connections on every port of the switch, and drop TCP of which a port sees only one direction.
"""

from __future__ import annotations

from ...model import northbound as nb
from ...model.rows import Ref, Row, row
from ..acl.rows import acls_in_force
from ..acl.rule_rows import UNTRACKED_PRIORITY
from ..acl.selectors import FROM_PORT, TO_PORT
from ..base.refs import derived_marks
from ..state.document import Document, Network, Observed
from ..state.nic import Nic

GROUP_PREFIX = "unfiltered_"


def unfiltered_rows(network: Network, document: Document) -> list[Row]:
    """Return the group of exempt NICs with its two rules, or its deletion if the network needs none.

    The network and each of its NICs write the whole group, so that a task for one NIC also completes a network of an earlier release.
    """
    if not network.settings.provider:
        return []
    key = "unfiltered NICs", network.name
    if key not in document.cache:
        document.cache[key] = _group_rows(network, document)
    return document.cache[key]


def _is_filtered(nic: Nic, network: Network, observed: Observed) -> bool:
    """Return whether the NIC has ACLs, or may be subject to rules of other tools."""
    switch, port = observed.internal_switches.get(network.names.internal_switch), observed.switch_ports.get(nic.port)
    places = (switch and switch.uuid, port and port.row["_uuid"])
    return bool(nic.acls or network.settings.acls) or not observed.custom_filtered.isdisjoint(places)


def _group_rows(network: Network, document: Document) -> list[Row]:
    name, marks = f"{GROUP_PREFIX}{network.names.port_group}", {"external_ids": derived_marks(network.names)}
    group = Ref(nb.PORT_GROUP, (name,))
    nics = document.nics_of(network.name) if acls_in_force(network, document) else []
    ports = frozenset(Ref(nb.LOGICAL_SWITCH_PORT, (nic.port,)) for nic in nics if not _is_filtered(nic, network, document.observed))
    if not ports:
        return [Row(group, state="absent")]
    rules = [
        row(nb.ACL, (stage, UNTRACKED_PRIORITY, f"{side} == @{name}", None), {"action": "allow-stateless", **marks}, parent=group)
        for stage, side in ((FROM_PORT, "inport"), (TO_PORT, "outport"))
    ]
    return [row(nb.PORT_GROUP, group.key, {"ports": ports, **marks}), *rules]
