# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Exempt the NICs without ACLs in a provider network from connection tracking.

One stateful ACL makes OVN track connections on every port of the switch, and drop TCP of which a port sees only one direction.
"""

from __future__ import annotations

from collections.abc import Iterable

from ...model import northbound as nb
from ...model.marks import UNFILTERED_PREFIX
from ...model.rows import Ref, Row, row
from ..acl.default_actions import has_filters, is_filtered
from ..acl.rule_rows import UNTRACKED_PRIORITY
from ..acl.selectors import FROM_PORT, TO_PORT
from ..base.refs import derived_marks
from ..state.document import Document, Network, Observed
from ..state.nic import Nic


def unfiltered_rows(network: Network, document: Document) -> list[Row]:
    """Return the group of exempt NICs with its two rules, or its deletion if the network needs none.

    The network and each of its NICs write the whole group.
    """
    if not network.settings.provider:
        return []
    key = "unfiltered NICs", network.name
    if key not in document.cache:
        document.cache[key] = _group_rows(network, document)
    return document.cache[key]


def _must_stay_tracked(network: Network, nics: Iterable[Nic], observed: Observed) -> bool:
    """Return whether other tools rely on connection tracking in a network.

    A rule for one NIC counts for all, because a new NIC can join the port group of that rule only after its port exists.
    """
    switch = observed.internal_switches.get(network.names.internal_switch)
    ports = [port.row["_uuid"] for nic in nics if (port := observed.switch_ports.get(nic.port))]
    return not observed.custom_tracked.isdisjoint([switch and switch.uuid, *ports])


def _group_rows(network: Network, document: Document) -> list[Row]:
    name, marks = f"{UNFILTERED_PREFIX}{network.names.port_group}", {"external_ids": derived_marks(network.names)}
    group = Ref(nb.PORT_GROUP, (name,))
    nics = document.nics_of(network.name) if has_filters(network, document) and not network.settings.acls else []
    ports = frozenset(Ref(nb.LOGICAL_SWITCH_PORT, (nic.port,)) for nic in nics if not is_filtered(nic, network.settings))
    if not ports or _must_stay_tracked(network, nics, document.observed):
        return [Row(group, state="absent")]
    rules = [
        row(nb.ACL, (stage, UNTRACKED_PRIORITY, f"{side} == @{name}", None), {"action": "allow-stateless", **marks}, parent=group)
        for stage, side in ((FROM_PORT, "inport"), (TO_PORT, "outport"))
    ]
    return [row(nb.PORT_GROUP, group.key, {"ports": ports, **marks}), *rules]
