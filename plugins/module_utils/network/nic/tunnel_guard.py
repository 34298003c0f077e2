# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keep the NICs of a provider network from using a chassis's tunnel address.

A tunnel trusts the source address, so such a NIC could send packets into any network. A rule for the tunnel port would miss fragments.
"""

from __future__ import annotations

from collections.abc import Iterable

from ...model import northbound as nb
from ...model.edits import Members
from ...model.rows import Guard, Ref, Row, row
from ..acl.monitor_mac import PRIORITY
from ..acl.rule_rows import UNTRACKED_PRIORITY
from ..acl.selectors import FROM_PORT, VERSIONS
from ..base.names import Names
from ..base.refs import derived_marks
from ..state.document import Document
from ..state.nic import Nic
from ..state.settings import Settings


def is_guarded(nic: Nic, document: Document) -> bool:
    """Return whether a NIC is neither a chassis nor a router, which may forward the hosts' own packets."""
    may_route = nic.promiscuous or nic.port_security is False
    return not may_route and document.tunnel_addresses.isdisjoint((*nic.fixed.values(), *nic.shared))


def tunnel_guard_rows(settings: Settings, document: Document) -> list[Row]:
    """Return the group of guarded NICs, its rules and their address sets. They exist only if the site playbook has stored addresses."""
    if not settings.provider:
        return []
    group, marks = _group(settings.names), {"external_ids": derived_marks(settings.names)}
    sets = {version: f"{group.key[0]}_addresses{version}" for version in VERSIONS}
    if not document.tunnel_addresses:
        return [Row(ref, state="absent") for ref in (group, *(Ref(nb.ADDRESS_SET, (name,)) for name in sets.values()))]
    rows = [row(nb.PORT_GROUP, group.key, {"ports": _members(document.nics_of(settings.name), document), **marks})]
    for version, name in sets.items():
        addresses = frozenset(str(each) for each in document.tunnel_addresses if each.version == version)
        rows.append(row(nb.ADDRESS_SET, (name,), {"addresses": addresses, **marks}))
    match = f"inport == @{group.key[0]} && (ip4.src == ${sets[4]} || arp.spa == ${sets[4]} || ip6.src == ${sets[6]})"
    # OVN accepts a tracked reply before any ACL, so these packets must not be tracked.
    for priority, action in ((PRIORITY, "drop"), (UNTRACKED_PRIORITY, "allow-stateless")):
        rows.append(row(nb.ACL, (FROM_PORT, priority, match, None), {"action": action, **marks}, parent=group))
    return rows


def tunnel_guard_member_rows(nic: Nic, document: Document) -> list[Row]:
    """Return the change to the group of a NIC's network."""
    if not (document.tunnel_addresses and document.networks[nic.network].settings.provider):
        return []
    return [Row(_group(nic.names), {"ports": _members([nic], document)})]


def tunnel_address_guards(network: str, document: Document) -> list[Guard]:
    """Return the precondition that the stored addresses are unchanged, for a provider network or one of its NICs."""
    notes = document.observed.notes
    return [notes.unchanged()] if notes and document.networks[network].settings.provider else []


def _members(nics: Iterable[Nic], document: Document) -> Members:
    ports = {Ref(nb.LOGICAL_SWITCH_PORT, (nic.port,)): is_guarded(nic, document) for nic in nics}
    guarded = frozenset(filter(ports.get, ports))
    return Members(add=guarded, remove=frozenset(ports) - guarded)


def _group(names: Names) -> Ref:
    return Ref(nb.PORT_GROUP, (f"tunnel_guard_{names.port_group}",))
