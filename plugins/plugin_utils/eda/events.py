# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Turn southbound database updates into chassis, gateway, port and certificate events."""

from __future__ import annotations

import ssl
import time
from collections.abc import Iterator
from typing import Any

from ...module_utils.ovsdb.endpoint import Endpoint, Tls
from ...module_utils.ovsdb.server_state import require_connected
from ...module_utils.ovsdb.transport import TIMEOUTS, Transport

DATABASE = "OVN_Southbound"
COLUMNS = {"Chassis": ["name", "other_config"], "Port_Binding": ["logical_port", "type", "chassis", "up", "additional_chassis", "options"]}
GATEWAY, NIC = "chassisredirect", ""
CONNECT = 10
# Report a certificate when it expires within this many seconds.
NEAR = 30 * 86400
# The state of each object, by type and name.
Facts = dict[tuple[str, str], str]


def require_current(endpoint: Endpoint, tls: Tls, database: str) -> None:
    """Raise OSError if a server hangs or has lost its cluster or relay source. Its monitors would stay open but silent."""
    deadline = time.monotonic() + CONNECT
    transport = Transport(endpoint, tls, deadline)
    try:
        require_connected(transport, endpoint, database, deadline)
    finally:
        transport.close()


class Watch:
    """A monitor on a southbound database (RFC 7047, section 4.1.5).

    C(known) is the last state that an earlier monitor saw; C(missed) lists the events since then. Methods raise OSError when the
    connection is lost.
    """

    def __init__(self, endpoint: Endpoint, tls: Tls, known: Facts | None = None):
        self._transport = Transport(endpoint, tls, time.monotonic() + CONNECT)
        self._certificate = "certificate", str(endpoint)
        self._opened = endpoint, tls
        self._ends = self._transport.ends
        self._rows: dict[str, dict] = {}
        self.facts: Facts = {}
        tables = self._transport.call("get_schema", [DATABASE], time.monotonic() + CONNECT)["tables"]
        asked = {table: {"columns": [name for name in columns if name in tables[table]["columns"]]} for table, columns in COLUMNS.items()}
        self._take(self._transport.call("monitor", [DATABASE, "events", asked], time.monotonic() + CONNECT))
        self.missed = [] if known is None else list(changes(known, self.facts))
        # Keep the expiry dates that were already reported, for all endpoints.
        self.facts.update({thing: ends for thing, ends in (known or {}).items() if thing[0] == "certificate"})

    def events(self, seconds: float) -> list[dict]:
        """Return the next events, or an empty list after C(seconds) without an update."""
        if ending := self._ending():
            return [ending]
        try:
            _name, updates = self._transport.await_notice("update", time.monotonic() + seconds)
        except TIMEOUTS:
            return []
        return self._take(updates)

    def _ending(self) -> dict | None:
        """Return one expiry event per server certificate. Reconnect first, because the certificate may have been renewed."""
        if not self._is_near():
            return None
        again = Transport(*self._opened, time.monotonic() + CONNECT)
        self._ends = again.ends
        again.close()
        if not self._is_near():
            return None
        self.facts[self._certificate] = self._ends
        return {"event": "certificate_ends", "endpoint": self._certificate[1], "ends": self._ends}

    def _is_near(self) -> bool:
        """Return whether the certificate expires soon and has not been reported."""
        untold = self._ends and self._ends != self.facts.get(self._certificate)
        return bool(untold) and ssl.cert_time_to_seconds(self._ends) <= time.time() + NEAR

    def close(self) -> None:
        self._transport.close()

    def _take(self, updates: dict) -> list[dict]:
        """Apply a monitor update and return its events. Chassis come first, because port bindings reference them."""
        before: Facts = {}
        after: Facts = {}
        for table in COLUMNS:
            for uuid, change in updates.get(table, {}).items():
                old, new = self._rows.pop(uuid, None), change.get("new")
                if old and (thing := _thing(table, old)) in self.facts:
                    before[thing] = self.facts.pop(thing)
                if new:
                    self._rows[uuid] = new
                    after[_thing(table, new)] = self._state(table, new)
        self.facts.update(after)
        return list(changes(before, after))

    def _state(self, table: str, row: dict) -> str:
        if table == "Chassis":
            return "registered"
        if row["type"] == GATEWAY:
            return self._rows.get(_one(row["chassis"]), {}).get("name", "")
        # OVN does not mark a port up on an additional chassis. Without an activation strategy, it works there all the same.
        is_additional = _one(row.get("additional_chassis")) and not dict(row["options"][1]).get("activation-strategy")
        return "up" if _one(row["up"]) or is_additional else "down"


def _thing(table: str, row: dict) -> tuple[str, str]:
    """Return the type and name of a row's object. The type is empty for chassis of other sites, and for ports that are neither NICs nor gateways."""
    if table == "Chassis":
        return "" if ["is-remote", "true"] in row["other_config"][1] else "chassis", row["name"]
    kind = {GATEWAY: "gateway", NIC: "port"}.get(row["type"], "")
    return kind, row["logical_port"].removeprefix("cr-") if kind == "gateway" else row["logical_port"]


def changes(before: Facts, after: Facts) -> Iterator[dict]:
    """Yield an event for each object whose state changed. Creating or deleting a port is not an event."""
    for kind, name in sorted(before.keys() | after.keys()):
        was, now = before.get((kind, name), ""), after.get((kind, name), "")
        if was == now or not kind or (kind != "chassis" and not ((kind, name) in before and (kind, name) in after)):
            continue
        if kind == "chassis":
            yield {"event": "chassis_back" if now else "chassis_lost", "chassis": name}
        elif kind == "gateway":
            yield {"event": "gateway_moved", "port": name, "from": was, "to": now}
        else:
            yield {"event": f"port_{now}", "port": name}


def _one(value: Any) -> Any:
    """Decode an optional column: ["set", []], a plain value, or ["uuid", UUID]."""
    if isinstance(value, list):
        return None if value == ["set", []] else value[1]
    return value
