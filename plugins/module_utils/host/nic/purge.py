# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""NICs of this host that were made here and that a task does not name: what purge takes away, within its limits."""

from __future__ import annotations

from ...errors import Fault, InvalidInput, first_few
from ...model.purge import PURGE, read_purge_limits
from ...ovsdb.session import Session
from ..links.links import Links
from ..links.names import nic_alias, nic_link, read_nic_alias
from .rows import read_attached
from .spec import NESTED, Nic

LIMITS = {name: PURGE[name] for name in ("max_deletes", "allow_empty")}


def purged(session: Session, links: Links, given: list[Nic], params: dict) -> list[Nic]:
    """The NICs that go: those whose ports this owner made, and links that a task which failed left without a port."""
    if not params["purge"]:
        return []
    if not given and not params["allow_empty"]:
        raise InvalidInput([Fault("purge", (
            f"an empty list would remove all NICs of owner {params['owner']} from this host. Set allow_empty: true to confirm."
        ))])
    attached = read_attached(session)
    others = {iface_id for owner, iface_id in attached.made.values() if owner != params["owner"]}
    found = {iface_id: name for name, (owner, iface_id) in attached.made.items() if owner == params["owner"]}
    found.update(_left(links, params["owner"], {*others, *found, *attached.interfaces}))
    named = {nic.iface_id for nic in given}
    gone = [Nic("", iface_id, NESTED, name, present=False) for iface_id, name in sorted(found.items()) if iface_id not in named]
    most = read_purge_limits(params).allowed(len(found))
    if most is not None and len(gone) > most:
        raise InvalidInput([Fault("max_deletes", (
            f"the limit is {most} NICs, but purge would remove {len(gone)}: {first_few(nic.iface_id for nic in gone)}. "
            "List the NICs that you want to keep, or raise the limit."
        ))])
    return gone


def _left(links: Links, owner: str, known: set[str]) -> dict[str, str]:
    """Links that carry the mark of a NIC of this owner and the name that follows from it, without a port. Those of others may be about to
    get one."""
    found = {}
    for link in links.all():
        _owner, iface_id = read_nic_alias(link.alias) or ("", "")
        ours = link.alias == nic_alias(owner, iface_id) and link.name == nic_link(iface_id)
        if ours and iface_id not in known and (link.is_pair or link.is_tap):
            found[iface_id] = link.name
    return found
