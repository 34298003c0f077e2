# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Let a standby ovn-northd take over from one whose host has crashed. Until then, a backend that is offline still gets connections.

The active instance holds a lock on the southbound leader. A crash closes no connection, so the leader keeps the lock for twice its
inactivity probe, which is two minutes by default. OVSDB cannot release the lock of another client, and cannot disconnect only one client.
"""

from __future__ import annotations

import time
from collections.abc import Mapping
from contextlib import closing, suppress
from typing import Any

from ...cluster.places import ARGUMENTS, places
from ...cluster.status import read_silences, read_status
from ...ovsdb import operations as op
from ...ovsdb.session import Session
from ...ovsdb.transport import RpcError
from .daemon import TICK, Watch, log

NORTHD_LOCK = "ovn_northd"
# In seconds: for how long a crash counts as recent, and how long ovn-northd has to respond.
RECENT, RESPONSE_TIME = 60, 1


class NorthdLock:
    """Acts only on the southbound leader, and at most once after each call of suspect()."""

    def __init__(self, settings: Mapping[str, Any]) -> None:
        options: Mapping[str, Any] = ARGUMENTS
        self._server = places({name: settings.get(name, spec["default"]) for name, spec in options.items()}, "OVN_Southbound")
        self._until = 0.0

    def suspect(self) -> None:
        """Begin to look for a crashed RAFT member."""
        self._until = time.monotonic() + RECENT

    def release_if_stale(self, northbound: Session, southbound: Session) -> None:
        """Make the clients of the local server reconnect if a member has crashed, and the holder of the lock does not respond."""
        if time.monotonic() >= self._until or not self._leads_a_silent_member():
            return
        if _is_stale(northbound, southbound):
            log("The active ovn-northd does not respond. Disconnecting the clients of the southbound leader, so that a standby takes over.")
            self._server.ask("ovsdb-server/reconnect")
        self._until = 0

    def _leads_a_silent_member(self) -> bool:
        """A member answers three heartbeats in each election timer, so a silent one has missed two."""
        with suppress(RpcError):  # the database is in no cluster
            if text := self._server.ask("cluster/status", self._server.database):
                status = read_status(text)
                return status.role == "leader" and any(2 * status.election_timer / 3 < each < 1000 * RECENT for each in read_silences(text))
        return False


def _is_stale(northbound: Session, southbound: Session) -> bool:
    """Return whether the lock is held, but no ovn-northd copies an increment of nb_cfg to the southbound database."""
    with closing(Watch(southbound, {"SB_Global": ["nb_cfg"]})) as watch:
        watch.idl.set_lock(NORTHD_LOCK)
        while not (watch.idl.has_lock or watch.idl.is_lock_contended):
            watch.changed(TICK / 10)
        if watch.idl.has_lock:
            return False
        before = [row.nb_cfg for row in watch.rows("SB_Global")]
        northbound.commit_repeatable([op.mutate("NB_Global", [], [["nb_cfg", "+=", 1]])])
        deadline = time.monotonic() + RESPONSE_TIME
        while not watch.idl.has_lock and [row.nb_cfg for row in watch.rows("SB_Global")] == before:
            if time.monotonic() >= deadline:
                return True
            watch.changed(TICK / 10)
    return False
