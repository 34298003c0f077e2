# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn that enabling health checks interrupts a load balancer on OVN 26.09, which treats a backend as offline until its probes succeed."""

from __future__ import annotations

from ..errors import first_few
from ..ovsdb.schema import Schema
from ..reconcile.state.change import Plan
from .releases import is_older


def health_check_warnings(plan: Plan, schema: Schema) -> list[str]:
    """Return a warning if the plan adds a health check to an address and port that a load balancer already serves."""
    if is_older(schema, "26.09"):
        return []
    balancers = {change.uuid: change for change in plan.changes if change.table == "Load_Balancer"}
    interrupted = set()
    for change in plan.changes:
        if (change.table, change.action) != ("Load_Balancer_Health_Check", "create") or not change.holder:
            continue
        vip, balancer = change.columns["vip"].new, balancers.get(change.holder[1])
        vips = balancer.columns.get("vips") if balancer else None
        if not vips or vip in (vips.old or ()):
            interrupted.add(vip)
    if not interrupted:
        return []
    return [
        f"Enabling health checks interrupts {first_few(sorted(interrupted))}, because OVN 26.09 and later use a backend only after its "
        "probes have succeeded. With the default settings, that takes up to two minutes. A lower success count shortens it."
    ]
