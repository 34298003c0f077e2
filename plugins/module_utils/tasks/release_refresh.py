# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Adapt the rows of the stored resources to this release of the collection and to the running release of OVN."""

from __future__ import annotations

from typing import Any

from ..apply import TaskOptions, apply_northbound
from ..errors import Fault, InvalidInput, first_few
from ..model.marks import PROBE_SOURCE_MARKS
from ..model.northbound import TABLES
from ..model.rows import Want
from ..network.base.names import PROBE_ARP_MATCH, PROBE_MATCH
from ..network.document.compiler import DocumentChange
from ..network.network.dns_replies import OWN_ANSWER
from ..network.network.standby_filter import ON_STANDBY
from ..network.nic.dns import MAPPED_PREFIX
from ..network.nic.provider import TUNNEL_ERROR
from ..ovsdb.database import Database
from ..reconcile.engine import reconcile
from ..reconcile.state.change import ColumnChange, Plan, RowChange
from ..reconcile.summary import NOTHING
from .document.change import run_change
from .document.confirmation import is_postponed
from .document.recollection import OPTIONAL_KEYS, compiled
from .format_updates import concerns_dns_bypass

# The switch excludes the source address of health checks from allocation.
KEYS = {"options": set(OPTIONAL_KEYS), "other_config": {"exclude_ips", "fdb_age_threshold"}, "external_ids": {*PROBE_SOURCE_MARKS.values()}}
COLUMNS = {("Load_Balancer", "ip_port_mappings"), ("Load_Balancer", "health_check")}


def refresh_rows(options: TaskOptions) -> dict[str, Any]:
    """Convert the resources of an older format, adapt the others to OVN, and return the result of the networks module."""
    if is_postponed():
        return _adapt_to_ovn(options)
    converted = run_change(options, DocumentChange(update=options.owner), whole=True)[0]
    adapted = _adapt_to_ovn(options)
    if not converted["changed"]:
        return adapted
    return {**converted, "warnings": [*converted.get("warnings", ()), *adapted.get("warnings", ())]}


def _adapt_to_ovn(options: TaskOptions) -> dict[str, Any]:
    """Rewrite the rows that depend on the release of OVN. If the rows also differ in other ways, only warn."""

    def program(database: Database) -> Want:
        return compiled(database, DocumentChange(refresh=options.owner), whole=True).want

    unchanged = {"changed": False, "plan": NOTHING, "diff": []}
    try:
        with options.connection.northbound() as session:
            plan = reconcile(session, TABLES, program, owner=options.owner, check_mode=True).plan
        if not any(True in _causes(change) for change in plan.changes):
            return unchanged
        _require_only_release_changes(plan)
        return apply_northbound(options, program, beside=_require_only_release_changes)
    except InvalidInput as exc:
        return {
            **unchanged,
            "warnings": [
                f"The networks were not adapted to the running release of OVN, so they may lose traffic: {first_few(map(str, exc.faults))} "
                "Review the output of the drift playbook, and then run the site playbook or the tasks that manage the networks."
            ],
        }


def _require_only_release_changes(plan: Plan) -> list[dict[str, Any]]:
    """Raise InvalidInput if a plan would revert a manual change. The transaction needs no additional operations."""
    if others := [change.label for change in plan.changes if False in _causes(change)]:
        raise InvalidInput([Fault(first_few(others), "the rows differ from the stored configuration for another reason.")])
    return []


def _causes(change: RowChange) -> set[bool]:
    """Return for each part of a change whether the release of OVN explains it."""
    if change.action == "update":
        return {_depends_on_release(change.table, name, column) for name, column in change.columns.items()}
    match = change.columns.get("match")
    prefix = {"ACL": (PROBE_MATCH, PROBE_ARP_MATCH, ON_STANDBY), "QoS": (TUNNEL_ERROR, ON_STANDBY, OWN_ANSWER)}.get(change.table)
    is_optional_rule = prefix is not None and match is not None and str(match.new or match.old).startswith(prefix)
    return {is_optional_rule or concerns_dns_bypass(change) or change.table == "Load_Balancer_Health_Check"}


def _depends_on_release(table: str, name: str, column: ColumnChange) -> bool:
    if name in KEYS:
        return {key for key, _value in column.old.items() ^ column.new.items()} <= KEYS[name]
    if (table, name) == ("DNS", "records"):
        old, new = ({key: value.partition(f" {MAPPED_PREFIX}")[0] for key, value in each.items()} for each in (column.old, column.new))
        return old == new
    return (table, name) in COLUMNS
