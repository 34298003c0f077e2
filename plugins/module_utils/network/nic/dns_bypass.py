# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Close CVE-2025-0650: on a switch with DNS records, affected releases of OVN accept UDP from port 53 before all to-lport ACLs.

A filtered NIC can neither open nor accept a connection from that port there. Replies, including OVN's own DNS answers, still pass.
"""

from __future__ import annotations

from collections.abc import Iterable

from ...model import northbound as nb
from ...model.edits import Members
from ...model.meters import NEVER_REFILLED
from ...model.rows import Ref, Row, row
from ..acl.default_actions import is_filtered
from ..acl.rule_rows import UNTRACKED_PRIORITY
from ..acl.selectors import FROM_PORT, TO_PORT, nobody
from ..base.names import Names
from ..base.refs import derived_marks, refs_of
from ..state.document import Document
from ..state.nic import Nic
from ..state.settings import Settings
from .port_security import PRIORITY

GROUP_PREFIX = "dns_bypass_"
FROM_PORT_53 = "udp.src == 53"
# The faulty flow has already committed the connection, but ls_out_acl_hint has noted in this register that it was new.
WAS_NEW = "reg0[7] == 1"
# OVN's own DNS answers return to the port from which the query came.
FROM_OTHER_PORT = "flags.loopback == 0"


def exposed_nics(name: str, document: Document) -> list[Nic]:
    """Return the NICs of a network whose ACLs or default actions the running release of OVN would bypass."""
    network = document.networks.get(name)
    if network is None or network.settings.dns_mode == "none" or not document.observed.has_dns_bypass:
        return []
    key = "NICs exposed to port 53", name
    if key not in document.cache:
        document.cache[key] = [nic for nic in document.nics_of(name) if is_filtered(nic, network.settings)]
    return document.cache[key]


def dns_bypass_rows(settings: Settings, document: Document) -> list[Row]:
    """Return a network's group of exposed NICs and its filters."""
    nics = exposed_nics(settings.name, document)
    return _rows(settings.names, Members(add=_ports(nics))) if nics else []


def dns_bypass_member_rows(nic: Nic, document: Document) -> list[Row]:
    """Return the change to that group for one NIC. Without an exposed NIC, the network deletes the group."""
    if not exposed_nics(nic.network, document):
        return []
    is_member = is_filtered(nic, document.networks[nic.network].settings)
    return _rows(nic.names, Members(add=_ports([nic])) if is_member else Members(remove=_ports([nic])))


def is_dns_bypass_row(text: str) -> bool:
    """Return whether the name of a port group, or the match of an ACL or QoS row, belongs to these rows."""
    return text.startswith(GROUP_PREFIX) or f"@{GROUP_PREFIX}" in text


def _ports(nics: Iterable[Nic]) -> frozenset[Ref]:
    return frozenset(Ref(nb.LOGICAL_SWITCH_PORT, (nic.port,)) for nic in nics)


def _rows(names: Names, ports: Members) -> list[Row]:
    name, marks = f"{GROUP_PREFIX}{names.port_group}", {"external_ids": derived_marks(names)}
    group = row(nb.PORT_GROUP, (name,), {"ports": ports, **marks})
    # Broadcasts and multicasts are never tracked.
    outbound = f"inport == @{name} && {FROM_PORT_53} && (ct.new || eth.mcast)"
    inbound = f"outport == @{name} && {FROM_PORT_53} && {FROM_OTHER_PORT} && ({WAS_NEW} || eth.mcast)"
    return [
        group,
        row(nb.ACL, (FROM_PORT, PRIORITY, outbound, None), {"action": "drop", **marks}, parent=group.ref),
        # One allow-related row enables connection tracking for the whole switch, even if it matches nothing.
        row(nb.ACL, (TO_PORT, UNTRACKED_PRIORITY, nobody(f"@{name}"), None), {"action": "allow-related", **marks}, parent=group.ref),
        # No ACL precedes the faulty flow, but a meter follows it.
        row(nb.QOS, (TO_PORT, PRIORITY, inbound), {"bandwidth": NEVER_REFILLED, **marks}, parent=refs_of(names).internal_switch),
    ]
