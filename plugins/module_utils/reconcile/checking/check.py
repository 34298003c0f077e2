# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate a plan before it is committed."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from ...errors import Fault
from ...model.rows import Want
from ...ovsdb.database import Database
from ..state.change import Plan
from ..state.have import Have
from .after import After
from .doubles import note_doubles
from .edited import check_edited
from .names import Names
from .relations import check_relations
from .required_children import check_required_children
from .rivals import check_rivals
from .rules import check_rules, doubts
from .taken import Taken
from .written import Written


def check_plan(
    plan: Plan, want: Want, left: Want, have: Have, database: Database, *, owner: str, strict: bool
) -> Callable[[], list[Fault]]:
    """Raise InvalidInput with all validation errors, and add transaction preconditions to the plan.

    Return a function that computes the warnings; with C(strict) they are errors.
    C(left) is C(want) without its unchanged rows.
    """
    names, after = Names(plan, have, database), After(plan, have)
    faults = Written(names, left).faults() + Taken(names, left).faults() + check_relations(left, names, after)
    faults += check_edited(plan, want, have, owner) + check_required_children(plan, database)
    plan.doubts += want.warnings
    note_doubles(left, plan, after, have, database, strict=strict)
    # A playbook may create the new NAT rule before it deletes the old one. Compiled networks and rollbacks have no such later step.
    (faults if want.closed else plan.doubts).extend(check_rivals(plan, after, have, database))
    find_warnings = partial(doubts, left, plan, after)
    check_rules(after, faults + (find_warnings() if strict else []))
    return find_warnings
