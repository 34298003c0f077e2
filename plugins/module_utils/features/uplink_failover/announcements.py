# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Make the active gateways announce their routers again after gateways have lost each other.

A gateway that was wrongly active has taught the physical switches its own port. Some releases of ovn-controller announce a router only when
it first arrives, so a quiet network would stay unreachable. A new entry in Port_Binding:nat_addresses starts a new series of announcements,
but only on an active gateway that reaches the database.

The column belongs to ovn-northd, which does not repair it, so only this service's own entry is ever added or deleted. Any number of
instances can do that at the same time.
"""

from __future__ import annotations

import re
import time
from collections.abc import Callable, Container

from ...model.versions import is_on_branches, parse_version
from ...ovsdb import operations as op
from ...ovsdb.session import Session

# Some releases of ovn-controller up to 25.03 lack ovn-org/ovn commits 289ec19b0 and 195331f5a. They are never older than ovn-northd, which
# before 23.09 deletes the entry at once.
AFFECTED_BRANCHES = "23.09", "25.03"
# With this address, ovn-controller sends RARP, which changes no neighbor cache. An entry without any address would have no effect on a
# router for which ovn-northd has written one, as it does for IPv6.
NO_ADDRESS = "0.0.0.0"
ENTRY = re.compile(r'(?P<mac>\S+) (?P<addresses>.*?) ?is_chassis_resident\("cr-(?P<port>.+)"\)')
# The seconds to wait before each step, and whether the entries then exist. An entry is announced after one, two and four seconds. It is
# added repeatedly, because a recomputation of ovn-northd or another instance may delete it.
SERIES = (1, True), (1, True), (2.5, False)
# The second series follows after twelve seconds, when a gateway that has reconnected has released the routers.
STEPS = (0, False), (1.5, True), *SERIES, (6, True), *SERIES


class Announcer:
    """Performs the steps for the router ports that `find_ports` returns. A new instance begins at once, because it may have missed an event."""

    def __init__(self, southbound: Session, find_ports: Callable[[], Container[str]]) -> None:
        self._southbound, self._find_ports = southbound, find_ports
        self.restart()

    def restart(self) -> None:
        """Begin with the first step again."""
        self._steps, self._previous = list(STEPS), time.monotonic()
        self._ports: Container[str] | None = None

    def run(self) -> None:
        """Perform the next step if it is due."""
        if not self._steps or time.monotonic() < self._previous + self._steps[0][0]:
            return
        _delay, announces = self._steps.pop(0)
        if announces and self._ports is None:
            if not _is_affected(self._southbound):
                self._steps.clear()
                return
            self._ports = self._find_ports()
        set_entries(self._southbound, self._ports if announces and self._ports else ())
        self._previous = time.monotonic()


def _is_affected(southbound: Session) -> bool:
    (rows,) = southbound.read([op.select("SB_Global", [], ["options"])])
    branch = re.match(r"\d+\.\d+", rows[0]["options"].get("northd_internal_version", "") if rows else "")
    return branch is not None and is_on_branches(parse_version(branch[0]), *AFFECTED_BRANCHES)


def set_entries(southbound: Session, router_ports: Container[str]) -> None:
    """Add the entries of these router ports, and delete those of all others."""
    (rows,) = southbound.read([op.select("Port_Binding", [["nat_addresses", "!=", ["set", []]]], ["_uuid", "nat_addresses"])])
    operations = []
    for row in rows:
        entries = [entry for entry in map(ENTRY.fullmatch, row["nat_addresses"]) if entry]
        existing = {entry[0] for entry in entries if entry["addresses"] == NO_ADDRESS}
        desired = {
            f'{entry["mac"]} {NO_ADDRESS} is_chassis_resident("cr-{entry["port"]}")' for entry in entries if entry["port"] in router_ports
        }
        for mutator, values in (("insert", desired - existing), ("delete", existing - desired)):
            if values:
                operations.append(
                    op.mutate("Port_Binding", [op.by_uuid(row["_uuid"])], [["nat_addresses", mutator, ["set", sorted(values)]]])
                )
    if operations:
        southbound.commit_repeatable(operations)
