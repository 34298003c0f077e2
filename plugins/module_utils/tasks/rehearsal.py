# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Simulate a change on database copies, to evaluate expectations and draw the change before applying it."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from ..apply import TaskOptions, Waiting
from ..connect import Connection, current_endpoints
from ..errors import Fault, HalfDone, InvalidInput, NotReached, Refused
from ..picture.changes import compared
from ..picture.formats import drawn
from ..picture.views import logical
from ..progress import PROGRESS
from ..reach.expectations import Finding, turned
from ..reach.shadow import Shadow
from ..reach.survey import Survey
from .reachability import sentences, told

FAIL, WARN = "fail", "warn"
# The southbound database socket on a central host.
SOUTHBOUND = "unix:/var/run/ovn/ovnsb_db.sock"


def rehearsed(options: TaskOptions, make: Callable[[TaskOptions], dict], expectations: list[dict], unmet: str, graph: str | None) -> dict:
    """Simulate the change and return the result keys for the expectations and for a diagram in the format C(graph).

    C(make) applies the change with the given options and returns its result. Raises InvalidInput.
    """
    here = replace(options.connection, sb=options.connection.sb or (SOUTHBOUND,))
    with Shadow(current_endpoints(here.northbound()), current_endpoints(here.southbound()), here.tls) as shadow:
        there = Connection(nb=(shadow.endpoint,), sb=(shadow.endpoint,), timeout=here.timeout)
        now = Survey.of(here)
        made = _make(make, options, there)
        then = Survey.of(there)
        after = then.judge(expectations, ignore_down=True)
    before = now.judge(expectations, ignore_down=True, partly=True) if made["changed"] else after
    results = [{**told(new, then), "changes": sentences(turned(old, new), with_service=True)} for old, new in zip(before, after)]
    faults = [Fault(f"expectations[{index}]", f"{each['expectation']}: {'; '.join(each['broken'])}. {_without(before[index])}")
              for index, each in enumerate(results) if not each["met"]]
    if faults and unmet == FAIL:
        raise InvalidInput(faults)
    picture = graph and drawn(graph, made["plan"].get("entries", made["plan"])["text"], [compared(logical(now), logical(then))], results)
    warnings = [*(each.warning for each in after if each.warning), *(f"Expectation not met after this change: {each.message}" for each in faults)]
    found = {"expectations": results, "graph": picture, "warnings": warnings}
    return {name: value for name, value in found.items() if value}


def _make(make: Callable[[TaskOptions], dict], options: TaskOptions, copies: Connection) -> dict:
    """Apply the change to the disposable database copies and return its result. Waits only for ovn-northd, as there are no chassis."""
    try:
        with PROGRESS.elsewhere("on copies of the databases"):
            return make(replace(options, connection=copies, waiting=Waiting("sb", options.waiting.timeout), check_mode=False))
    except NotReached:
        raise Refused(
            f"expectations: ovn-northd did not process the simulated change within {options.waiting.timeout} seconds. "
            "Increase wait_timeout, or remove the expectations option."
        ) from None
    except HalfDone as exc:
        raise Refused(f"expectations: simulating the change on database copies failed: {exc.reason}") from exc


def _without(before: Finding) -> str:
    """Return a sentence that says whether the change caused the expectation to fail."""
    if not before.expectation.wanted:
        return "The source or the target of this reachability expectation does not exist until the planned change is applied."
    if before.is_met:
        return "The planned change would break this reachability expectation."
    return "This reachability expectation already fails without the planned change."
