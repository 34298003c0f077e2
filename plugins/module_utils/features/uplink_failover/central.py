# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The service on a central host. It demotes the gateways that report a failed uplink, and makes them standbys again afterwards.

It also takes the load balancer backends of the chassis that gateways report as lost, and those of unbound ports, out of service. After
gateways have lost each other, it has the routers announced again.

All instances are active, so the loss of one needs no election. They cannot contradict each other: the replicas only wake them, and each
decision uses fresh rows from the RAFT leaders and commits only if the members are unchanged.
"""

from __future__ import annotations

import time
from collections.abc import Iterator, Mapping
from contextlib import closing, suppress
from dataclasses import dataclass
from functools import partial
from typing import Any

from ...connect import Connection
from ...errors import Conflict
from ...model.marks import KIND_MARK, NETWORK_MARK, PRIORITY_MARK
from ...network.base.memory import recalled
from ...network.base.names import Names
from ...network.gateway.demotion import desired_overrides, failed_uplinks, normal_priority
from ...network.state.overrides import Overrides
from ...ovsdb import operations as op
from ...ovsdb.session import Session
from .announcements import Announcer, set_entries
from .daemon import Watch, log, report_working, run_forever
from .northd_lock import NorthdLock, restore_probe
from .pools import BackendDropper, all_reports, credible_reports

MEMBER = ["chassis_name", "priority", "external_ids"]
CHASSIS = ["name", "other_config"]
# The switches store the uplink of each network.
NORTHBOUND = {"HA_Chassis": MEMBER, "Logical_Switch": ["external_ids"]}
# Each running instance holds or awaits this OVSDB lock, so an instance that has stopped can tell whether it was the last one.
LOCK = "overlay_ovn_uplink_failover"
# Seconds to wait for the reports of other gateways. If a shared switch restarts, they all fail and recover together, and nothing should move.
FAILURE_DELAY, RECOVERY_DELAY = 0.2, 2.0
# The longest time, in seconds, for which a northbound change goes unnoticed.
POLL = 0.2

# Pairs of a chassis and its failed uplink.
Failures = set[tuple[str, str]]


@dataclass(frozen=True)
class Group:
    """The HA chassis group of a network, with its HA_Chassis rows by chassis. `uplink` is None if the network must not move."""

    name: str
    uplink: str | None
    members: Mapping[str, Mapping[str, Any]]

    @property
    def router_port(self) -> str:
        return Names(self.name).external_router_port

    def desired(self, failures: Failures, active: str | None) -> Overrides:
        """Return the overrides for these reports and this active gateway."""
        if self.uplink is None:
            return Overrides()
        normal = {name: normal_priority(row) for name, row in self.members.items()}
        current = {name: row["priority"] for name, row in self.members.items()}
        return desired_overrides(normal, current, {chassis for chassis, uplink in failures if uplink == self.uplink}, active)


def serve(settings: dict[str, Any]) -> None:
    """Run the service."""
    run_forever(partial(_watch, Connection.of(settings), BackendDropper(), NorthdLock(settings)))


def withdraw(settings: dict[str, Any]) -> None:
    """Restore all priorities, unless another instance is running to keep them current, and undo the changes of the southbound database."""
    connection = Connection.of(settings)
    try:
        _restore_priorities(connection)
    finally:
        with connection.optional_southbound() as session:
            restore_probe(session)
            set_entries(session, ())


def _restore_priorities(connection: Connection) -> None:
    with connection.northbound() as session, closing(Watch(session, {"NB_Global": ["name"]})) as watch:
        watch.idl.set_lock(LOCK)
        while not watch.idl.is_lock_contended:
            if watch.idl.has_lock and _apply(session, [(group, Overrides()) for group in _read_groups(session)]):
                return
            watch.changed(POLL)


def update_priorities(northbound: Session, southbound: Session) -> bool:
    """Apply the reports of the chassis. Return False if another client changed a member in the meantime."""
    # In this order, the reports are never older than the priorities that another instance has written.
    groups = _read_groups(northbound)
    chassis, bindings = southbound.read(
        [
            op.select("Chassis", [], ["_uuid", *CHASSIS]),
            op.select("Port_Binding", [["type", "==", "chassisredirect"]], ["logical_port", "chassis"]),
        ]
    )
    failures = {(row["name"], uplink) for row in chassis for uplink in failed_uplinks(row["other_config"])}
    names = {row["_uuid"]: row["name"] for row in chassis}
    active = {row["logical_port"].removeprefix("cr-"): names.get(row["chassis"]) for row in bindings}
    return _apply(northbound, [(group, group.desired(failures, active.get(group.router_port))) for group in groups])


def _watch(connection: Connection, dropper: BackendDropper, northd_lock: NorthdLock) -> None:
    with (
        connection.northbound() as nb,
        closing(Watch(nb, NORTHBOUND)) as north,
        connection.southbound() as sb,
        closing(Watch(sb, {"Chassis": CHASSIS, "Service_Monitor": ["status"]})) as south,
    ):
        north.idl.set_lock(LOCK)
        northd_lock.resume(sb)
        failures, lost = _failures(south), all_reports(south.rows("Chassis"))
        announcer = Announcer(sb, partial(_movable_ports, nb))
        _notify(dropper, south)
        due: float | None = 0
        while True:
            if due is not None and time.monotonic() >= due and update_priorities(nb, sb):
                due = None
            if dropper.run(nb, sb):
                northd_lock.suspect()
            northd_lock.run(sb)
            announcer.run()
            report_working()
            if south.changed(POLL):
                _notify(dropper, south)
                # Gateways that have lost only each other make reports that are not credible.
                if (reports := all_reports(south.rows("Chassis"))) != lost:
                    announcer.restart()
                    lost = reports
                if (current := _failures(south)) != failures:
                    due = time.monotonic() + (FAILURE_DELAY if current - failures else RECOVERY_DELAY)
                    failures = current
                elif due is None and _has_overrides(north):
                    # A held gateway that has taken over from a crashed one must keep the network when that one returns.
                    due = time.monotonic() + RECOVERY_DELAY
            if north.changed(0) and due is None and (failures or _has_overrides(north)):
                due = 0


def _has_overrides(north: Watch) -> bool:
    return any(PRIORITY_MARK in row.external_ids for row in north.rows("HA_Chassis"))


def _notify(dropper: BackendDropper, south: Watch) -> None:
    dropper.notice(credible_reports(south.rows("Chassis")), any(not row.status for row in south.rows("Service_Monitor")))


def _failures(south: Watch) -> Failures:
    return {(row.name, uplink) for row in south.rows("Chassis") for uplink in failed_uplinks(row.other_config)}


def _movable_ports(northbound: Session) -> set[str]:
    """Return the external ports of the routers that have several gateways on a physical network."""
    return {group.router_port for group in _read_groups(northbound) if group.uplink and len(group.members) > 1}


def _read_groups(session: Session) -> list[Group]:
    """Return the groups of this collection's networks."""
    groups, members, switches, uplinks = session.read(
        [
            op.select("HA_Chassis_Group", [], ["name", "ha_chassis", "external_ids"]),
            op.select("HA_Chassis", [], ["_uuid", *MEMBER]),
            *(
                op.select(table, [["external_ids", "includes", ["map", [[KIND_MARK, kind]]]]], ["external_ids"])
                for table, kind in (("Logical_Switch", "networks"), ("Copp", "uplinks"))
            ),
        ]
    )
    # Each host has its own managed bridge, whose ports do not lead to the external network.
    managed = {options.get("name") for options in map(_stored_options, uplinks) if options.get("managed")}
    uplink_of = {
        row["external_ids"].get(NETWORK_MARK): uplink for row in switches if (uplink := _stored_options(row).get("network")) not in managed
    }
    rows = {row["_uuid"]: row for row in members}
    return [
        Group(group["name"], uplink_of.get(base), {rows[uuid]["chassis_name"]: rows[uuid] for uuid in group["ha_chassis"]})
        for group in groups
        if (base := group["external_ids"].get(NETWORK_MARK))
    ]


