# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _handover_ports module: keep the conntrack zones of moving routers on their current and next gateways.

ovn-controller creates a router's zones when the chassis first needs the router, and flushes them when it no longer does.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from ...arguments import CONNECTION, SOUTHBOUND
from ...connect import Connection
from ...errors import OvnError, first_few
from ...model.marks import NAT_STATE_OWNER, TEMPORARY_OWNERS
from ...network.base.names import Names, shared_switch_name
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


class Router(NamedTuple):
    """A router whose NAT state can be copied."""

    group: GatewayGroup
    # The UUID of its southbound datapath.
    datapath: str
    # The chassis that can import its state.
    importers: set[str]
    external_switch: str | None


@dataclass
class Preparation:
    """Collects the ports and the copies that a set of moves needs."""

    unreachable: set[str]
    responding: frozenset[str]
    pairs: list[Pair] = field(default_factory=list)
    # The routers of each phase, operation and chassis.
    copies: dict[tuple[str, str, str], list[dict[str, str]]] = field(default_factory=dict)
    # The chassis that cannot take part in a copy.
    lost: set[str] = field(default_factory=set)

    def add(self, move: Move, router: Router) -> None:
        source, available = move["source"], self.responding - self.unreachable
        if source not in available:
            self.lost.add(source)
            return
        final = [name for name in move["ranked"] if name in self.responding][:1]
        # The preferred successor takes over without the state if it is only slow, or if Ansible cannot reach it.
        successors = [*move["ranked"][:1], *final] or move["passing"]
        self.lost |= set(successors) - available
        receivers = [name for name in (*move["passing"], *final) if name in router.importers & available]
        # A port on a member that leaves would pass for a witness in the check of the remaining gateways.
        # A return has no ranking, and nobody leaves. Its chassis is already a member if it only regains its rank.
        leaving = router.group.members.keys() - final if move["ranked"] else set()
        with_port = [name for name in receivers if name not in leaving]
        if not with_port:
            return
        for name in with_port:
            self.pairs.append(Pair(name, source, Names(router.group.name).internal_switch))
            # Only the members of the group follow the router to its external switch, and create the patch ports to the uplink.
            if router.external_switch and name not in router.group.members:
                self.pairs.append(Pair(name, source, router.external_switch))
        self._add_copy("before", router, source, receivers)
        self._add_copy("after", router, source, with_port)

    def _add_copy(self, phase: str, router: Router, source: str, receivers: list[str]) -> None:
        option = {"name": Names(router.group.name).router, "datapath": router.datapath}
        self.copies.setdefault((phase, "export", source), []).append(option)
        for name in receivers:
            self.copies.setdefault((phase, "import", name), []).append(option)

    def result(self) -> dict[str, Any]:
        """Return the `copies`, in which the exports of a phase precede its imports, and the `warnings`."""
        copies = [
            {"phase": phase, "operation": operation, "chassis": chassis, "routers": routers}
            for (phase, operation, chassis), routers in sorted(self.copies.items())
        ]
        warning = (
            f"Cannot copy the NAT state from or to {first_few(sorted(self.lost))}, because Ansible cannot reach it or its ovn-controller "
            "did not respond in time. If a network moves from or to it, established connections that use NAT can break."
        )
        return {"copies": copies, "warnings": [warning] if self.lost else []}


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
    """Create the ports, wait until their chassis have loaded the flows, and return the `copies` and the `warnings`."""
    routers = _movable_routers(connection, moves)
    moves = [move for move in moves if move["network"] in routers]
    preparation = Preparation(unreachable, _responding_chassis(connection, moves, unreachable))
    for move in moves:
        preparation.add(move, routers[move["network"]])
    # The networks of an uplink can share their external switch.
    if pairs := list(dict.fromkeys(preparation.pairs)):
        create_pairs(connection, NAT_STATE_OWNER, pairs)
        Liveness(connection, SECONDS).await_all({name for pair in pairs for name in (pair.preferred, pair.other)})
    return preparation.result()


def _responding_chassis(connection: Connection, moves: list[Move], unreachable: set[str]) -> frozenset[str]:
    """Return the chassis that confirm a test change. Only the sources and their likely successors are waited for."""
    expected: set[str] = set()
    for move in moves:
        if move["source"] not in unreachable:
            expected.update([move["source"]], move["passing"], move["ranked"][:1])
    if not expected:
        return frozenset()
    return Liveness(connection, SECONDS).compare(expected - unreachable).responding


def _movable_routers(connection: Connection, moves: Collection[Move]) -> dict[str, Router]:
    """Return the router of each network whose state can be copied."""
    with connection.northbound() as session:
        groups = {each.network: each for each in read_gateways(session, frozenset()).places if not each.on_managed_bridge}
        switches = {row["name"] for row in session.read([op.select("Logical_Switch", [], ["name"])])[0]}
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
            importers = set(kernel.values()) - {move["source"]}
            routers[move["network"]] = Router(group, datapath, importers, _external_switch(group, switches))
    return routers


def _external_switch(group: GatewayGroup, existing: set[str]) -> str | None:
    """Return the network's own external switch, or else the shared switch of its uplink."""
    for name in (Names(group.name).external_switch, shared_switch_name(group.uplink or "")):
        if name in existing:
            return name
    return None
