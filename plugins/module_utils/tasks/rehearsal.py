# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Expectations of a change, judged before it is made: on copies of the databases in which it is."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from ..apply import TaskOptions, Waiting
from ..connect import Connection
from ..errors import Fault, HalfDone, InvalidInput, NotReached, Refused
from ..ovsdb.endpoint import parse_endpoints
from ..reach.shadow import Shadow
from .reachability import judged, told

FAIL, WARN = "fail", "warn"
# Of how many that are not met it is said whether the change is why: each costs a look at the database.
MOST_COMPARED = 10
# Where the southbound database of a central host listens.
SOUTHBOUND = "unix:/var/run/ovn/ovnsb_db.sock"


def rehearsed(options: TaskOptions, expectations: list[dict], make: Callable[[TaskOptions], object], *, must_be_met: bool) -> dict:
    """What a task adds to its result that has expectations; C(make) makes its change with other options. Raises InvalidInput."""
    here = replace(options.connection, sb=options.connection.sb or (SOUTHBOUND,))
    with Shadow(parse_endpoints(list(here.nb), "nb_connection"), parse_endpoints(list(here.sb), "sb_connection"), here.tls) as shadow:
        there = Connection(nb=(shadow.endpoint,), sb=(shadow.endpoint,), timeout=here.timeout)
        _make(make, options, there)
        results = told(judged(there, expectations, ignore_down=True))
    unmet = [index for index, each in enumerate(results) if not each["met"]]
    before = {index: f" {_before(here, expectations[index])}" for index in unmet[:MOST_COMPARED]}
    faults = [Fault(f"expectations[{index}]", f"{results[index]['expectation']}: {'; '.join(results[index]['broken'])}.{before.get(index, '')}")
              for index in unmet]
    if faults and must_be_met:
        raise InvalidInput(faults)
    return {"expectations": results, **({"warnings": [f"not as expected after this change: {fault.message}" for fault in faults]} if faults else {})}


def _make(make: Callable[[TaskOptions], object], options: TaskOptions, copies: Connection) -> None:
    """The copies are nobody else's, there are no hosts to wait for, and what is left of them is no matter."""
    try:
        make(replace(options, connection=copies, waiting=Waiting("sb", options.waiting.timeout), check_mode=False))
    except NotReached:
        raise Refused(f"expectations: on copies of the databases, ovn-northd did not follow the change within {options.waiting.timeout} "
                      "seconds. Raise wait_timeout, or leave expectations out.") from None
    except HalfDone as exc:
        raise Refused(f"expectations: on copies of the databases: {exc.reason}") from exc


def _before(connection: Connection, expectation: dict) -> str:
    """Whether it is the change that breaks an expectation."""
    try:
        broken = judged(connection, [expectation], ignore_down=True)[0].broken
    except InvalidInput:
        return "Whom it speaks of comes with this change."
    return "It is so without this change, too." if broken else "Without this change it is met."
