# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Separate the row changes that a newer release of the collection or of OVN causes from manual changes (drift)."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import Any

from ..network.nic.dns import MAPPED_PREFIX, OWNED_KEY
from ..network.nic.dns_bypass import is_dns_bypass_row
from ..reconcile.state.change import ColumnChange, Plan, RowChange


def split_plan(plan: Plan, current: Collection[str]) -> tuple[Plan, Plan]:
    """Return the drift and the format updates in `plan`.

    `current` has the UUIDs of the differing rows of resources in the current format. All other differences are format updates.
    """
    drift, updates = [], []
    for change in plan.changes:
        if change.uuid in current and (manual := _manual_part(change)):
            drift.append(manual)
        else:
            updates.append(change)
    labels = {**plan.labels, **{change.uuid: change.label for change in plan.changes}}
    return replace(plan, changes=drift, labels=labels), Plan(updates, labels=labels)


def concerns_dns_bypass(change: RowChange) -> bool:
    """Return whether a change creates or deletes one of the rows against CVE-2025-0650."""
    column = change.columns.get("name" if change.table == "Port_Group" else "match")
    return change.action != "update" and column is not None and is_dns_bypass_row(str(column.new or column.old))


def _manual_part(change: RowChange) -> RowChange | None:
    """Return a change without what an upgrade of OVN explains, or None if nothing remains."""
    if change.action == "delete" and concerns_dns_bypass(change):
        return None
    if (change.table, change.action) != ("DNS", "update"):
        return change
    columns = {name: replace(each, old=_updated_dns(name, each)) for name, each in change.columns.items()}
    columns = {name: each for name, each in columns.items() if each.old != each.new}
    return replace(change, columns=columns) if columns else None


def _updated_dns(name: str, column: ColumnChange) -> Any:
    """Return the current value of a column with the answer for a missing address family, which depends on the release of OVN."""
    if name == "options":
        return {OWNED_KEY: column.new[OWNED_KEY], **column.old} if OWNED_KEY in column.new else column.old
    old, new = ({key: value.partition(f" {MAPPED_PREFIX}")[0] for key, value in each.items()} for each in (column.old, column.new))
    return column.new if old == new else column.old
