# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Wait for all chassis except evacuated ones that do not respond. NB_Global:hv_cfg alone would also wait for those."""

from __future__ import annotations

import math
import time
from collections.abc import Collection
from typing import Any

from ...connect import Connection
from ...errors import UNTOUCHED, NotReached, OvnError, first_few
from ...network.state.evacuation import evacuated
from ...ovsdb import operations as op
from ...ovsdb.session import Session
from ...ovsdb.watch import require_library
from ...prerequisites.pinning import INCREMENT
from ...system.progress import PROGRESS
from .drop_backends import RESPONSE_TIME
from .liveness import POLL


def probe_chassis(connection: Connection, timeout: float) -> set[str]:
    """Return the evacuated chassis that do not apply an empty change. Raise NotReached if another chassis does not."""
    require_library()
    with connection.northbound() as northbound:
        northbound.commit_repeatable([INCREMENT])
    return await_chassis(connection, timeout, left=UNTOUCHED)


def await_chassis(connection: Connection, timeout: float, dead: Collection[str] = (), left: str = "") -> set[str]:
    """Wait until the chassis have applied the current nb_cfg, and return the evacuated ones that have not.

    An evacuated chassis can still run instances. It therefore gets some time after the others, unless it is known to be `dead`.
    """
    PROGRESS.begin(f"waiting up to {timeout} s for the chassis to respond")
    deadline, last_chance = time.monotonic() + timeout, math.inf
    with connection.northbound() as northbound:
        target = _counters(northbound)["nb_cfg"]
        while (root := _counters(northbound))["hv_cfg"] < target:
            now, away = time.monotonic(), evacuated(root["external_ids"]).keys()
            late = _late_chassis(connection, target) if away or now > deadline else set()
            if late and late <= away and root["sb_cfg"] >= target:
                last_chance = min(last_chance, now + RESPONSE_TIME, deadline)
                if now >= last_chance or late.issubset(dead):
                    return late
            elif now > deadline:
                raise NotReached(f"Timed out after {timeout} s waiting for {_cause(root['sb_cfg'] < target, late - away)}", left)
            time.sleep(POLL)
    return set()


def _counters(northbound: Session) -> dict[str, Any]:
    return northbound.read([op.select("NB_Global", [], ["nb_cfg", "sb_cfg", "hv_cfg", "external_ids"])])[0][0]


def _late_chassis(connection: Connection, target: int) -> set[str]:
    """Return the chassis that hold hv_cfg below `target`, or none if the southbound database cannot be read."""
    try:
        with connection.optional_southbound() as southbound:
            late, remote = southbound.read(
                [
                    op.select("Chassis_Private", [["nb_cfg", "<", target]], ["name"]),
                    op.select("Chassis", [["other_config", "includes", ["map", [["is-remote", "true"]]]]], ["name"]),
                ]
            )
    except OvnError:
        return set()
    return {row["name"] for row in late} - {row["name"] for row in remote}


def _cause(is_northd_late: bool, chassis: Collection[str]) -> str:
    if is_northd_late:
        return "ovn-northd. Check it with the overlay.ovn.status playbook, then run the task again."
    names = first_few(sorted(chassis)) or "(set a working sb_connection to see their names)"
    return (
        f"the chassis {names}. If a host is down, evacuate it with the overlay.ovn.evacuate playbook. Otherwise, check its "
        "ovn-controller. Then run the task again."
    )
