# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Report drift and unmanaged rows as events, by running networks_info after the northbound database changes."""

from __future__ import annotations

import time

from ...module_utils.network.base.refs import NETWORK_TABLES, NIC_TABLES
from ...module_utils.ovsdb.endpoint import Endpoint, Tls
from ...module_utils.ovsdb.transport import Transport
from ...module_utils.tasks.networks_info import ARGUMENTS, run_networks_info

DATABASE = "OVN_Northbound"
CONNECT = 10
# The maximum delay of a check, in seconds, when writes to the database never pause.
LONGEST = 60


class ChangedRows:
    """Monitors a northbound database. Each check reads all networks, so it waits for a pause in the writes."""

    def __init__(self, endpoint: Endpoint, tls: Tls, known: dict | None = None):
        files = {"ca_cert": tls.ca_cert, "certificate": tls.certificate, "private_key": tls.private_key, "verify_host": tls.verify_host}
        defaults = {name: spec.get("default") for name, spec in ARGUMENTS.items()}
        self._params = {**defaults, **files, "nb_connection": [str(endpoint)], "sb_connection": None, "strangers": True}
        self._transport = Transport(endpoint, tls, time.monotonic() + CONNECT)
        asked = {table.name: {"select": {"initial": False}} for table in (*NETWORK_TABLES, *NIC_TABLES)}
        self._transport.call("monitor", [DATABASE, "rows", asked], time.monotonic() + CONNECT)
        self._touched: float | None = None
        self.facts = known or {}
        happened = self._look()
        self.missed = [] if known is None else happened

    def events(self, seconds: float) -> list[dict]:
        """Return an event for each row that has drifted since the last check, or nothing while writes continue."""
        try:
            self._transport.await_notice("update", time.monotonic() + seconds)
            self._touched = self._touched or time.monotonic()
            if time.monotonic() < self._touched + LONGEST:
                return []
        except TimeoutError:
            if self._touched is None:
                return []
        self._touched = None
        return self._look()

    def close(self) -> None:
        self._transport.close()

    def _look(self) -> list[dict]:
        before, info = self.facts, run_networks_info(self._params, False)
        self.facts = {each["after_header"]: (each["whose"], each["before"]) for each in info["drift"]}
        self.facts |= {f"{each['row']} at {each['at']}": (each["whose"], None) for each in info["strangers"]}
        return [{"event": "row_changed", "row": row, "whose": fact[0]} for row, fact in self.facts.items() if before.get(row) != fact]
