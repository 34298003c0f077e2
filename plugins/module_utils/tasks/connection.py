# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The tasks nb_connection and sb_connection: a row, and whether the server listens there. It takes any row, and only later writes what
became of it."""

from __future__ import annotations

import time
from collections.abc import Callable

from ..apply import TaskOptions, after_writing, apply_rows
from ..arguments import PREVIOUS
from ..connect import Connection
from ..input.table_arguments import table_arguments
from ..model.builder import entry_want
from ..model.nb.server import target as spelt
from ..model.northbound import CONNECTION
from ..model.southbound import CONNECTION as SB_CONNECTION
from ..ovsdb import operations as op
from ..ovsdb.session import Session
from ..run import Task
from .southbound import southbound_arguments, southbound_work

LISTENING = ("ptcp:", "pssl:")
# A server writes the status of its connections every 2.5 seconds. One that does not follow the table never writes it.
ENOUGH = 3.0
PAUSE = 0.1
# What a server adds to the status of a connection at which it listens.
HEARD = "bound_port"


def write_nb_connection(params: dict, check_mode: bool) -> dict:
    """Write the row without waiting for the server to listen."""
    want = entry_want(CONNECTION, params)
    return apply_rows(params, TaskOptions.of(params, check_mode), lambda _: want)


def write_sb_connection(params: dict, check_mode: bool) -> dict:
    """Write the row without waiting for the server to listen."""
    return southbound_work(SB_CONNECTION)(params, check_mode)


def run_nb_connection(params: dict, check_mode: bool) -> dict:
    return _heard(write_nb_connection(params, check_mode), Connection.of(params).northbound, params, check_mode)


def run_sb_connection(params: dict, check_mode: bool) -> dict:
    return _heard(write_sb_connection(params, check_mode), Connection.of(params).southbound, params, check_mode)


def await_listener(northbound: bool, params: dict, check_mode: bool) -> dict:
    """Wait for the status of a row that was just written, and warn if the server does not listen."""
    connection = Connection.of(params)
    return _heard({"changed": True}, connection.northbound if northbound else connection.southbound, params, check_mode)


def _heard(result: dict, connect: Callable[[], Session], params: dict, check_mode: bool) -> dict:
    """The result, with a warning where the server does not listen as the row says."""
    target = spelt(params["target"])
    if check_mode or params["state"] != "present" or not target.startswith(LISTENING):
        return result
    with connect() as session, after_writing(result["changed"]):
        # A RAFT member never writes the status, because a clustered database has no ephemeral columns (ovsdb(7)).
        is_pending = result["changed"] and not session.is_clustered()
        told = _unheard(session, target, ENOUGH if is_pending else 0)
    return {**result, "warnings": [*result.get("warnings", ()), told]} if told else result


def _unheard(session: Session, target: str, enough: float) -> str | None:
    """What to say where the server could not listen."""
    status = _status(session, target, enough)
    if not status or HEARD in status:
        return None
    return (
        f"target: {target} was saved, but the server does not listen there. "
        "Either the port is in use (for example by a --remote argument of the server), or the server's host does not have that address. "
        "Check the server log, then free the port or delete the connection."
    )


def _status(session: Session, target: str, enough: float) -> dict:
    """The status of a connection, as soon as the server has written it."""
    until = time.monotonic() + enough
    while True:
        rows = session.read([op.select(CONNECTION.name, [["target", "==", target]], ["status"])])[0]
        if not rows or rows[0]["status"] or time.monotonic() >= until:
            return rows[0]["status"] if rows else {}
        time.sleep(PAUSE)


NB_TASK = Task({**table_arguments(CONNECTION), **PREVIOUS}, run_nb_connection)
SB_TASK = Task(southbound_arguments(SB_CONNECTION), run_sb_connection)
