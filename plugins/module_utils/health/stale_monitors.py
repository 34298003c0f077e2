# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the chassis that cannot write to the southbound database because a health-checked port has started on them.

RBAC lets only the chassis in Service_Monitor.chassis_name write the status, which ovn-controller adds to each of its transactions.
ovn-northd updates that column only when it recomputes. It does so when it sees the port go down or up, which it can miss in a move.
At a port's first start, the status can also precede the transaction that sets the port up, and then blocks that transaction.
"""

from __future__ import annotations

import time
from collections.abc import Mapping, Sequence
from typing import Any

from ..ovsdb import operations as op
from ..ovsdb.database import Database
from ..prerequisites.rbac import RESTRICTED
from .dead_backends import EMPTY

POLL_SECONDS = 0.2
# How long a bound port may stay down before its chassis counts as blocked. It normally takes milliseconds.
START_SECONDS = 2


def stale_monitors(northbound: Database, southbound: Database, timeout: float = 0) -> dict[str, str]:
    """Return the chassis of each port whose Service_Monitor row does not name it. Without health checks, `southbound` is not used.

    Wait up to `timeout` seconds for the destination of a completed live migration to become the port's main chassis.
    """
    (balancers,) = northbound.read([op.select("Load_Balancer", [["health_check", "!=", EMPTY]], ["ip_port_mappings"])])
    members = {mapping.partition(":")[0] for row in balancers for mapping in row["ip_port_mappings"].values()}
    if not (members and _is_restricted(southbound)):
        return {}
    queries = [
        op.select("Service_Monitor", [], ["logical_port", "chassis_name"]),
        op.select("Chassis", [], ["_uuid", "name"]),
        op.select("Port_Binding", [["type", "==", ""]], ["logical_port", "chassis", "additional_chassis", "requested_chassis", "up"]),
    ]
    started = time.monotonic()
    while True:
        monitors, chassis, all_bindings = southbound.read(queries)
        bindings = [row for row in all_bindings if row["logical_port"] in members]
        stale = _misassigned(monitors, chassis, bindings)
        down = {row["logical_port"] for row in bindings if row["logical_port"] in stale and not row["up"]}
        is_moving = any(row["requested_chassis"] in row["additional_chassis"] for row in bindings)
        patience = max(timeout if is_moving else 0, START_SECONDS if down else 0)
        if time.monotonic() - started >= patience:
            break
        time.sleep(POLL_SECONDS)
    # If ovn-northd has yet to mark a port as up, it will then recompute by itself.
    up = northbound.read([op.select("Logical_Switch_Port", [["up", "==", True]], ["name"])])[0] if stale else []
    blocked = down | {row["name"] for row in up}
    return {port: name for port, name in stale.items() if port in blocked}


def _misassigned(
    monitors: Sequence[Mapping[str, Any]], chassis: Sequence[Mapping[str, Any]], bindings: Sequence[Mapping[str, Any]]
) -> dict[str, str]:
    """Return the chassis of each bound port whose Service_Monitor row does not name it."""
    names = {row["_uuid"]: row["name"] for row in chassis}
    bound = {row["logical_port"]: names[row["chassis"]] for row in bindings if row["chassis"]}
    return {port: bound[port] for row in monitors if (port := row["logical_port"]) in bound and row["chassis_name"] != bound[port]}


def _is_restricted(southbound: Database) -> bool:
    """Return whether RBAC checks chassis_name. An ovn-northd that is older than the schema neither sets nor requires it."""
    has_column = "chassis_name" in southbound.schema["Service_Monitor"].columns
    rule = [["table", "==", "Service_Monitor"], ["authorization", "includes", "chassis_name"]]
    queries = [op.select("Connection", [RESTRICTED], ["_uuid"]), op.select("RBAC_Permission", rule, ["_uuid"])]
    return has_column and all(southbound.read(queries))
