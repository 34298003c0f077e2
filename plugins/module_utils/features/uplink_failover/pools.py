# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The part of the central service that takes the backends of lost chassis and unbound ports out of service."""

from __future__ import annotations

import time
from collections.abc import Iterable
from typing import Any

from ...errors import Conflict
from ...health.dead_backends import OFFLINE, read_pools, set_offline
from ...ovsdb.session import Session
from .daemon import log
from .peers import lost_chassis

# Pairs of a gateway and a chassis that it has lost.
Reports = set[tuple[str, str]]
# The time that a new NIC has to be attached. Once it is offline, it gets no traffic until its first probes have succeeded.
ATTACH_SECONDS = 30


def all_reports(chassis: Iterable[Any]) -> Reports:
    """Return the reports in the Chassis rows."""
    return {(row.name, name) for row in chassis for name in lost_chassis(row.other_config)}


def credible_reports(chassis: Iterable[Any]) -> Reports:
    """Return the reports in the Chassis rows, except those of gateways that are lost themselves and cannot withdraw them."""
    reports = all_reports(chassis)
    lost = {name for _gateway, name in reports}
    return {(gateway, name) for gateway, name in reports if gateway not in lost}


class BackendDropper:
    """Sets a backend offline only once for each report, so that it never competes with an ovn-controller that is alive."""

    def __init__(self) -> None:
        self._reports: Reports = set()
        # The UUIDs of the backends that have been offline since the last report of their chassis, with that chassis.
        self._handled: dict[str, str | None] = {}
        self._outdated = False
        # By UUID: when to set the backend of an unbound port offline.
        self._due: dict[str, float] = {}

    def notice(self, reports: Reports, has_unprobed: bool = False) -> None:
        """Record the current reports. Call it after every change of a chassis or a backend: a pool's last backend may have got company.

        `has_unprobed` says whether a backend has no status.
        """
        unchanged = {name for _gateway, name in reports} - {name for _gateway, name in reports - self._reports}
        self._handled = {uuid: name for uuid, name in self._handled.items() if name in unchanged}
        self._reports, self._outdated = reports, bool(reports) or has_unprobed

    def run(self, northbound: Session, southbound: Session) -> bool:
        """Do any pending work. Return whether this or another instance has set a further backend of a lost chassis offline."""
        now = time.monotonic()
        if not self._outdated and all(due > now for due in self._due.values()):
            return False
        pools = read_pools(northbound, southbound, {name for _gateway, name in self._reports})
        dropped, unbound = pools.droppable(self._handled), pools.unprobed()
        self._due = {each.uuid: self._due.get(each.uuid, now + (0 if each.status else ATTACH_SECONDS)) for each in unbound}
        unprobed = {each for each in unbound if self._due[each.uuid] <= now}
        try:
            set_offline(southbound, pools, dropped | unprobed)
        except Conflict:
            return False
        for each in dropped:
            log(f"The backend {each.name} is offline, because its chassis {each.dead_chassis} is lost.")
        for each in unprobed:
            log(f"The backend {each.name} is offline, because no chassis has bound its port.")
        offline = dropped | {each for each in pools.affected if each.status == OFFLINE and each.uuid not in self._handled}
        self._handled.update({each.uuid: each.dead_chassis for each in offline})
        self._outdated = False
        return bool(offline)
