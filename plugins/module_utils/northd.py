# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What ovn-northd needs of a transaction beside its rows."""

from __future__ import annotations

import random
import time
from collections.abc import Iterable, Iterator

from .errors import OvnError
from .ovsdb import operations as op
from .ovsdb.session import Session
from .prerequisites.incremental import DATAPATHS
from .prerequisites.releases import is_older
from .reconcile.state.change import Plan
from .system.progress import PROGRESS

# What northd calls itself in NB_Global where it has the fault of C(recompute): 26.03.0 and 26.03.1.
FAULTY = ("26.03.0-21.8.0-82.13", "26.03.1-21.8.0-82.14")
VERSION = "northd_internal_version"
# What northd derives, and writes there again whenever it finds another value.
DERIVED = "max_tunid"
# Values that it never derives.
OTHER_VALUES = range(10**7, 10**7 * 3 // 2)
# If ovn-northd processes the deletion of such a row together with a new row of the same name, it loses the new members or backends.
CACHED_BY_NAME = {"Load_Balancer", "Port_Group"}
DELETION_SECONDS, POLL_SECONDS = 10, 0.05


def recompute(plan: Plan) -> Iterator[dict]:
    """Let a northd of OVN 26.03.0 or 26.03.1 compute all anew when a switch or router comes or goes.

    When one of its rounds finds a switch that went and one that came (or two routers), it gives the new one the index of
    the old one before it has let go of that, and dies (mended in 26.03.2, ovn-org/ovn commit f49251b71). A round may hold
    one transaction or several, of several writers, so each that makes or removes one has to do this. It dies in what it
    does for the changes alone; when it finds a value other than its own in DERIVED it computes everything anew, and
    writes its own back. The condition makes other releases' databases pass, in the same transaction, without a question
    beforehand. The value is a number, for whoever reads it meanwhile, and another one each time: a value that stands
    there already would be no change.
    """
    if any(change.action != "update" and change.table in DATAPATHS for change in plan.changes):
        for version in FAULTY:
            yield force_recompute([["options", "includes", ["map", [[VERSION, version]]]]])


def force_recompute(where: Iterable[list] = ()) -> dict:
    """Return the operation that makes ovn-northd recompute everything, if NB_Global meets the conditions."""
    other = str(random.choice(OTHER_VALUES))
    return op.mutate("NB_Global", list(where), [
        ["options", "delete", ["set", [DERIVED]]],
        ["options", "insert", ["map", [[DERIVED, other]]]],
    ])


def await_deletions(plan: Plan, northbound: Session, timeout: float) -> list[str]:
    """Wait until ovn-northd has processed a committed plan that deletes cached rows, and return a warning if it has not.

    A forced recomputation alone is no substitute: a recreated load balancer then keeps its old backends. The user has not asked for this
    wait, so it cannot fail the task, and it polls because ovsdbapp need not be installed.
    """
    deletes = any(change.action == "delete" and change.table in CACHED_BY_NAME for change in plan.changes)
    if not deletes or is_older(northbound.schema, "23.09"):
        return []
    seconds = min(timeout, DELETION_SECONDS)
    try:
        if _catches_up(northbound, seconds):
            return []
        reason = f"it is stopped, or needs more than {seconds:g} s"
    except OvnError as exc:
        reason = exc.reason.rstrip(".")
    return [
        f"ovn-northd has not confirmed the deletion: {reason}. If a task creates the same ACL, port group, forward or load balancer "
        "before a running ovn-northd has caught up, it may not take effect. To wait longer, set wait: sb."
    ]


def _catches_up(northbound: Session, seconds: float) -> bool:
    """Return whether ovn-northd processes all committed changes in time. One that has never run has cached nothing.

    It confirms them by restoring DERIVED. An increment of nb_cfg would make later tasks without changes wait for a chassis that is down.
    """

    def read(key: str) -> list[str]:
        rows = northbound.read([op.select("NB_Global", [], ["options"])])[0]
        return [row["options"][key] for row in rows if key in row["options"]]

    if not read(VERSION):
        return True
    PROGRESS.begin(f"waiting for ovn-northd to process the deletion (timeout {seconds:g} s)")
    northbound.commit([force_recompute()])
    deadline = time.monotonic() + seconds
    while any(value.isdigit() and int(value) in OTHER_VALUES for value in read(DERIVED)):
        if time.monotonic() >= deadline:
            return False
        time.sleep(POLL_SECONDS)
    return True
