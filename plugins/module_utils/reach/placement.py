# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Where ports are, and whether their hosts can pass packets to each other: what ovn-trace(8) takes for granted. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from .reasons import Obstacle
from .wiring import Door, Port

# What is read of the southbound database: columns by table.
COLUMNS = {
    "Port_Binding": ["logical_port", "chassis"],
    "Chassis": ["_uuid", "name", "encaps", "other_config", "transport_zones"],
    "Encap": ["_uuid", "type", "ip"],
}


@dataclass(frozen=True)
class Chassis:
    """C(encaps) are the type and the address of each end of its tunnels, C(uplinks) the physical networks that it has a bridge for."""

    name: str
    encaps: tuple[tuple[str, str], ...]
    uplinks: frozenset[str]
    zones: frozenset[str]


@dataclass(frozen=True)
class Placement:
    """C(bindings) has the chassis of each port that the southbound database knows; None for one that is on none."""

    chassis: tuple[Chassis, ...] = ()
    bindings: Mapping[str, Chassis | None] = field(default_factory=dict)

    def host(self, stop: Port | Door) -> Chassis | None:
        """Where a port is, or a router's gateway."""
        return self.bindings.get(stop.name)

    def place(self, stop: Port | Door) -> str:
        """The name of that chassis, or of the one that a port will be on."""
        host = self.host(stop)
        return host.name if host else getattr(stop, "requested_chassis", "")

    def obstacles(self, stops: Sequence[Port | Door]) -> Iterator[Obstacle]:
        """What keeps a packet from getting from each of these to the next."""
        for stop in stops:
            yield from self._of_gateway(stop) if isinstance(stop, Door) else self._of_port(stop)
        hosts = list(filter(None, map(self.host, stops)))
        for one, other in zip(hosts, hosts[1:]):
            if one.zones != other.zones and not one.zones & other.zones:
                yield Obstacle(f"there is no tunnel between {one.name} and {other.name}: they have no transport zone in common",
                               "Give both chassis one, in transport_zones.")

    def _of_port(self, port: Port) -> Iterator[Obstacle]:
        """ovn-controller calls a port up once its flows are in place, as it sets ovn-installed on the host."""
        if not (port.is_up and self.host(port)):
            yield Obstacle(f"{port} is down: nothing is attached to its port", "Start the instance, and run the playbook site for its host.")

    def _of_gateway(self, door: Door) -> Iterator[Obstacle]:
        host, uplink = self.host(door), door.port.network
        if host is None and door.name in self.bindings:
            yield Obstacle(f"no chassis is the gateway of router {door.router.name}",
                           "Start ovn-controller on its gateways, or give it others: the playbook site does both.")
        elif host and uplink not in host.uplinks:
            yield Obstacle(f"the gateway {host.name} has no bridge mapping for uplink {uplink}", "Run the playbook site for that host.")


def placement(tables: Mapping[str, list[dict]]) -> Placement:
    """Put together what was read of the tables in COLUMNS."""
    encaps = {row["_uuid"]: (row["type"], row["ip"]) for row in tables["Encap"]}
    chassis = {
        row["_uuid"]: Chassis(row["name"], tuple(sorted(encaps[each] for each in row["encaps"])), _mapped(row), frozenset(row["transport_zones"]))
        for row in sorted(tables["Chassis"], key=lambda row: row["name"])
    }
    return Placement(tuple(chassis.values()), {row["logical_port"]: chassis.get(row["chassis"]) for row in tables["Port_Binding"]})


def _mapped(row: dict) -> frozenset[str]:
    return frozenset(pair.partition(":")[0] for pair in row["other_config"].get("ovn-bridge-mappings", "").split(","))
