# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _drop_backends module: take the health-checked backends of dead chassis out of service."""

from __future__ import annotations

from collections.abc import Collection
from contextlib import suppress
from functools import partial
from typing import Any

from ...arguments import CONNECTION, SOUTHBOUND
from ...connect import Connection
from ...errors import Conflict, OutcomeUnknown
from ...health.dead_backends import Backend, read_pools, set_offline
from ...ovsdb.session import Session
from .liveness import Liveness

ARGUMENTS = {
    **CONNECTION,
    "sb_connection": SOUTHBOUND["sb_connection"],
    "chassis": {"type": "list", "elements": "str", "required": True},
}
# The seconds that a chassis has to respond. One that is only slow restores its backends itself.
RESPONSE_TIME = 10
RETRIES = 4


def run_drop_backends(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the module and return its result."""
    connection = Connection.of(params)
    with connection.northbound() as northbound, connection.southbound() as southbound:
        dropped = read_pools(northbound, southbound, params["chassis"]).droppable()
        if dropped and not check_mode:
            suspects = {str(each.dead_chassis) for each in dropped}
            dropped = _drop_with_retries(northbound, southbound, suspects - Liveness(connection, RESPONSE_TIME).confirmed(suspects))
    changes = sorted(f"take the backend {each.name} on {each.dead_chassis} out of service" for each in dropped)
    return {"changed": bool(changes), "changes": changes, "diff": [{"prepared": f"{change}\n"} for change in changes]}


def _drop_with_retries(northbound: Session, southbound: Session, dead: Collection[str]) -> set[Backend]:
    attempt = partial(_drop, northbound, southbound, dead)
    for _retry in range(RETRIES):
        with suppress(Conflict, OutcomeUnknown):
            return attempt()
    return attempt()


def _drop(northbound: Session, southbound: Session, dead: Collection[str]) -> set[Backend]:
    pools = read_pools(northbound, southbound, dead)
    backends = pools.droppable()
    set_offline(southbound, pools, backends)
    return backends
