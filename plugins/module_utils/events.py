# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What happens to a running OVN, as its southbound database tells it: chassis, gateways and ports that come, go and move."""

from __future__ import annotations

import ssl
import time
from collections.abc import Iterator

from .ovsdb import operations as op
from .ovsdb.endpoint import Endpoint, Tls
from .ovsdb.transport import Transport

DATABASE = "OVN_Southbound"
COLUMNS = {"Chassis": ["name"], "Port_Binding": ["logical_port", "type", "chassis", "up"]}
GATEWAY, NIC = "chassisredirect", ""
CONNECT = 10
# How long before its end a certificate is told, be it so from the start: seconds.
NEAR = 30 * 86400
# Each thing by its kind and name, with what is so of it.
Facts = dict[tuple[str, str], str]


def require_current(endpoint: Endpoint, tls: Tls) -> None:
    """Raises OSError where a server hangs, or is cut off from its cluster: it keeps its connections, and has no news for ever."""
    deadline = time.monotonic() + CONNECT
    transport = Transport(endpoint, tls, deadline)
    try:
        rows = transport.call("transact", ["_Server", op.select("Database", [], ["connected"])], deadline)[0]["rows"]
    finally:
        transport.close()
    if not all(row["connected"] for row in rows):
        raise OSError("it is cut off from its cluster")


class Watch:
    """One connection to a southbound database (RFC 7047, section 4.1.5). C(known) is what an earlier one has seen last: what changed since
    is told at once. Raises OSError when the server is lost."""

    def __init__(self, endpoint: Endpoint, tls: Tls, known: Facts | None = None):
        self._transport = Transport(endpoint, tls, time.monotonic() + CONNECT)
        self._certificate = "certificate", str(endpoint)
        self._opened = endpoint, tls
        self._ends = self._transport.ends
        self._rows: dict[str, dict] = {}
        self.facts: Facts = {}
        asked = {table: {"columns": columns} for table, columns in COLUMNS.items()}
        self._take(self._transport.call("monitor", [DATABASE, "events", asked], time.monotonic() + CONNECT))
        self.missed = [] if known is None else list(changes(known, self.facts))
        # Whose end was told, by any endpoint.
        self.facts.update({thing: ends for thing, ends in (known or {}).items() if thing[0] == "certificate"})

    def events(self, seconds: float) -> list[dict]:
        """What happens next; nothing when that takes longer than so many seconds."""
        if ending := self._ending():
            return [ending]
        try:
            _name, updates = self._transport.await_notice("update", time.monotonic() + seconds)
        except TimeoutError:
            return []
        return self._take(updates)

    def _ending(self) -> dict | None:
        """What to say of the server's certificate: once for each. It may have a new one since this connection was made."""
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
        """Whether the end is near, and nobody was told of it."""
        untold = self._ends and self._ends != self.facts.get(self._certificate)
        return bool(untold) and ssl.cert_time_to_seconds(self._ends) <= time.time() + NEAR

    def close(self) -> None:
        self._transport.close()

    def _take(self, updates: dict) -> list[dict]:
        """Note what changed, the names of chassis before who is on them, and say what happened by that."""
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
        return "up" if _one(row["up"]) else "down"


def _thing(table: str, row: dict) -> tuple[str, str]:
    """What a row is about. Ports that are no NICs and no gateways have no news."""
    if table == "Chassis":
        return "chassis", row["name"]
    kind = {GATEWAY: "gateway", NIC: "port"}.get(row["type"], "")
    return kind, row["logical_port"].removeprefix("cr-") if kind == "gateway" else row["logical_port"]


def changes(before: Facts, after: Facts) -> Iterator[dict]:
    """An event for each thing of which something else is so. Ports that are new, or gone for good, are no news."""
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


def _one(value):
    """The value of a column that may hold none: ["set", []], a plain value, or ["uuid", UUID]."""
    if isinstance(value, list):
        return None if value == ["set", []] else value[1]
    return value
