# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Let a standby ovn-northd take over from one whose host has crashed. Until then, a backend that is offline still gets connections.

The active instance holds a lock on the southbound leader. A crash closes no connection, so the leader keeps the lock for twice the
inactivity probe of its listener, which is two minutes by default. A short probe closes only the dead connections. Closing all of them would
be slower, because the standbys need nine seconds to find the leader again.

The probe also closes the connection of a living instance that computes for more than a second, as the active one does on a large site.
"""

from __future__ import annotations

import math
import time
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from ...cluster.places import ARGUMENTS, places
from ...cluster.status import read_northd, read_silences, read_status
from ...health.daemons import NORTHD, find_daemon
from ...model.marks import CENTRAL_OWNER, OWNER_MARK, PROBE_MARK
from ...ovsdb import operations as op
from ...ovsdb.session import Session
from ...ovsdb.transport import RpcError
from .daemon import log

# In milliseconds. This is the shortest probe that the server accepts.
SHORT_PROBE = 1000
# In seconds: for how long a crash counts as recent.
RECENT = 60
# In seconds: for how long the short probe applies. The server disconnects a silent client after one probe. The standby that takes over then
# computes everything, and would be disconnected after two.
DURATION = 1.4
# In seconds. A standby answers at once, and the active instance only between two computations.
STATUS_TIMEOUT = 0.5


class NorthdLock:
    """Acts only on the southbound leader, and at most once after each call of suspect()."""

    def __init__(self, settings: Mapping[str, Any]) -> None:
        options: Mapping[str, Any] = ARGUMENTS
        self._server = places({name: settings.get(name, spec["default"]) for name, spec in options.items()}, "OVN_Southbound")
        self._suspect_until, self._restore_at = 0.0, math.inf

    def suspect(self) -> None:
        """Begin to look for a crashed RAFT member."""
        self._suspect_until = time.monotonic() + RECENT

    def resume(self, southbound: Session) -> None:
        """Take over the restoration of a short probe, because the instance that set it may have crashed."""
        if any(PROBE_MARK in row["external_ids"] for row in _listeners(southbound)):
            self._restore_at = min(self._restore_at, time.monotonic() + DURATION)

    def run(self, southbound: Session) -> None:
        """Shorten the probe if a member has crashed, unless this host's ovn-northd has the lock. Restore it when it is due."""
        if time.monotonic() >= self._restore_at:
            restore_probe(southbound)
            self._restore_at = math.inf
        elif time.monotonic() < self._suspect_until and self._leads_a_silent_member():
            state = self._local_northd()
            if state == "busy":
                return
            self._suspect_until = 0
            if state != "active":
                _shorten_probe(southbound)
                # The service's other work must not delay the restoration. After an error, the next call retries it.
                self._restore_at = time.monotonic() + DURATION
                time.sleep(DURATION)
                self.run(southbound)

    def _local_northd(self) -> str:
        """Return the state of this host's ovn-northd: active, standby, paused, busy, or an empty string if it does not run."""
        try:
            daemon = find_daemon(str(self._server.control.parent), NORTHD, STATUS_TIMEOUT)
            return read_northd(daemon.ask("status")) if daemon else ""
        except TimeoutError:
            return "busy"
        except (OSError, RpcError):
            return ""

    def _leads_a_silent_member(self) -> bool:
        """A member answers three heartbeats in each election timer, so a silent one has missed two."""
        with suppress(RpcError):  # the database is in no cluster
            if text := self._server.ask("cluster/status", self._server.database):
                status = read_status(text)
                return status.role == "leader" and any(2 * status.election_timer / 3 < each < 1000 * RECENT for each in read_silences(text))
        return False


def restore_probe(session: Session) -> None:
    """Restore the normal inactivity probe, unless somebody has set another one."""
    for row in _listeners(session):
        if (saved := row["external_ids"].get(PROBE_MARK, "")).isdecimal():
            where = [op.by_uuid(row["_uuid"])]
            session.commit_repeatable(
                [
                    op.update("Connection", [*where, ["inactivity_probe", "==", SHORT_PROBE]], {"inactivity_probe": int(saved)}),
                    op.set_external_id("Connection", where, PROBE_MARK, None),
                ]
            )


def _shorten_probe(session: Session) -> None:
    """Change the listener that this service and ovn-northd use. Without TLS there is none, and the probe is five seconds."""
    port = str(session.current_endpoint().port)
    for row in _listeners(session):
        normal = row["inactivity_probe"]
        if row["target"].split(":")[1:2] == [port] and normal not in (None, SHORT_PROBE):
            where = [op.by_uuid(row["_uuid"]), ["inactivity_probe", "==", normal]]
            session.commit_repeatable(
                [
                    op.set_external_id("Connection", where, PROBE_MARK, str(normal)),
                    op.update("Connection", where, {"inactivity_probe": SHORT_PROBE}),
                ]
            )
            log(f"A RAFT member is silent. Probing the clients of {row['target']}, so that a dead ovn-northd loses its lock.")


def _listeners(session: Session) -> list[dict[str, Any]]:
    managed = ["external_ids", "includes", ["map", [[OWNER_MARK, CENTRAL_OWNER]]]]
    return session.read([op.select("Connection", [managed], ["_uuid", "target", "inactivity_probe", "external_ids"])])[0]
