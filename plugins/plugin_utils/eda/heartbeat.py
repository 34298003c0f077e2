# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect dead chassis, whose rows stay in the southbound database.

Every live chassis copies NB_Global:nb_cfg to its Chassis_Private row when the counter is incremented (ovn-nb(5), ovn-sb(5)).
"""

from __future__ import annotations

import time

from ...module_utils.ovsdb import operations as op
from ...module_utils.ovsdb.endpoint import Endpoint, Tls
from ...module_utils.ovsdb.server_state import require_connected
from ...module_utils.ovsdb.transport import Transport

CONNECT = 10


class Periodic:
    """An event source like events.Watch that polls every C(period) seconds. Raises OSError when the server is unreachable."""

    def __init__(self, period: float, endpoint: Endpoint, tls: Tls, known: dict | None = None):
        self._period, self._opened, self._due = period, (endpoint, tls), 0.0
        self.facts = known or {}
        self.missed: list[dict] = []

    def events(self, seconds: float) -> list[dict]:
        if time.monotonic() < self._due:
            time.sleep(seconds)
            return []
        found = self._beat()
        self._due = time.monotonic() + self._period
        return found

    def close(self) -> None:
        """Close the database connections."""

    def _beat(self) -> list[dict]:
        raise NotImplementedError

    def _transact(self, database: str, *operations: dict) -> list[dict]:
        deadline = time.monotonic() + CONNECT
        transport = Transport(*self._opened, deadline)
        try:
            # On a server with old data, live chassis would appear not to have answered.
            require_connected(transport, self._opened[0], database, deadline)
            results = transport.call("transact", [database, *operations], deadline)
        finally:
            transport.close()
        if errors := [each["error"] for each in results if each and "error" in each]:
            raise OSError(f"the server rejected the heartbeat: {errors[0]}")
        return results


class HeartbeatSender(Periodic):
    """Increments nb_cfg in the northbound database."""

    def _beat(self) -> list[dict]:
        self._transact("OVN_Northbound", op.mutate("NB_Global", [], [["nb_cfg", "+=", 1]]))
        return []


class HeartbeatMonitor(Periodic):
    """Reports the chassis that have not copied the previous period's nb_cfg, and those that have recovered."""

    _asked: int | None = None

    def _beat(self) -> list[dict]:
        root, chassis = self._transact(
            "OVN_Southbound", op.select("SB_Global", [], ["nb_cfg"]), op.select("Chassis_Private", [], ["name", "nb_cfg"])
        )
        asked, self._asked = self._asked, max((row["nb_cfg"] for row in root["rows"]), default=0)
        # nb_cfg decreases when the database is restored from a backup.
        if asked is None or asked > self._asked:
            return []
        alive = {row["name"]: row["nb_cfg"] >= asked for row in chassis["rows"]}
        # If there are several chassis and none responds, assume that the database is isolated.
        if len(alive) > 1 and not any(alive.values()):
            return []
        before, self.facts = self.facts, alive
        return [
            {"event": "chassis_back" if lives else "chassis_lost", "chassis": name, "heartbeat": True}
            for name, lives in sorted(alive.items())
            if before.get(name, lives) != lives
        ]
