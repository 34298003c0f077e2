# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _drop_backends module: take the health-checked backends of dead chassis and unbound ports out of service."""

from __future__ import annotations

from typing import Any

from ...arguments import CONNECTION, SOUTHBOUND
from ...connect import Connection
from ...health.dead_backends import Backend, Pools, drop_with_retries, read_pools
from .liveness import Liveness

ARGUMENTS = {
    **CONNECTION,
    "sb_connection": SOUTHBOUND["sb_connection"],
    "chassis": {"type": "list", "elements": "str", "required": True},
}
# The seconds that a chassis has to respond. One that is only slow restores its backends itself.
RESPONSE_TIME = 10


def run_drop_backends(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the module and return its result."""
    connection = Connection.of(params)
    with connection.northbound() as northbound, connection.southbound() as southbound:
        pools = read_pools(northbound, southbound, params["chassis"])
        dropped = _unreachable(pools)
        if dropped and not check_mode:
            suspects = {str(each.dead_chassis) for each in pools.droppable()}
            alive = Liveness(connection, RESPONSE_TIME).confirmed(suspects) if suspects else frozenset()
            dropped = drop_with_retries(northbound, southbound, suspects - alive, _unreachable)
    changes = sorted(f"take the backend {each.name} on {each.dead_chassis or 'an unbound port'} out of service" for each in dropped)
    return {"changed": bool(changes), "changes": changes, "diff": [{"prepared": f"{change}\n"} for change in changes]}


def _unreachable(pools: Pools) -> set[Backend]:
    return pools.droppable() | pools.unprobed()
