# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check port bindings, gateways and tunnels, which ovn-trace(8) assumes to work. No I/O."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from ..model.bindings import active_additional_chassis, attached_chassis
from .reasons import OUTAGE, Obstacle
from .topology import Door, Port

# The southbound columns to read, by table.
COLUMNS = {
    "Port_Binding": ["logical_port", "chassis", "additional_chassis", "options"],
    "Chassis": ["_uuid", "name", "encaps", "other_config", "transport_zones"],
    "Encap": ["_uuid", "type", "ip"],
}


@dataclass(frozen=True)
class Chassis:
    """A chassis with its tunnel endpoints as (type, address), its mapped physical networks and its transport zones."""

    name: str
    encaps: tuple[tuple[str, str], ...]
    uplinks: frozenset[str]
    zones: frozenset[str]


@dataclass(frozen=True)
class Placement:
    """The chassis and port bindings of the southbound database. An unbound port maps to None."""

    chassis: tuple[Chassis, ...] = ()
    bindings: Mapping[str, Chassis | None] = field(default_factory=dict)
    # The ports that work on an additional chassis, where OVN does not mark them up.
    additional: frozenset[str] = frozenset()

    def host(self, stop: Port | Door) -> Chassis | None:
        """Return the chassis to which a port or gateway is bound."""
        return self.bindings.get(stop.name)

    def place(self, stop: Port | Door) -> str:
        """Return the name of the bound chassis, or else of the requested one."""
        host = self.host(stop)
        return host.name if host else getattr(stop, "requested_chassis", "").partition(",")[0]

    def obstacles(self, stops: Sequence[Port | Door]) -> Iterator[Obstacle]:
        """Yield the host-level problems that stop a packet along these ports and gateways."""
        for stop in stops:
            for obstacle in self._of_gateway(stop) if isinstance(stop, Door) else self._of_port(stop):
                yield obstacle._replace(caveat=OUTAGE)
        bridged = [stop for stop in stops if isinstance(stop, Port) and stop.provider]
        for port in bridged:
            if (host := self.host(port)) and port.provider not in host.uplinks:
                yield Obstacle(
                    f"the host of {port} has no bridge mapping for uplink {port.provider}",
                    "Run the site playbook for that host.",
                    caveat=OUTAGE,
                )
        hosts = [host for stop in stops if stop not in bridged and (host := self.host(stop))]
        for one, other in zip(hosts, hosts[1:]):
            if one.zones != other.zones and not one.zones & other.zones:
                yield Obstacle(
                    f"there is no tunnel between {one.name} and {other.name}: they have no transport zone in common",
                    "Add the same zone to the transport_zones setting of both chassis.",
                )

    def _of_port(self, port: Port) -> Iterator[Obstacle]:
        """Yield an obstacle if the port is down. ovn-controller marks a port up once its flows are installed."""
        if not (port.is_up and self.host(port)):
            yield Obstacle(f"{port} is down: nothing is attached to its port", "Start the instance, then run the site playbook.")

    def _of_gateway(self, door: Door) -> Iterator[Obstacle]:
        host, uplink = self.host(door), door.port.network
        if host is None and door.name in self.bindings:
            yield Obstacle(
                f"no chassis is the gateway of router {door.router.name}",
                "Run the site playbook to assign gateway chassis and start ovn-controller on them. "
                "With several gateways, also check that firewalls allow the tunnels (UDP port 6081).",
            )
        elif host and uplink not in host.uplinks:
            yield Obstacle(
                f"the gateway {host.name} has no bridge mapping for uplink {uplink}", "Run the site playbook for the gateway host."
            )


def placement(tables: Mapping[str, list[dict]]) -> Placement:
    """Build a Placement from the rows of the tables in COLUMNS."""
    encaps = {row["_uuid"]: (row["type"], row["ip"]) for row in tables["Encap"]}
    chassis = {
        row["_uuid"]: Chassis(
            row["name"], tuple(sorted(encaps[each] for each in row["encaps"])), _mapped(row), frozenset(row["transport_zones"])
        )
        for row in sorted(tables["Chassis"], key=lambda row: row["name"])
    }
    named = {each.name: each for each in chassis.values()}
    return Placement(
        tuple(chassis.values()),
        {
            row["logical_port"]: named.get(activated_chassis(row["options"])) or next(map(chassis.get, attached_chassis(row)), None)
            for row in tables["Port_Binding"]
        },
        frozenset(row["logical_port"] for row in tables["Port_Binding"] if active_additional_chassis(row)),
    )


def activated_chassis(options: Mapping[str, str]) -> str:
    """Return the destination at which a migrating virtual machine has arrived, or an empty string. C(options) are those of its port binding."""
    # OVN keeps the record of an activation when a list of chassis replaces the migration.
    if not options.get("activation-strategy"):
        return ""
    activated = options.get("additional-chassis-activated", "").split(",")
    return next((name for name in options.get("requested-chassis", "").split(",")[1:] if name in activated), "")


def _mapped(row: dict) -> frozenset[str]:
    return frozenset(pair.partition(":")[0] for pair in row["other_config"].get("ovn-bridge-mappings", "").split(","))
