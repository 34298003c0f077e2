# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find where rules and load balancers that are not generated from the network configuration depend on connection tracking."""

from __future__ import annotations

from ...model import northbound as nb
from ...model.marks import ENTRY_MARKS
from .questions import Questions

EMPTY = ["set", []]


class CustomRules:
    """C(tracked) has the UUIDs of the switches that block or balance traffic, and of the ports in the port groups that block it."""

    def __init__(self, questions: Questions) -> None:
        self.tracked: set[str] = set()
        self._questions, self._is_asked = questions, False

    def ask(self) -> None:
        """Queue the queries, unless that was already done."""
        if self._is_asked:
            return
        self._is_asked = True
        for action in ("drop", "reject"):
            self._questions.ask(nb.ACL, [["action", "==", action]], ["_uuid", "external_ids"], self._take_rules)
        # OVN skips the load balancers of a switch for untracked packets. The collection attaches none to a provider network.
        for column in ("load_balancer", "load_balancer_group"):
            self._questions.ask(nb.LOGICAL_SWITCH, [[column, "!=", EMPTY]], ["_uuid"], self._take_switches)
        self._questions.ask(nb.NB_GLOBAL, [], ["options"], self._take_settings)

    def _take_switches(self, rows: list[dict]) -> None:
        self.tracked.update(row["_uuid"] for row in rows)

    def _take_settings(self, rows: list[dict]) -> None:
        if any(row["options"].get("default_acl_drop", "").lower() == "true" for row in rows):
            self._questions.ask(nb.LOGICAL_SWITCH, [], ["_uuid"], self._take_switches)

    def _take_rules(self, rows: list[dict]) -> None:
        custom = frozenset(row["_uuid"] for row in rows if ENTRY_MARKS.isdisjoint(row["external_ids"]))

        def take_switches(switches: list[dict]) -> None:
            self._take_switches([row for row in switches if not custom.isdisjoint(row["acls"])])

        def take_groups(groups: list[dict]) -> None:
            self.tracked.update(port for row in groups if not custom.isdisjoint(row["acls"]) for port in row["ports"])

        if custom:
            self._questions.ask(nb.LOGICAL_SWITCH, [], ["_uuid", "acls"], take_switches)
            self._questions.ask(nb.PORT_GROUP, [], ["_uuid", "acls", "ports"], take_groups)
