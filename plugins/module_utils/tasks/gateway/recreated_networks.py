# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Choose the gateways of a network when one rollback covers both its deletion and its recreation."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from functools import reduce
from typing import Any

from ...apply import TaskOptions
from ...errors import Unreachable
from ...network.gateway.member_changes import combine_undo_options
from ...network.state.reserves import RESERVE_OPTIONS
from .gateways import read_gateways
from .liveness import Liveness

Entry = dict[str, Any]


def with_former_gateways(networks: list[Entry], history: Iterable[Entry], options: TaskOptions) -> list[Entry]:
    """Return the networks of a rollback without their later gateways. Those stay unless a former gateway is known to work.

    `history` has the networks of each change's rollback data, newest first.
    """
    changes: dict[str, list[Entry]] = {}
    for entry in history:
        changes.setdefault(entry["name"], []).append(entry)
    former = {name: found for name, entries in changes.items() if (found := _former_gateways(entries))}
    candidates = {name for each in former.values() for name in each["chassis"]}
    working = _working_uplinks(candidates, options) if candidates and options.connection.sb else {}
    restored = []
    for network in networks:
        gateways = former.get(network["name"], {})
        is_served = any(network.get("network") in working.get(name, ()) for name in gateways.get("chassis", ()))
        restored.append({**network, **gateways} if is_served else network)
    return restored


def _former_gateways(entries: list[Entry]) -> Entry:
    """Return the options that restore exactly the gateways from before the first deletion, or nothing if the network was not recreated."""
    creation = max((index for index, entry in enumerate(entries) if entry.get("state") == "absent"), default=len(entries))
    earlier: Entry = reduce(combine_undo_options, entries[creation + 1 :], {})
    if not earlier.get("chassis"):
        return {}
    named = {name for entry in entries for option in ("chassis", "chassis_absent") for name in entry.get(option, ())}
    return {**{option: [] for option in RESERVE_OPTIONS}, **earlier, "chassis_absent": sorted(named.difference(earlier["chassis"]))}


def _working_uplinks(candidates: set[str], options: TaskOptions) -> dict[str, set[str]]:
    """Return the working uplinks of each candidate that is in service and responds."""
    with options.connection.northbound() as session:
        in_service = candidates.difference(read_gateways(session, frozenset()).evacuated)
    if not in_service:
        return {}
    with suppress(Unreachable):  # a rollback must work while the southbound database is down
        health = Liveness(options.connection, options.waiting.timeout, options.check_mode).compare(in_service)
        return {name: set(health.mapped[name]) - set(health.failed[name]) for name in in_service & health.responding}
    return {}
