# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Work around the changes that ovn-northd processes incorrectly, by making it recompute the southbound database.

ovn-northd recomputes everything when it finds a value other than its own in DERIVED, and then restores its own. The range of that value
tells other tasks whether ovn-northd has yet to process a deletion.
"""

from __future__ import annotations

import random
import time
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass

from .errors import UNTOUCHED, NotReached, OvnError
from .ovsdb import operations as op
from .ovsdb.session import Session
from .prerequisites.incremental import needs_recompute
from .prerequisites.releases import is_older
from .reconcile.state.change import Plan
from .system.progress import PROGRESS

VERSION = "northd_internal_version"
DERIVED = "max_tunid"
# ovn-northd never derives these values. They are numbers, because other clients may read the key meanwhile.
OTHER_VALUES = range(10_000_000, 15_000_000)
DELETION_VALUES = range(15_000_000, 16_000_000)
# If ovn-northd processes the deletion of such a row together with its recreation, it loses the new members or backends. It identifies a
# port group by its name, and a load balancer by its UUID, which the collection derives from the name. A recomputation does not help.
CACHED = {"Load_Balancer", "Port_Group"}
POLL_SECONDS = 0.05


@dataclass
class Workarounds:
    """The workarounds for the transactions of one task. C(is_awaited) means that the task waits for ovn-northd after its commit."""

    northbound: Session
    timeout: float
    is_awaited: bool
    must_proceed: bool = False
    warnings: tuple[str, ...] = ()
    _deadline: float | None = None
    _deletes: bool = False

    def prepare(self, plan: Plan) -> list[dict]:
        """Wait until ovn-northd can process a plan correctly, and return the extra operations for its transaction."""
        is_incremental = not is_older(self.northbound.schema, "23.09")
        actions = {change.action for change in plan.changes if is_incremental and change.table in CACHED}
        if "create" in actions and not self._await_deletions():
            self._report_pending_deletion()
        self._deletes = "delete" in actions
        if self._deletes and not self.is_awaited:
            return self._pending_deletion()
        return force_recompute(self.northbound) if needs_recompute(plan, self.northbound) else []

    def _report_pending_deletion(self) -> None:
        """Raise NotReached, or record a warning if the task must proceed."""
        problem = (
            f"ovn-northd has not processed an earlier deletion within {self.timeout:g} s, and could ignore an ACL, port group, forward or "
            "load balancer that is created now."
        )
        if not self.must_proceed:
            raise NotReached(f"{problem} Start ovn-northd, or raise wait_timeout (ovn_wait_timeout in playbooks) if it is busy.", UNTOUCHED)
        self.warnings = (f"{problem} Restart ovn-northd, so that it reads all rows again.",)

    @contextmanager
    def awaiting(self) -> Iterator[None]:
        """Return a context for the wait after the commit. If the wait times out, later tasks must know of the task's deletions."""
        try:
            yield
        except NotReached:
            with suppress(OvnError):
                if self._deletes and (operations := self._pending_deletion()):
                    self.northbound.commit(operations)
            raise

    def _pending_deletion(self) -> list[dict]:
        """Return the operations that record a deletion. An ovn-northd that has never run has cached nothing."""
        return [_set_derived(DELETION_VALUES)] if VERSION in _options(self.northbound) else []

    def _await_deletions(self) -> bool:
        """Return whether ovn-northd processes the earlier deletions before the timeout, which covers all attempts of the task.

        This polls, because ovsdbapp need not be installed. It does not use nb_cfg, whose increment would make later tasks wait for a chassis
        that is down.
        """
        while _has_pending_deletion(_options(self.northbound)):
            if self._deadline is None:
                PROGRESS.begin(f"waiting for ovn-northd to process an earlier deletion (timeout {self.timeout:g} s)")
                self._deadline = time.monotonic() + self.timeout
            if time.monotonic() >= self._deadline:
                return False
            time.sleep(POLL_SECONDS)
        return True


def force_recompute(northbound: Session) -> list[dict]:
    """Return the operations that make ovn-northd recompute everything. They keep the sign of a pending deletion."""
    options = _options(northbound)
    if _has_pending_deletion(options):
        return [_set_derived(DELETION_VALUES)]
    if DERIVED not in options:
        return [_set_derived(OTHER_VALUES)]
    # If the value changes before the commit, a concurrent task may have deleted a row.
    current = ["map", [[DERIVED, options[DERIVED]]]]
    return [_set_derived(DELETION_VALUES, ["options", "excludes", current]), _set_derived(OTHER_VALUES, ["options", "includes", current])]


def _set_derived(values: range, *conditions: list) -> dict:
    """Return the operation that sets DERIVED. Each value is new, so that ovn-northd cannot restore it without seeing the transaction."""
    entry = [DERIVED, str(random.choice(values))]
    return op.mutate("NB_Global", list(conditions), [["options", "delete", ["set", [DERIVED]]], ["options", "insert", ["map", [entry]]]])


def _has_pending_deletion(options: Mapping[str, str]) -> bool:
    value = options.get(DERIVED, "")
    return value.isdecimal() and int(value) in DELETION_VALUES


def _options(northbound: Session) -> Mapping[str, str]:
    rows = northbound.read([op.select("NB_Global", [], ["options"])])[0]
    return rows[0]["options"] if rows else {}
