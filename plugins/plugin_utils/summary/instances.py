# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Name the instances in a host's changes instead of their interfaces, rows, units and files."""

from __future__ import annotations

from collections.abc import Mapping

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.pool_names import pooled_labels

from .journal import Change, Journal

MAX_NAMES = 20


def changes_by_instance(journal: Journal) -> list[Change]:
    """Return the changes, with actions such as "detach c1 eth0" in place of the objects of NICs."""
    return [Change(each.host, _actions(each, journal.nic_labels)) if each.ports else each for each in journal.changes]


def _actions(change: Change, labels: Mapping[str, str]) -> list[str]:
    actions = list(change.actions)
    for action, ports in change.ports.items():
        # The network is left out, because an instance and the name of its NIC are unique.
        names = [
            each.split(" ", 2)[2] if each.startswith("NIC ") else each for each in pooled_labels(labels.get(port, port) for port in ports)
        ]
        actions.append(f"{action} {first_few(names, len(names) if action == 'detach' else MAX_NAMES)}")
    if namespaces := [name for name in change.names.get("destroy", ()) if name.startswith("network namespace ")]:
        actions.append(f"delete {', '.join(namespaces)}")
    return actions
