# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Attribute the changed rows, interfaces, units and files of a host to its NICs."""

from __future__ import annotations

import re

from ..links.names import nic_link
from .links import LinkPlan
from .spec import Nic
from .state import View

# The names of a NIC's units and files contain the hash of its default interface name.
HASH = re.compile(r"[0-9a-f]{12}\b")


def changed_nics(view: View, plan: LinkPlan, diff: list[dict]) -> list[dict[str, str]]:
    """Return the value of changed_nics."""
    headers = [each["after_header"] for each in diff]
    names = {header.partition(" ")[2] for header in headers if header.startswith(("Port ", "Interface "))}
    links = {f"ovn{digits}" for header in headers for digits in HASH.findall(header)}
    changed = {nic.iface_id for nic, _step in plan.before}
    changed.update(iface_id for name, (_owner, iface_id) in view.attached.made.items() if name in names)
    return [
        {"iface_id": nic.iface_id, "action": _action(nic, view)}
        for nic, _state in view.nics
        if nic.iface_id in changed or nic_link(nic.iface_id) in links or (nic.has_port and nic.name in names)
    ]


def _action(nic: Nic, view: View) -> str:
    if not nic.has_port:
        return "detach"
    return "update" if view.attached.ports(nic.iface_id) else "attach"
