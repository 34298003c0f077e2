# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Take the health-checked backends that no chassis probes out of service.

Each chassis checks its own backends, so the Service_Monitor rows of a dead one stay online, and those of an unbound port never get a
status. A wrong status corrects itself: a connected ovn-controller replaces it with the result of its own check (sync_svc_monitors() in
OVN's controller/pinctrl.c).
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from ..errors import Conflict, OutcomeUnknown
from ..model.marks import LOAD_BALANCER_MARK
from ..ovsdb import operations as op
from ..ovsdb.session import Session

ONLINE, OFFLINE = "online", "offline"
EMPTY = ["set", []]
RETRIES = 4

# The logical port, address, port number and protocol of a Service_Monitor row.
Key = tuple[str, str, str, str]


@dataclass(frozen=True)
class Backend:
    """A Service_Monitor row. All pools with the same target share it. ovn-northd also uses a backend that has no status yet."""

    uuid: str
    name: str
    status: str | None
    # The chassis of its port, if that is one of the dead chassis.
    dead_chassis: str | None
    port: str
    is_unbound: bool


@dataclass(frozen=True)
class Pools:
    """The backends of each health-checked VIP of this collection's load balancers, and those that other load balancers use."""

    managed: Sequence[frozenset[Backend]] = ()
    foreign: frozenset[Backend] = frozenset()
    # The logical ports of managed backends that have no Service_Monitor row.
    unmonitored: frozenset[str] = frozenset()

    @property
    def affected(self) -> set[Backend]:
        """The backends on dead chassis that this collection may change."""
        return {each for pool in self.managed for each in pool if each.dead_chassis} - self.foreign

    def droppable(self, alive: Collection[str] = ()) -> set[Backend]:
        """Return the backends to set offline. A pool without an online backend elsewhere keeps all.

        `alive` has the UUIDs of backends that have been offline before, so that only their own chassis can have set them online.
        """
        candidates = {each for each in self.affected if each.status != OFFLINE and each.uuid not in alive}
        online = {each for pool in self.managed for each in pool if each.status == ONLINE and not each.is_unbound}
        working = {each for each in online if not each.dead_chassis or each.uuid in alive}
        return candidates.difference(*(pool for pool in self.managed if pool.isdisjoint(working)))

    def unprobed(self) -> set[Backend]:
        """Return the backends of unbound ports to set offline. Each of their pools must have another backend in service.

        Otherwise, a new pool would be down until the first probes succeed. An online backend gives way only to another online one.
        """
        found = {each for pool in self.managed for each in pool if each.is_unbound and each.status != OFFLINE} - self.foreign
        for pool in self.managed:
            probed = {each.status for each in pool if not (each.is_unbound or each.dead_chassis)}
            found -= {each for each in pool if probed.isdisjoint((ONLINE, each.status))}
        return found


def read_pools(northbound: Session, southbound: Session, dead: Collection[str] = ()) -> Pools:
    """Return the pools, given the names of the dead chassis."""
    balancers, checks = northbound.read(
        [
            op.select(
                "Load_Balancer", [["health_check", "!=", EMPTY]], ["vips", "protocol", "ip_port_mappings", "health_check", "external_ids"]
            ),
            op.select("Load_Balancer_Health_Check", [], ["_uuid", "vip"]),
        ]
    )
    if not any(LOAD_BALANCER_MARK in row["external_ids"] for row in balancers):
        return Pools()
    backends, vips = read_backends(southbound, dead), {row["_uuid"]: row["vip"] for row in checks}
    managed: list[frozenset[Backend]] = []
    foreign: list[frozenset[Backend]] = []
    unmonitored: set[str] = set()
    for row, keys in ((each, set(_keys(each, vips[check]))) for each in balancers for check in each["health_check"]):
        pools = managed if LOAD_BALANCER_MARK in row["external_ids"] else foreign
        pools.append(frozenset(backends[key] for key in keys if key in backends))
        unmonitored.update(key[0] for key in keys if pools is managed and key not in backends)
    return Pools(managed, frozenset().union(*foreign), frozenset(unmonitored))


def set_offline(southbound: Session, pools: Pools, backends: Collection[Backend]) -> None:
    """Set the backends offline in one transaction. Raise Conflict if a status in one of their pools has changed since it was read."""
    if not backends:
        return
    related = {each for pool in pools.managed if not pool.isdisjoint(backends) for each in pool}
    southbound.commit(
        [
            *(op.expect("Service_Monitor", [op.by_uuid(each.uuid)], ["status"], [{"status": each.status or EMPTY}]) for each in related),
            *(op.update("Service_Monitor", [op.by_uuid(each.uuid)], {"status": OFFLINE}) for each in backends),
        ]
    )


def require_write_access(southbound: Session, backends: Collection[Backend]) -> None:
    """Raise Refused if RBAC would forbid setting the backends offline. The transaction changes nothing."""
    statuses = {each.uuid: each.status or EMPTY for each in backends}
    southbound.commit_repeatable(
        [op.update("Service_Monitor", [op.by_uuid(uuid), ["status", "==", value]], {"status": value}) for uuid, value in statuses.items()]
    )


def drop_with_retries(
    northbound: Session, southbound: Session, dead: Collection[str], select: Callable[[Pools], set[Backend]]
) -> set[Backend]:
    """Set the selected backends offline, and return them. Start again if a status changes in the meantime."""

    def attempt() -> set[Backend]:
        pools = read_pools(northbound, southbound, dead)
        backends = select(pools)
        set_offline(southbound, pools, backends)
        return backends

    for _retry in range(RETRIES):
        with suppress(Conflict, OutcomeUnknown):
            return attempt()
    return attempt()


def _keys(balancer: Mapping[str, Any], vip: str) -> Iterator[Key]:
    for target in balancer["vips"].get(vip, "").split(","):
        address, _colon, port = target.strip().rpartition(":")
        yield balancer["ip_port_mappings"].get(address, "").partition(":")[0], address.strip("[]"), port, balancer["protocol"] or "tcp"


def read_backends(session: Session, dead: Collection[str] = ()) -> dict[Key, Backend]:
    """Return all backends. Service_Monitor has no chassis before OVN 24.03, so the binding of its port decides."""
    # Ports of other types, such as localport, answer without a binding.
    no_chassis = [[column, "==", EMPTY] for column in ("chassis", "additional_chassis") if column in session.schema["Port_Binding"].columns]
    monitors, chassis, ports = session.read(
        [
            op.select("Service_Monitor", [], ["_uuid", "logical_port", "ip", "port", "protocol", "status"]),
            op.select("Chassis", [], ["_uuid", "name"]),
            op.select("Port_Binding", [["type", "==", ""], *no_chassis], ["logical_port", "parent_port"]),
        ]
    )
    parents = {row["logical_port"]: row["parent_port"] for row in ports}
    unbound = {port for port, parent in parents.items() if not parent or parent in parents}
    names = {row["_uuid"]: row["name"] for row in chassis if row["name"] in dead}
    bindings = session.read([op.select("Port_Binding", [["chassis", "==", ["uuid", uuid]]], ["logical_port"]) for uuid in names])
    chassis_of = {row["logical_port"]: name for name, rows in zip(names.values(), bindings) for row in rows}
    backends = {}
    for row in monitors:
        port, address, number, protocol = key = row["logical_port"], row["ip"], str(row["port"]), row["protocol"] or "tcp"
        name = f"{address} port {number}/{protocol}"
        backends[key] = Backend(row["_uuid"], name, row["status"] or None, chassis_of.get(port), port, port in unbound)
    return backends
