# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Waiting until something becomes true in a database. What it takes is loaded by those who wait, and not by the many who only might."""

from __future__ import annotations

import sys
import time
from collections.abc import Callable

from ..errors import MissingLibrary, NotReached, OvnError
from ..system.progress import PROGRESS
from . import operations as op
from .session import Session

# After how many seconds without news a wait looks whether its server still leads.
LULL = 1


def require_library() -> None:
    """For a task that will have to wait: better without the library before its first write than after."""
    from . import replica

    # The first import can precede the search for the libraries from PyPI, or under Mitogen the task that installs them.
    if replica.OvsdbIdl is object:
        del sys.modules[replica.__name__]  # importlib.reload() fails under Mitogen
    from .replica import IMPORT_ERROR

    if IMPORT_ERROR:
        raise MissingLibrary.of("ovsdbapp", "waiting for a change to take effect", IMPORT_ERROR)


def watch_until(
    session: Session,
    columns: dict[str, list[str]],
    ready: Callable[[dict], object],
    timeout: float,
    only: dict[str, list] | None = None,
):
    """Follow columns of tables until C(ready), given the tables' rows, returns something true; return that.

    C(only) holds a condition for a table whose other rows do not matter. Returns None when C(timeout) seconds have
    passed. Tables or columns that the server lacks are left out.
    """
    require_library()
    deadline = time.monotonic() + timeout
    while not (found := _watch(session, columns, ready, deadline, only or {})):
        if time.monotonic() >= deadline:
            return None
    return found


def _watch(session: Session, columns: dict[str, list[str]], ready: Callable[[dict], object], deadline: float, only: dict[str, list]):
    """The same on one server, for as long as no other would be better."""
    from .replica import await_change, replica

    idl = replica(session, columns)
    for table, condition in only.items():
        idl.cond_change(table, [condition])
    try:
        while time.monotonic() < deadline:
            if await_change(idl, min(deadline, time.monotonic() + LULL)):
                if found := ready({name: list(table.rows.values()) for name, table in idl.tables.items()}):
                    return found
            elif (session.is_relay or len(session.endpoints) > 1) and not session.is_usable():
                break
        return None
    finally:
        idl.close()


def wait_for_northbound(nb: Session, sb: Session | None, stage: str, count: int, timeout: float) -> None:
    """Wait until the southbound database (C(sb)) or every chassis (C(hv)) has what NB_Global:nb_cfg C(count) stands for.

    Raises NotReached, naming the chassis that lag when the southbound database can be asked.
    """
    column = f"{stage}_cfg"
    PROGRESS.begin(f"waiting for {'ovn-northd' if stage == 'sb' else 'all chassis'} to apply the change (timeout {timeout} s)")
    done = watch_until(nb, {"NB_Global": [column]}, lambda rows: any(
        getattr(row, column) >= count for row in rows["NB_Global"]
    ), timeout)
    if done:
        return
    if stage == "sb":
        raise NotReached(
            f"Timed out after {timeout} s waiting for the change to reach the southbound database: ovn-northd is not running, "
            "or is busy. The change was committed. Check ovn-northd with the overlay.ovn.status playbook, then run the task again. "
            "After a package upgrade, the databases may have an older schema, which the overlay.ovn.upgrade playbook converts."
        )
    raise NotReached(
        f"Timed out after {timeout} s waiting for chassis to apply the change{_laggards(sb, count)}. "
        "The change was committed. Check ovn-controller on those chassis, then run the task again."
    )


def _laggards(sb: Session | None, count: int) -> str:
    if sb is None:
        return " (set sb_connection to list the chassis here)"
    try:
        table = "Chassis_Private" if "Chassis_Private" in sb.schema.tables else "Chassis"
        rows = sb.read([op.select(table, [], ["name", "nb_cfg"])])[0]
    except OvnError:
        return " (cannot list the chassis: sb_connection is unreachable)"
    finally:
        sb.close()
    names = sorted(row["name"] for row in rows if row["nb_cfg"] < count)
    return f": {', '.join(names)}" if names else ""


def wait_for_vswitchd(ovs: Session, count: int, timeout: float) -> None:
    """Wait until ovs-vswitchd has done what Open_vSwitch:next_cfg C(count) stands for. Raises NotReached."""
    if not watch_until(ovs, {"Open_vSwitch": ["cur_cfg"]}, lambda rows: any(
        row.cur_cfg >= count for row in rows["Open_vSwitch"]
    ), timeout):
        raise NotReached(
            f"Timed out after {timeout} s waiting for ovs-vswitchd to apply the change: it is not running, or is busy. "
            "The change was committed. Check ovs-vswitchd on this host (systemctl status ovs-vswitchd), then run the task again."
        )
