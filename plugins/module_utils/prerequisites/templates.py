# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect template load balancers that use a variable which no chassis defines."""

from __future__ import annotations

from collections.abc import Iterator

from ..errors import Fault
from ..model.nb.endpoints import variable_names
from ..ovsdb import operations as op
from ..ovsdb.database import Database
from ..reconcile.state.change import Plan

TABLE = "Chassis_Template_Var"


def undefined_variables(plan: Plan, northbound: Database) -> Iterator[Fault]:
    """Yield a warning for each undefined variable that the plan adds to the VIPs of a load balancer."""
    used = [
        (change, name)
        for change in plan.changes
        if change.table == "Load_Balancer" and change.action != "delete" and "vips" in change.columns
        for name in sorted(variable_names(change.columns["vips"].new) - variable_names(change.columns["vips"].old))
    ]
    if not used or TABLE not in northbound.schema.tables:
        return
    defined = _defined_after(plan, northbound)
    for change, name in used:
        if name not in defined:
            yield change.wanted.fault(
                "vips",
                f"no chassis defines the template variable {name}, so OVN ignores the VIP that uses it. "
                "Define the variable with overlay.ovn.chassis_template_var, or correct its name.",
            )


def _defined_after(plan: Plan, northbound: Database) -> set[str]:
    """Return the names of the variables that at least one chassis has once the plan is committed."""
    rows = {row["_uuid"]: row["variables"] for row in northbound.read([op.select(TABLE, [], ["_uuid", "variables"])])[0]}
    for change in plan.changes:
        if change.table == TABLE and change.action == "delete":
            rows.pop(change.uuid, None)
        elif change.table == TABLE and "variables" in change.columns:
            rows[change.uuid] = change.columns["variables"].new
    return {name for variables in rows.values() for name in variables}
