# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The one way anything is written: read, plan, commit; from the start again when another writer was first."""

from __future__ import annotations

import random
import time
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from functools import cached_property
from itertools import chain

from ..errors import BrokenRule, Conflict, Fault, InvalidInput, OutcomeUnknown, Refused, Unreachable
from ..model.entries import EntryChange
from ..model.hint import Hint
from ..model.rows import Want
from ..model.table import Table, Tables
from ..ovsdb import operations as op
from ..ovsdb.database import Database
from ..ovsdb.session import Session
from ..system.progress import PROGRESS
from .apply import emptying, operations
from .checking.check import check_plan
from .checking.names import Names
from .checking.taken import Taken
from .implicit_changes import implicit_changes
from .planning.holes import mend
from .planning.plan import make_plan
from .planning.proof import MOST_PROVEN
from .reading.prefetch import Prefetch
from .reading.read import read, with_full_rows
from .result import diff, told
from .rollback import DANGLING, rollback_topology
from .state.change import Plan, RowChange
from .state.have import Have
from .summary import with_entries

ATTEMPTS = 50
# The pause before the next attempt grows, and is drawn by chance so that two writers do not meet again: seconds.
PAUSE = 0.05


@dataclass(frozen=True)
class Counter:
    """A column that is raised by one with every change, for others to say how far they have come (ovn-nb(5), nb_cfg)."""

    table: str
    column: str


@dataclass
class Outcome:
    """What a task did, or would do in check mode."""

    plan: Plan
    have: Have
    # What may not be meant; it is looked for when somebody asks, which is while the server writes.
    doubts: Callable[[], list[Fault]]
    count: int | None = None
    # What changes in the user's own words, where a task knows more of them than rows.
    entries: tuple[EntryChange, ...] | None = None
    # What the server does beside the plan, where the way back is asked for.
    aside: list[RowChange] = field(default_factory=list)
    # How many rows somebody will see, if not all: putting them into words takes a fifth of a large task, and a third of its memory.
    most_rows: int | None = None
    # The references that a rollback may leave dangling again (Want.dangling).
    dangling: dict[str, list[str]] = field(default_factory=dict)

    @property
    def changed(self) -> bool:
        return bool(self.plan)

    def back(self) -> dict:
        """The topology that takes it back."""
        return {**rollback_topology(self.plan, self.have, self.aside), **({DANGLING: self.dangling} if self.dangling else {})}

    def result(self) -> dict:
        """The keys that every task returns."""
        return {"changed": self.changed, **self._shown, **({"warnings": list(self._warnings)} if self._warnings else {})}

    def diff(self) -> list[dict]:
        """What changes, row by row."""
        return diff(self.plan, self.have)

    @cached_property
    def _warnings(self) -> list[str]:
        return [str(doubt) for doubt in dict.fromkeys([*self.doubts(), *(self.plan.foreseen or ())])]

    @cached_property
    def _shown(self) -> dict:
        shown = told(self.plan, self.have, self.most_rows)
        if self.entries is None:
            return shown
        entries = self.entries if self.changed else ()
        plan = with_entries(shown["plan"], [each.item() for each in entries])
        return {**shown, "plan": plan, "entries": [each.diff() for each in entries if self.most_rows != 0]}


def reconcile(
    database: Session,
    tables: Tables,
    program: Callable[[Session], Want],
    *,
    owner: str,
    adopt: bool = False,
    strict: bool = False,
    check_mode: bool = False,
    foresee: bool = False,
    counter: Counter | None = None,
    beside: Callable[[Plan], Iterable[dict]] = lambda plan: (),
    hints: dict[Table, Hint] | None = None,
    keeps: bool = False,
    most_rows: int | None = None,
    review: Callable[[Plan, bool], Iterable[Fault]] = lambda plan, closed: (),
) -> Outcome:
    """Make a database with these C(tables) hold what C(program) wants of it.

    C(program) gets the database to read from and returns a Want; it is called again for each attempt. C(beside) says which
    operations go into a plan's transaction beside its rows, and are no part of the result. C(hints) is what the program
    will speak of, where that is known before it has run: it is read while it runs. What is doubtful is a warning in
    the result, and C(strict) an error. With C(check_mode) nothing is written; with C(foresee) too, rows that are named and not there are
    warnings: earlier tasks may make them, which have only been checked. With C(keeps) the outcome will be asked for its way back. Raises
    InvalidInput before anything is written, Conflict when other writers were first in every attempt. C(review) returns further warnings
    about a plan, and also receives C(Want.closed).
    """
    run = _Run(database, tables, program, owner, adopt, strict, check_mode, foresee and check_mode, counter, beside, hints, keeps, most_rows,
               review)
    for attempt in range(ATTEMPTS):
        if isinstance(run.trouble, (Conflict, OutcomeUnknown)):
            time.sleep(random.uniform(0, PAUSE * attempt))
        outcome = run.attempt()
        if outcome:
            return outcome
    raise run.failure()


