# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Recognize the changes that ovn-northd gets wrong when it processes them incrementally.

It can process several transactions together. If a bug needs two changes, the rarer one therefore counts even without the other.
Each workaround applies to whole branches, because a build from a stable branch has the number of a release before it has all its fixes.
"""

from __future__ import annotations

from ..model.marks import KIND_MARK
from ..ovsdb import operations as op
from ..ovsdb.database import Database
from ..reconcile.state.change import Plan, RowChange
from .introduced import PORT
from .releases import is_older

# The first branch that always had ovn-org/ovn commit 5a72b7631.
FIXED = "26.09"
# The same for commit a2fa8b22f.
VIRTUAL_PARENTS_FIXED = "25.09"
MULTICAST_OPTIONS = ("mcast_flood", "mcast_flood_reports", "receive_multicast")
# A change to these tables recomputes the logical flows, but not the multicast groups (northd/inc-proc-northd.c).
FLOW_TABLES = {"BFD", "Meter", "Meter_Band", "Sample", "Sample_Collector"}
# Before commit f49251b71, ovn-northd 26.03 also crashes if it processes the deletion of such a row together with the creation of another.
DATAPATHS = {"Logical_Router", "Logical_Switch"}
NAT_TABLES = {"Load_Balancer", "Load_Balancer_Group", "NAT"}
NAT_COLUMNS = {"load_balancer", "load_balancer_group", "nat"}


def has_incremental_bugs(northbound: Database) -> bool:
    """Return whether ovn-northd may omit ports from multicast groups. Before 23.09, each change to a port recomputes everything."""
    return not is_older(northbound.schema, "23.09") and is_older(northbound.schema, FIXED)


def needs_recompute(plan: Plan, northbound: Database) -> bool:
    """Return whether the southbound database could be wrong after this plan, unless ovn-northd recomputes it."""
    if not plan or is_older(northbound.schema, "23.09"):
        return False
    checks = [_withdraws_vip, _changes_flooding]  # no release has a complete fix
    if not is_older(northbound.schema, "25.09"):
        checks.append(_changes_nat)
        if has_incremental_bugs(northbound):
            checks.append(_recomputes_only_flows)
    elif not is_older(northbound.schema, "25.03"):
        checks.append(_recomputes_only_flows_in_25_03)
    is_affected = any(check(change) for change in plan.changes for check in checks) or _changes_virtual_parent(plan, northbound)
    return is_affected and _northd_has_run(northbound)


def _northd_has_run(northbound: Database) -> bool:
    return any("northd_internal_version" in row["options"] for row in northbound.read([op.select("NB_Global", [], ["options"])])[0])


def _changes_nat(change: RowChange) -> bool:
    """A recreated load balancer can get no flows. Since 26.03, the router's ports also stop sending advertisements (commit a255ca4bb)."""
    return change.table in NAT_TABLES or (change.table == "Logical_Router" and not NAT_COLUMNS.isdisjoint(change.columns))


def _withdraws_vip(change: RowChange) -> bool:
    """A router stops answering ARP and ND for an address that leaves one load balancer, even if another one still has it."""
    if change.table != "Load_Balancer" or change.action != "update":
        return False
    vips = change.columns.get("vips")
    return vips is not None and not set(map(_vip_address, vips.old)) <= set(map(_vip_address, vips.new))


def _vip_address(vip: str) -> str:
    has_port = "]:" in vip or vip.count(":") == 1
    return (vip.rpartition(":")[0] if has_port else vip).strip("[]")


def _changes_flooding(change: RowChange) -> bool:
    """A new port joins the default multicast groups whatever its settings are, and an updated port keeps its groups and flows."""
    if change.table != PORT or change.action == "delete":
        return False
    enabled, options = change.columns.get("enabled"), change.columns.get("options")
    if enabled and False in (enabled.old, enabled.new):
        return True
    return options is not None and any(options.old.get(key) != options.new.get(key) for key in MULTICAST_OPTIONS)


def _recomputes_only_flows(change: RowChange) -> bool:
    """A port that is created while only the flows are recomputed joins no multicast group, so it receives no broadcasts."""
    if change.table == "ACL":
        logging = [change.columns[name] for name in ("log", "meter") if name in change.columns]
        return any(column.old or column.new for column in logging)
    return change.table in FLOW_TABLES or (change.table in DATAPATHS and change.action != "update")


def _recomputes_only_flows_in_25_03(change: RowChange) -> bool:
    return change.table == "ACL" or change.table in FLOW_TABLES


def _changes_virtual_parent(plan: Plan, northbound: Database) -> bool:
    """A parent that is created after its virtual port cannot claim it. Networks have no virtual ports, so a NIC costs no query."""
    created = [change.columns for change in plan.changes if change.table == PORT and change.action == "create"]
    names = {each["name"].new for each in created if "external_ids" not in each or KIND_MARK not in each["external_ids"].new}
    if not (names and is_older(northbound.schema, VIRTUAL_PARENTS_FIXED)):
        return False
    (rows,) = northbound.read([op.select(PORT, [["type", "==", "virtual"]], ["options"])])
    return any(names.intersection(row["options"].get("virtual-parents", "").split(",")) for row in rows)
