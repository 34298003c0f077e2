# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What OVN, and who else writes to the database, made of networks: their routers' addresses, and the members of their groups."""

from __future__ import annotations

from ...model import northbound as nb
from ...model.marks import WITNESSES_MARK
from ...network.base.names import Names, base_name
from ...network.document.takeover import is_interface, is_mac
from ...network.gateway.demotion import normal_priority
from ...network.state.document import Group
from ...network.state.overrides import Overrides
from ...ovsdb import operations as op
from .questions import Questions

ROUTER_PORT = ("name", "networks", "mac")
CHASSIS = ("_uuid", "chassis_name", "priority", "external_ids")
GROUP = ("_uuid", "name", "ha_chassis", "external_ids")
# Of more networks than these it costs less to ask for all.
MANY = 50


class Surroundings:
    """Those of some networks, or of all."""

    def __init__(self, questions: Questions):
        self.questions = questions
        self.has_addresses = False
        self._has_groups = False
        self._bases: set[str] = set()
        self._ports: dict[str, list[str]] = {}
        self._macs: dict[str, str] = {}
        self._groups: dict[str, dict] = {}
        self._chassis: dict[str, dict] = {}
        self._translated: frozenset[str] = frozenset()

    def ask(self, options: dict) -> None:
        """Those of a network, by the names of its rows."""
        try:
            names = Names(base_name(options["name"], options.get("base_name")))
        except ValueError:
            return
        if self.has_addresses and self._has_groups or names.base in self._bases:
            return
        self._bases.add(names.base)
        if len(self._bases) > MANY:
            self.ask_all()
            return
        for name in (names.external_router_port, names.internal_router_port):
            self.questions.ask_named(nb.LOGICAL_ROUTER_PORT, name, ROUTER_PORT, self._take_ports)
        self.questions.ask_named(nb.HA_CHASSIS_GROUP, names.chassis_group, GROUP, self._take_groups)

    def ask_all(self) -> None:
        self.ask_addresses()
        self._has_groups = True
        self.questions.ask(nb.HA_CHASSIS_GROUP, [], GROUP, self._take_groups)
        self.questions.ask(nb.HA_CHASSIS, [], CHASSIS, self._take_chassis)

    def ask_addresses(self) -> None:
        """The addresses that are in use on routers, whosever these are."""
        if not self.has_addresses:
            self.has_addresses = True
            self.questions.ask(nb.LOGICAL_ROUTER_PORT, [], ROUTER_PORT, self._take_ports)
            self.questions.ask(nb.NAT, [], ["external_ip"], self._take_translations)

    def facts(self) -> dict:
        """The parts of Observed that come of them."""
        members = {name: [self._chassis[uuid] for uuid in row["ha_chassis"] if uuid in self._chassis] for name, row in self._groups.items()}
        return {
            "ports": dict(self._ports),
            "macs": dict(self._macs),
            "translated": self._translated,
            "members": {name: {row["chassis_name"]: normal_priority(row) for row in rows} for name, rows in members.items()},
            "priority_overrides": {name: Overrides.stored(rows) for name, rows in members.items()},
            "groups": {name: Group(row["_uuid"], row["ha_chassis"], tuple(sorted(row["external_ids"].items()))) for name, row in self._groups.items()},
        }

    def _take_ports(self, rows: list[dict]) -> None:
        self._ports.update((row["name"], sorted(filter(is_interface, row["networks"]))) for row in rows)
        self._macs.update((row["name"], row["mac"]) for row in rows if is_mac(row["mac"]))

    def _take_translations(self, rows: list[dict]) -> None:
        self._translated = frozenset(row["external_ip"] for row in rows)

    def _take_groups(self, rows: list[dict]) -> None:
        self._groups.update((row["name"], row) for row in rows)
        for uuid in (each for row in rows for each in row["ha_chassis"]) if not self._has_groups else ():
            self.questions.ask(nb.HA_CHASSIS, [op.by_uuid(uuid)], CHASSIS, self._take_chassis)
        for row in rows if not self._has_groups else ():
            if WITNESSES_MARK in row["external_ids"]:
                self.questions.ask_named(nb.HA_CHASSIS_GROUP, Names(row["name"]).witness_group, GROUP, self._take_groups)

    def _take_chassis(self, rows: list[dict]) -> None:
        self._chassis.update((row["_uuid"], row) for row in rows)
