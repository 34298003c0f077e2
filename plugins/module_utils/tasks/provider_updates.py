# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Recognize the changes that update a provider network of release 0.5.0.

They do not raise the stored format, because that release can revert them safely. The old rows themselves show that they are pending.
"""

from __future__ import annotations

from ..model.marks import DERIVED_MARK, UNFILTERED_PREFIX
from ..reconcile.state.change import ColumnChange, Plan, RowChange


def unfiltered_groups(plan: Plan) -> set[str]:
    """Return the UUIDs of the groups of unfiltered NICs that a plan creates, and those of their rules."""
    created = [change for change in plan.changes if change.action == "create"]
    groups = {change.wanted.ref: change.uuid for change in created if _is_unfiltered_group(change)}
    rules = {change.uuid for change in created if change.wanted.link and change.wanted.link.parent in groups}
    return {*groups.values(), *rules}


def _is_unfiltered_group(change: RowChange) -> bool:
    return (
        change.table == "Port_Group"
        and change.columns["name"].new.startswith(UNFILTERED_PREFIX)
        and DERIVED_MARK in change.columns["external_ids"].new
    )


def admits_other_protocols(name: str, column: ColumnChange) -> bool:
    """Return whether a port's column only gains the entry for its MAC address alone, beside the existing one with IP addresses."""
    if name != "port_security" or len(column.old) != 1:
        return False
    (entry,) = column.old
    return column.new == {entry, entry.partition(" ")[0]}
