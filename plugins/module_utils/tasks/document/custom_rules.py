# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find where ACL rows that are not generated from the network configuration block traffic. Replies there need connection tracking."""

from __future__ import annotations

from ...model import northbound as nb
from ...model.marks import ENTRY_MARKS
from .questions import Questions


class CustomRules:
    """C(filtered) has the UUIDs of the switches with such a rule, and of the ports in the port groups with one."""

    def __init__(self, questions: Questions) -> None:
        self.filtered: set[str] = set()
        self._questions, self._is_asked = questions, False

    def ask(self) -> None:
        """Queue the queries, unless that was already done."""
        for action in () if self._is_asked else ("drop", "reject"):
            self._questions.ask(nb.ACL, [["action", "==", action]], ["_uuid", "external_ids"], self._take_rules)
        self._is_asked = True

    def _take_rules(self, rows: list[dict]) -> None:
        custom = frozenset(row["_uuid"] for row in rows if ENTRY_MARKS.isdisjoint(row["external_ids"]))

        def take_switches(switches: list[dict]) -> None:
            self.filtered.update(row["_uuid"] for row in switches if not custom.isdisjoint(row["acls"]))

        def take_groups(groups: list[dict]) -> None:
            self.filtered.update(port for row in groups if not custom.isdisjoint(row["acls"]) for port in row["ports"])

        if custom:
            self._questions.ask(nb.LOGICAL_SWITCH, [], ["_uuid", "acls"], take_switches)
            self._questions.ask(nb.PORT_GROUP, [], ["_uuid", "acls", "ports"], take_groups)
