# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide which hosts serve another OVN deployment than that of the inventory. No I/O.

A report is the result of the survey's deployment check on one host.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from ...module_utils.errors import first_few

Report = Mapping[str, Any]


@dataclass
class Deployment:
    """The deployment of an inventory, as far as the inspected hosts reveal it."""

    reports: Mapping[str, Report]
    # The hosts whose databases the collection manages, and the chassis hosts.
    central: Collection[str]
    chassis: Collection[str]
    # Returns the tunnel addresses of all chassis in the inventory, which is slow.
    tunnel_addresses: Callable[[], Collection[str]]
    # Whether the inventory sets ovn_southbound_connection, which need not lead to the central hosts.
    has_own_endpoints: bool = False

    def conflict(self, host: str) -> str:
        """Return why a host belongs to another deployment, or an empty string.

        A host that already works for this deployment may also have the other role in another one.
        """
        database, chassis = self.reports[host]["database"], self.reports[host]["chassis"]
        has_data = database and database["in_use"]
        if host in self.central and has_data:
            if database["id"] != self._central_id:
                others = (name for name, each in self._central_databases.items() if each["in_use"] and each["id"] != database["id"])
                return f"its southbound database is not a copy of the one on {first_few(others)}"
            return self._chassis_conflict(chassis) if chassis and host in self.chassis else ""
        if chassis and (host in self.chassis or host in self.central):
            reason = self._chassis_conflict(chassis)
            if reason or chassis["id"] or chassis["uses_target"]:
                return reason
        if has_data and database["id"] not in self._ids and (database["running"] or host in self.chassis):
            return f"it stores the southbound database of that deployment (chassis: {first_few(database['chassis']) or 'none'})"
        return ""

    def _all(self, key: str) -> list[Report]:
        return [report[key] for report in self.reports.values() if report[key]]

    @cached_property
    def _central_databases(self) -> dict[str, Report]:
        return {host: report["database"] for host, report in self.reports.items() if host in self.central and report["database"]}

    @cached_property
    def _central_id(self) -> str:
        """The ID of the central hosts' databases. If they differ, it is the one that most hosts use, and empty in case of a tie."""
        votes = Counter(each["id"] for each in self._central_databases.values() if each["in_use"])
        votes.update([each["id"] for each in self._all("chassis") if each["id"] in votes])
        (first, most), (_second, fewer) = [*votes.most_common(2), ("", 0), ("", 0)][:2]
        return first if most > fewer else ""

    @cached_property
    def _trusts_endpoints(self) -> bool:
        """Whether any database at the inventory's endpoints counts. Sites in separate networks can have the same addresses."""
        return self.has_own_endpoints or not self._central_id

    @cached_property
    def _databases(self) -> list[Report]:
        central = [each for each in self._central_databases.values() if not each["in_use"] or self._central_id in ("", each["id"])]
        return [*central, *self._all("backup"), *(self._all("target") if self._trusts_endpoints else ())]

    @cached_property
    def _ids(self) -> set[str]:
        connected = [each for each in self._all("chassis") if each["uses_target"] and self._trusts_endpoints]
        return {each["id"] for each in (*self._databases, *connected)}

    @cached_property
    def _registered(self) -> set[str]:
        return {chassis for each in self._databases for chassis in each["chassis"]}

    @cached_property
    def _addresses(self) -> set[str]:
        """The planned and the current tunnel addresses of the inventory's hosts."""
        return {*self.tunnel_addresses(), *(address for each in self._all("chassis") for address in each["addresses"])}

    @cached_property
    def _emptied(self) -> set[str]:
        """The addresses of the inventory's hosts that have no database, such as a former central host."""
        return {
            address
            for each in self.reports.values()
            if each["chassis"] and not each["database"]
            for address in each["chassis"]["addresses"]
        }

    def _chassis_conflict(self, chassis: Report) -> str:
        uses = f"its ovn-controller uses the southbound database at {chassis['remote']}"
        if chassis["id"]:
            return "" if chassis["id"] in self._ids else f"{uses}, which is not the database of this inventory"
        if chassis["uses_target"] or self._registered & {
            *chassis["peers"],
            *(f"{chassis['name']}@{each}" for each in chassis["addresses"]),
        }:
            return ""
        # Either another deployment has an outage, or this one is being rebuilt without a backup after the loss of its central hosts.
        if unknown := [
            peer
            for peer in chassis["peers"]
            if (address := peer.rpartition("@")[2]) not in self._addresses and address not in chassis["servers"]
        ]:
            return f"{uses}, which does not answer, and it has tunnels to chassis outside this inventory ({first_few(unknown)})"
        if (running := set(chassis["rejecting"]) - self._emptied) and (chassis["peers"] or chassis["has_nics"]):
            return (
                f"{uses}, which does not answer although {min(running)} is up, and the database of this inventory does not list the chassis"
            )
        return ""
