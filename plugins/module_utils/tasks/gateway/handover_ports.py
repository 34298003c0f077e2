# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _handover_ports module: keep the conntrack zones of moving routers on their current and next gateways.

ovn-controller creates a router's zones when the chassis first needs the router, and flushes them when it no longer does.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ...arguments import CONNECTION, SOUTHBOUND
from ...connect import Connection
from ...errors import OvnError, first_few
from ...model.marks import NAT_STATE_OWNER, TEMPORARY_OWNERS
from ...network.base.names import Names
from ...network.gateway.membership import GatewayGroup
from ...ovsdb import operations as op
from .gateways import REDIRECT, read_gateways
from .liveness import Liveness
from .temporary_rows import Pair, create_pairs, remove_pairs

NAMES = {"type": "list", "elements": "str", "default": []}
NAME = {"type": "str", "required": True}
MOVE = {"network": NAME, "source": NAME, "passing": {**NAMES, "no_log": False}, "ranked": NAMES}
ARGUMENTS = {
    **CONNECTION,
    "sb_connection": SOUTHBOUND["sb_connection"],
    "moves": {"type": "list", "elements": "dict", "default": [], "options": MOVE},
    "unreachable": NAMES,
}
# The time that the first chassis has to respond, and that all have to load the flows of the routers.
SECONDS = 30
# The values of datapath-type. The userspace datapath cannot import entries.
KERNEL = ("", "system")
CONSEQUENCE = "Established connections that use NAT can break."
Move = Mapping[str, Any]


def run_handover_ports(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the module and return its result. A database error causes only a warning."""
    connection = Connection.of(params)
    try:
        if not check_mode and params["moves"]:
            return {"changed": False, **_create_ports(connection, params["moves"], set(params["unreachable"]))}
        if not check_mode:
            remove_pairs(connection, TEMPORARY_OWNERS)
    except OvnError as exc:
        problem = "Cannot copy the NAT state to the next gateways" if params["moves"] else "Cannot delete the temporary HA chassis groups"
        outcome = CONSEQUENCE if params["moves"] else "The next run deletes them."
        return {"changed": False, "copies": [], "warnings": [f"{problem}: {exc.reason} {outcome}"]}
    return {"changed": False, "copies": []}


def _create_ports(connection: Connection, moves: list[Move], unreachable: set[str]) -> dict[str, Any]:
    """Create the ports, and return the `copies`, in which the exports of a phase precede its imports, and the `warnings`."""
    routers = _movable_routers(connection, moves)
    moves = [move for move in moves if move["network"] in routers]
    lost = unreachable.intersection(move["source"] for move in moves)
    moves = [move for move in moves if move["source"] not in lost]
    expected = {name for move in moves for name in (move["source"], *move["passing"], *move["ranked"][:1])} - unreachable
    responding = Liveness(connection, SECONDS).compare(expected).responding if moves else frozenset()
    pairs: list[Pair] = []
    copies: dict[tuple[str, str, str], list[dict[str, str]]] = {}
    lost |= {move["source"] for move in moves} - responding
    for move in (each for each in moves if each["source"] in responding):
        group, router, usable = routers[move["network"]]
        final = [name for name in move["ranked"] if name in responding][:1]
        # The preferred successor takes over without the state if it is only slow, or if Ansible cannot reach it.
        successors = [*move["ranked"][:1], *final] or move["passing"]
        lost |= {name for name in successors if name in unreachable or name not in responding}
        receivers = [name for name in (*move["passing"], *final) if name in usable & responding - unreachable]
        # A port on a member that leaves would pass for a witness in the check of the remaining gateways.
        if with_port := [name for name in receivers if name in final or name not in group.members]:
            pairs += [Pair(name, move["source"], Names(group.name).internal_switch) for name in with_port]
            for phase, names in (("before", receivers), ("after", with_port)):
                for copy in ((phase, "export", move["source"]), *((phase, "import", name) for name in names)):
                    copies.setdefault(copy, []).append(router)
    if pairs:
        create_pairs(connection, NAT_STATE_OWNER, pairs)
        Liveness(connection, SECONDS).await_all({name for pair in pairs for name in pair[:2]})
    warning = (
        f"Cannot copy the NAT state from or to {first_few(sorted(lost))}, because Ansible cannot reach it or its ovn-controller did not "
        "respond in time. If a network moves from or to it, established connections that use NAT can break."
    )
    return {
        "copies": [{**dict(zip(("phase", "operation", "chassis"), key)), "routers": copies[key]} for key in sorted(copies)],
        "warnings": [warning] if lost else [],
    }


def _movable_routers(connection: Connection, moves: Collection[Move]) -> dict[str, tuple[GatewayGroup, dict[str, str], set[str]]]:
    """Return the group and the router of each network whose state can be copied, and the chassis that can receive it."""
    with connection.northbound() as session:
        groups = {each.network: each for each in read_gateways(session, frozenset()).places if not each.on_managed_bridge}
    with connection.southbound() as session:
        chassis, bindings = session.read(
            [
                op.select("Chassis", [], ["_uuid", "name", "other_config"]),
                op.select("Port_Binding", [["type", "==", "chassisredirect"]], ["logical_port", "chassis", "datapath"]),
            ]
        )
    kernel = {row["_uuid"]: row["name"] for row in chassis if row["other_config"].get("datapath-type", "") in KERNEL}
    active = {(row["logical_port"], kernel.get(row["chassis"])): row["datapath"] for row in bindings}
    routers = {}
    for move in (each for each in moves if each["network"] in groups):
        group = groups[move["network"]]
        names = Names(group.name)
        if datapath := active.get((REDIRECT + names.external_router_port, move["source"])):
            routers[move["network"]] = group, {"name": names.router, "datapath": datapath}, set(kernel.values()) - {move["source"]}
    return routers
