# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Pause the expiry of learned MAC addresses while chassis are pinned.

A pinned ovn-controller neither renews nor learns MAC bindings. If that of the upstream router expired, a chassis would lose external
connectivity from its own restart until that of the gateway.
"""

from __future__ import annotations

import time
from contextlib import suppress
from typing import Any

from ..cluster.places import Places
from ..errors import OvnError
from ..model.marks import MAC_AGING, NETWORK_MARK, PAUSED_AGING
from ..ovsdb import operations as op
from .databases import transact, wait_for_propagation

ROUTERS = "Logical_Router"
DISABLED = (MAC_AGING[0], "0")


def _includes(column: str, item: tuple[str, str]) -> list[Any]:
    return [column, "includes", ["map", [item]]]


def _set_threshold(item: tuple[str, str]) -> list[Any]:
    return [["options", "delete", item[0]], ["options", "insert", ["map", [item]]]]


def aging_routers(northbound: Places) -> list[str]:
    """Return the UUIDs of the collection's routers that have the default threshold. Any other value is the user's."""
    rows = transact(northbound, op.select(ROUTERS, [_includes("options", MAC_AGING)], ["_uuid", "external_ids"]))
    return [row["_uuid"][1] for row in rows if NETWORK_MARK in dict(row["external_ids"][1])]


def pause_aging(northbound: Places, routers: list[str]) -> None:
    """Disable aging on the routers, and record that on each of them."""
    mutations = [*_set_threshold(DISABLED), ["external_ids", "insert", ["map", [PAUSED_AGING]]]]
    transact(northbound, *(op.mutate(ROUTERS, [op.by_uuid(uuid), _includes("options", MAC_AGING)], mutations) for uuid in routers))


def paused_routers(northbound: Places) -> list[dict[str, Any]]:
    """Return the rows of the routers that pause_aging() has changed."""
    return transact(northbound, op.select(ROUTERS, [_includes("external_ids", PAUSED_AGING)], ["_uuid", "ports"]))


def resume_aging(northbound: Places, southbound: Places) -> None:
    """Restore the default threshold, except where the user has set another one since."""
    _renew_bindings(southbound, _paused_ports(northbound))
    # ovn-northd must read the new timestamps before the threshold. In a rollback it may be down, and then reads both when it starts.
    with suppress(OvnError):
        wait_for_propagation(northbound, southbound, [], "")
    paused = _includes("external_ids", PAUSED_AGING)
    transact(
        northbound,
        op.mutate(ROUTERS, [paused, _includes("options", DISABLED)], _set_threshold(MAC_AGING)),
        op.mutate(ROUTERS, [paused], [["external_ids", "delete", PAUSED_AGING[0]]]),
    )


def _paused_ports(northbound: Places) -> set[str]:
    """Return the names of the paused routers' ports."""
    uuids: set[str] = set()
    for router in paused_routers(northbound):
        kind, value = router["ports"]
        uuids |= {each[1] for each in value} if kind == "set" else {value}
    rows = transact(northbound, op.select("Logical_Router_Port", [], ["_uuid", "name"]))
    return {row["name"] for row in rows if row["_uuid"][1] in uuids}


def _renew_bindings(southbound: Places, ports: set[str]) -> None:
    """Give the bindings of the ports a full lifetime. Nothing has renewed them, so even those in use would expire at once."""
    schema = southbound.call("get_schema") or {}
    if "timestamp" not in schema.get("tables", {}).get("MAC_Binding", {}).get("columns", ()):
        return
    bindings = transact(southbound, op.select("MAC_Binding", [], ["_uuid", "logical_port"]))
    now = {"timestamp": int(time.time() * 1000)}
    if renewals := [op.update("MAC_Binding", [op.by_uuid(row["_uuid"][1])], now) for row in bindings if row["logical_port"] in ports]:
        transact(southbound, *renewals)
