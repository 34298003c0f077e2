# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Take the stopped members of a task's load balancers out of service. Before OVN 26.09, a backend that was never probed is in service."""

from __future__ import annotations

import time
from dataclasses import replace
from typing import Any

from ...apply import TaskOptions
from ...connect import Connection
from ...errors import OvnError, first_few
from ...health.dead_backends import Backend, Pools, drop_with_retries, read_pools, require_write_access
from ...model import northbound as nb
from ...network.document.compiler import Compiled
from ...ovsdb import operations as op

# Seconds between two reads, and the longest wait for ovn-northd to create the health checks of a change.
POLL, NORTHD_TIME = 0.2, 5


def drop_unprobed(options: TaskOptions, compiled: Compiled, result: dict[str, Any]) -> dict[str, Any]:
    """Return the task's `result` with that change. A failure is only a warning."""
    balancers = [row.columns for row in compiled.want.rows if row.ref.table is nb.LOAD_BALANCER]
    members = {mapping.partition(":")[0] for row in balancers for mapping in row.get("ip_port_mappings", {}).values()}
    # A port that the task has created is usually attached next, and would then have to wait for its first probes.
    members = members and members & compiled.document.former_nic_ports
    if not (members and compiled.document.observed.northd):
        return result
    down: set[str] = set()
    problem = "the task has no southbound connection."
    try:
        down = members & _down_ports(options.connection)
        connection = options.connection.with_local_southbound()
        if down and connection.sb:
            return _reported(result, _drop(replace(options, connection=connection), down, result["changed"]))
    except OvnError as exc:
        problem = exc.reason
    if result["changed"] and down:
        warning = (
            f"Load balancers may send connections to {first_few(sorted(down))}, which no chassis has bound, because their health status cannot "
            f"be set: {problem} Run the task on a central host with the default connections, or run the site playbook."
        )
        return {**result, "warnings": [*result.get("warnings", ()), warning]}
    return result


def _down_ports(connection: Connection) -> set[str]:
    with connection.northbound() as session:
        where = [["type", "==", ""], ["up", "!=", True], ["enabled", "!=", False]]
        return {row["name"] for row in session.read([op.select(nb.LOGICAL_SWITCH_PORT.name, where, ["name"])])[0]}


def _drop(options: TaskOptions, ports: set[str], is_changed: bool) -> set[Backend]:
    def select(pools: Pools) -> set[Backend]:
        return {each for each in pools.unprobed() if each.port in ports}

    deadline = time.monotonic() + (min(NORTHD_TIME, options.waiting.timeout) if is_changed and not options.check_mode else 0)
    with options.connection.northbound() as northbound, options.connection.optional_southbound() as southbound:
        while ports & (pools := read_pools(northbound, southbound)).unmonitored and time.monotonic() < deadline:
            time.sleep(POLL)
        found = select(pools)
        if found and options.check_mode:
            require_write_access(southbound, found)
        elif found:
            return drop_with_retries(northbound, southbound, (), select)
        return found


def _reported(result: dict[str, Any], backends: set[Backend]) -> dict[str, Any]:
    if not backends:
        return result
    names = sorted(each.name for each in backends)
    action = {"prepared": f"Take the stopped backends {first_few(names)} out of service.\n"}
    return {**result, "changed": True, "dropped_backends": names, **({"diff": [*result["diff"], action]} if "diff" in result else {})}