def _stored_options(row: Mapping[str, Any]) -> dict[str, Any]:
    return recalled(row["external_ids"], {"name": {"type": "str"}, "network": {"type": "str"}}) or {}


def _apply(session: Session, desired: list[tuple[Group, Overrides]]) -> bool:
    """Write all changes in one transaction, and return whether the groups are now current."""
    changes = [change for group, overrides in desired for change in _changes(group, overrides)]
    with suppress(Conflict):
        if changes:
            session.commit([operation for _message, operations in changes for operation in operations])
            log("\n".join(message for message, _operations in changes))
        return True
    return False


def _changes(group: Group, overrides: Overrides) -> Iterator[tuple[str, list[dict[str, Any]]]]:
    """Yield a log message and the operations for each member whose row is outdated."""
    for name, row in group.members.items():
        normal = normal_priority(row)
        priority, marks = overrides.priorities.get(name, normal), overrides.marks(name, normal)
        if priority != row["priority"] or any(row["external_ids"].get(key) != value for key, value in marks.items()):
            where = [op.by_uuid(row["_uuid"])]
            before = {"priority": row["priority"], "external_ids": ["map", list(row["external_ids"].items())]}
            yield (
                f"{group.name}: {name} has the {'temporary' if name in overrides.priorities else 'normal'} priority {priority}.",
                [
                    op.expect("HA_Chassis", where, list(before), [before]),
                    op.update("HA_Chassis", where, {"priority": priority}),
                    *(op.set_external_id("HA_Chassis", where, key, value) for key, value in marks.items()),
                ],
            )