@dataclass
class _Run:
    """The attempts of one task, and what they have learnt."""

    database: Session
    tables: Tables
    program: Callable[[Session], Want]
    owner: str
    adopt: bool
    strict: bool
    check_mode: bool
    foresee: bool
    counter: Counter | None
    beside: Callable[[Plan], Iterable[dict]]
    hints: dict[Table, Hint] | None
    keeps: bool
    most_rows: int | None
    review: Callable[[Plan, bool], Iterable[Fault]]
    trouble: Exception | None = None
    # A transaction whose answer was lost: what it would have done, and how it was lost.
    uncertain: Outcome | None = None
    lost: OutcomeUnknown | None = None

    def attempt(self) -> Outcome | None:
        """Read, plan and write once; None when it is to be tried again."""
        outcome = self._planned()
        if outcome is None:
            return None
        if not outcome.plan and self.uncertain and self._has_landed(self.uncertain.plan):
            return self.uncertain
        if self.check_mode or not (outcome.plan or self._has_proof(outcome.plan)):
            return outcome
        return self._written(outcome)

    def _has_landed(self, plan: Plan) -> bool:
        """Whether it was this plan that made things as they are: a row that it makes bears a UUID of its own. Where it makes none, what
        it would have changed has changed since it was read."""
        made = next((change for change in plan.changes if change.action == "create"), None)
        return made is None or bool(self.database.read([op.select(made.table, [op.by_uuid(made.uuid)], ["_uuid"])])[0])

    @staticmethod
    def _has_proof(plan: Plan) -> bool:
        """Whether a plan without changes is to be proven too: that nothing was to do was read in several steps."""
        return 0 < len(plan.guards) <= MOST_PROVEN

    def _plan(self) -> Outcome:
        database, first = self.database, self.trouble is None
        prefetch = Prefetch(database, self.tables, self.hints, self.owner) if first and self.hints else None
        PROGRESS.begin(f"computing the desired rows{'' if first else ' again'}")
        want = self.program(database)
        PROGRESS.begin(f"reading the current state of {len(want.rows)} rows")
        left, have = read(database, self.tables, want, owner=self.owner, adopt=self.adopt, optimistic=first and not self.check_mode, early=prefetch)
        PROGRESS.begin(f"comparing {len(want.rows)} rows")
        plan = make_plan(left, have, owner=self.owner, adopt=self.adopt, foresee=self.foresee)
        have = with_full_rows(have, plan.to_check(), database)
        plan.doubts += self.review(plan, want.closed)
        doubts = check_plan(plan, want, left, have, database, owner=self.owner, strict=self.strict)
        mend(plan, want, have, database)
        lost = implicit_changes(plan, have, database) if self.keeps else []
        dangling = Taken(Names(plan, have, database), want).dangling() if self.keeps else {}
        return Outcome(plan, have, doubts, entries=want.entries, aside=lost, most_rows=self.most_rows, dangling=dangling)

    def _planned(self) -> Outcome | None:
        try:
            return self._plan()
        except InvalidInput as exc:
            # A fault may come of reading in several steps while another writer writes: it must show twice.
            if isinstance(self.trouble, InvalidInput) and self.trouble.faults == exc.faults:
                raise
            self.trouble = exc
        except (Conflict, OutcomeUnknown) as exc:
            self.trouble = exc
        except Unreachable:
            if self.uncertain:
                raise self.failure() from None
            raise
        return None

    def _written(self, outcome: Outcome) -> Outcome | None:
        try:
            outcome.count = _commit(self.database, outcome, self.beside(outcome.plan), self.counter)
            return outcome
        except Conflict as exc:
            if isinstance(exc, BrokenRule) and str(exc) == str(self.trouble):
                raise Refused(f"{self.database.database}: the server rejected the transaction: {exc}.") from exc
            self.trouble = exc
        except OutcomeUnknown as exc:
            self.trouble, self.lost, self.uncertain = exc, exc, outcome
        return None

    def failure(self) -> Exception:
        """Why no attempt has come to an end."""
        if self.uncertain:
            return OutcomeUnknown(
                f"{self.lost}, and reconnecting failed. The change may or may not have been committed. Run the task again."
            )
        if isinstance(self.trouble, InvalidInput):
            return self.trouble
        return Conflict(
            f"{self.database.database}: all {ATTEMPTS} attempts conflicted with concurrent changes (last conflict: {self.trouble}).",
            "This task changed nothing; run it again when the other clients have finished."
        )


def _commit(database: Database, outcome: Outcome, beside: Iterable[dict], counter: Counter | None) -> int | None:
    """Write what is planned; what the task will say of it is made up while the server works."""
    PROGRESS.begin(f"writing {len(outcome.plan.changes)} rows" if outcome.plan else "checking for concurrent changes")
    if outcome.plan.holes:
        database.commit(emptying(outcome.plan))
    steps = chain(operations(outcome.plan, outcome.have), beside)
    if counter and outcome.plan:
        steps = chain(steps, _counting(counter))
    reply = database.commit(steps, meanwhile=outcome.result)
    if not (counter and outcome.plan):
        return None
    # A server that has no such row yet has counted nothing, and northd begins with one.
    rows = (reply[-1] or {}).get("rows") if reply else None
    return rows[0].get(counter.column, 1) if rows else 1


def _counting(counter: Counter) -> list[dict]:
    return [op.mutate(counter.table, [], [[counter.column, "+=", 1]]), op.select(counter.table, [], [counter.column])]
