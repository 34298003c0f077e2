# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Recognize the changes that ovn-northd gets wrong when it processes them incrementally.

It can process several transactions together. If a bug needs two changes, the rarer one therefore counts even without the other.
"""

from __future__ import annotations

from ..model.marks import KIND_MARK
from ..ovsdb import operations as op
from ..ovsdb.database import Database
from ..reconcile.state.change import Plan, RowChange
from .introduced import PORT
from .releases import Release, is_older

# The first releases with ovn-org/ovn commit 5a72b7631.
FIXED = "25.03.4 25.09.5 26.03.3"
# The first release with commit a2fa8b22f.
VIRTUAL_PARENTS_FIXED = "25.03.2"
MULTICAST_OPTIONS = ("mcast_flood", "mcast_flood_reports", "receive_multicast")
# A change to these tables recomputes the logical flows, but not the multicast groups (northd/inc-proc-northd.c).
FLOW_TABLES = {"BFD", "Meter", "Meter_Band", "Sample", "Sample_Collector"}
DATAPATHS = {"Logical_Router", "Logical_Switch"}


def has_incremental_bugs(northbound: Database) -> bool:
    """Return whether an affected ovn-northd has run. Releases before 23.09 recompute everything after each change to a port."""
    return not is_older(northbound.schema, "23.09") and Release(northbound).lacks(FIXED)


def needs_recompute(plan: Plan, northbound: Database) -> bool:
    """Return whether the southbound database could be wrong after this plan, unless ovn-northd recomputes it."""
    if not plan or is_older(northbound.schema, "23.09"):
        return False
    if any(_withdraws_vip(change) or _changes_flooding(change) for change in plan.changes):  # no release has a complete fix
        return any("northd_internal_version" in row["options"] for row in northbound.read([op.select("NB_Global", [], ["options"])])[0])
    checks = []
    if not is_older(northbound.schema, "25.09"):
        checks += [_recomputes_only_flows]
    elif not is_older(northbound.schema, "25.03"):
        checks += [_recomputes_only_flows_in_25_03]
    if any(check(change) for change in plan.changes for check in checks):
        return has_incremental_bugs(northbound)
    return _changes_virtual_parent(plan, northbound)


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
    if not (names and Release(northbound).lacks(VIRTUAL_PARENTS_FIXED)):
        return False
    (rows,) = northbound.read([op.select(PORT, [["type", "==", "virtual"]], ["options"])])
    return any(names.intersection(row["options"].get("virtual-parents", "").split(",")) for row in rows)
