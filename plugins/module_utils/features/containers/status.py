# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check NICs inside their containers. OVN cannot tell a stopped container from a broken one, because the port is always up."""

from __future__ import annotations

import os
import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

from ...errors import first_few
from ...finding import ERROR, WARNING, Finding
from ...host.containers.interfaces import read_interfaces, read_parents
from ...host.containers.records import DOCKER, DRIVER, ContainerNic, read_nics
from ...system.commands import CommandError
from ...system.host_changes import read
from .docker_state import EMBEDDED_DNS, compose_project
from .routing import default_interface, default_nic, is_outranked, outgoing_interface, runtime_interfaces
from .runtimes import Runtime

RUN_SITE = "Run the overlay.ovn.site playbook."
RESTART = "Restart the container. If the problem remains with Docker, see journalctl -u overlay-ovn-docker."
# The states that are problems, each with its description, remedy and severity.
PROBLEMS = {
    "broken": ("is missing or down on the host", "Run the overlay.ovn.site playbook, then restart the container.", ERROR),
    "disconnected": ("is missing or down in the running container", "Restart the container, or recreate it with --network.", ERROR),
    "outdated": ("lacks its configured addresses in the running container", RESTART, WARNING),
    "misrouted": ("lacks its routes in the running container", RESTART, ERROR),
    "overriding": ("overrides the default route that was set in the running container", RESTART, WARNING),
}


def driver_findings(runtime: Runtime, networks: Collection[str]) -> Iterator[Finding]:
    """Yield what would keep a container from starting."""
    if not runtime.driver_is_ready():
        yield Finding("container-driver", f"the network driver for {runtime.name.title()} is missing or stopped", RUN_SITE, ERROR)
    for name in networks:
        if runtime.networks.get(name) != DRIVER:
            yield Finding(
                "container-driver",
                f"{runtime.name.title()} has no OVN network {name}",
                f"Run the overlay.ovn.site playbook. After a prune, 'systemctl restart {runtime.restorer.unit.name}' on the host suffices.",
                ERROR,
            )


@dataclass
class Inspected:
    """A container as its runtime describes it."""

    details: dict[str, Any]

    @property
    def name(self) -> str:
        return self.details["Name"].lstrip("/")

    @property
    def networks(self) -> dict[str, Any]:
        return self.details["NetworkSettings"].get("Networks") or {}

    @property
    def netns(self) -> str:
        return f"/proc/{self.details['State']['Pid']}/ns/net"

    @property
    def running(self) -> bool:
        return bool(self.details["State"]["Pid"]) and os.path.exists(self.netns)

    @property
    def controls_routes(self) -> bool:
        """Whether the container may change its routes, as a VPN client does."""
        options = self.details["HostConfig"]
        return bool(options.get("Privileged")) or any(
            each.upper().removeprefix("CAP_") in ("NET_ADMIN", "ALL") for each in options.get("CapAdd") or ()
        )

    @cached_property
    def interfaces(self) -> dict[str, dict[str, Any]]:
        return read_interfaces(self.netns)

    def names(self, network: str) -> list[str]:
        """Return the name and the aliases in a network."""
        return [self.name, *(self.networks.get(network, {}).get("Aliases") or ())]

    def wants(self, nic: ContainerNic) -> bool:
        """Return whether the container selects a NIC."""
        endpoint = self.networks.get(nic.network) or {}
        if nic.pool:
            return nic.ipv4 in (endpoint.get("IPAddress"), (endpoint.get("IPAMConfig") or {}).get("IPv4Address"))
        names = [*self.names(nic.network), (endpoint.get("DriverOpts") or {}).get("instance", "")]
        return any(nic.matches(name, compose_project(self.details)) for name in names) or nic.hwaddr in (
            endpoint.get("MacAddress"),
            self.details["Config"].get("MacAddress"),
        )


class Inspection:
    """The NICs and containers of one runtime. Creating it raises CommandError."""

    def __init__(self, runtime: Runtime) -> None:
        self.runtime, self.nics = runtime, read_nics(runtime.name)
        self.containers = [Inspected(each) for each in runtime.containers()]
        # The container that has a NIC, and the NIC's state: running, stopped, not created, or a key of PROBLEMS.
        self.holders: list[tuple[ContainerNic, Inspected]] = []
        self.states = [(nic, self._state(nic, parent)) for nic, parent in read_parents(self.nics)]

    def _state(self, nic: ContainerNic, parent: dict[str, Any]) -> str:
        if not parent:
            return "broken"
        containers, lacking = [each for each in self.containers if each.wants(nic)], False
        for container in (each for each in containers if each.running):
            try:
                if nic.hwaddr in container.interfaces:
                    self.holders.append((nic, container))
                    return self._running_state(nic, container)
                # The service of a Compose project may have a NIC of its own.
                lacking |= not any(each.network == nic.network and each.hwaddr in container.interfaces for each in self.nics)
            except CommandError:
                if container.running:
                    raise
        return "disconnected" if lacking else "running" if parent.get("promiscuity") else "stopped" if containers else "not created"

    def _running_state(self, nic: ContainerNic, container: Inspected) -> str:
        interface = container.interfaces[nic.hwaddr]
        addresses = {text for each in interface["addr_info"] for text in (each["local"], f"{each['local']}/{each['prefixlen']}")}
        # In a pool, Docker chooses the prefix length.
        if not addresses.issuperset(nic.plain_addresses if nic.pool else nic.addresses):
            return "outdated"
        candidates = [each for each in self.nics if each.hwaddr in container.interfaces and not is_outranked(each, container.networks)]
        # A route through any other type of interface, such as a VPN, is the container's own choice.
        others = runtime_interfaces(container.interfaces)
        for version in (each for each in (4, 6) if nic.address(each) and nic.gateway(each) and not nic.isolated):
            if container.controls_routes:
                if (
                    default_interface(container.netns, version) not in {"", *others}
                    and outgoing_interface(container.netns, version) == interface["ifname"]
                ):
                    return "overriding"
                continue
            sources = [nic.address(version).partition("/")[0], *([""] if default_nic(candidates, version) == nic else [])]
            if any(outgoing_interface(container.netns, version, each) in {"", *others} - {interface["ifname"]} for each in sources):
                return "misrouted"
        return "running"

    def private_names(self, nic: ContainerNic) -> list[str]:
        """Return the names of other containers that the NIC's container can look up in its other networks."""
        return sorted(
            {
                name
                for each, holder in self.holders
                if each == nic
                for network in holder.networks
                if self.runtime.networks.get(network) != DRIVER
                for other in self.containers
                if network in other.networks and nic.network not in other.networks
                for name in other.names(network)
            }
        )

    def findings(self) -> Iterator[Finding]:
        """Yield the problems of all NICs."""
        problems: dict[tuple[str, str], list[ContainerNic]] = {}
        for nic, state in self.states:
            if state in PROBLEMS:
                problems.setdefault((state, nic.pool if nic.pool and state == "broken" else str(nic)), []).append(nic)
        for (state, _subject), (nic, *others) in problems.items():
            description, remedy, severity = PROBLEMS[state]
            names = [each.name for each in self.containers if nic.pool and state != "broken" and each.running and each.wants(nic)]
            yield Finding(
                "container-nic",
                " ".join([str(nic), *([f"(like {len(others)} more)"] if others else []), description, *names]),
                remedy,
                severity,
            )
        if self.runtime.name == DOCKER:
            yield from self._address_findings()
            yield from self._resolver_findings()
            yield from dict.fromkeys(self._pool_findings())

    def _address_findings(self) -> Iterator[Finding]:
        for nic, container in self.holders:
            if nic.address(4) and not container.networks.get(nic.network, {}).get("IPAddress"):
                yield Finding(
                    "container-address",
                    f"Docker does not know the address of {container.name} in network {nic.network}, "
                    "so tools such as Traefik cannot find it",
                    f"Use a pool, or set its MAC address in that network to {nic.hwaddr}.",
                    WARNING,
                )

    def _pool_findings(self) -> Iterator[Finding]:
        for nic, container in (each for each in self.holders if each[0].pool):
            if any((container.details["NetworkSettings"].get("Ports") or {}).values()) and not nic.allow_published_ports:
                yield Finding(
                    "container-pool",
                    f"the published ports of {container.name} bypass the ACLs of pool {nic.pool}, and it cannot restart",
                    "Remove its ports, or set allow_published_ports: true on the pool.",
                    WARNING,
                )
            # Docker answers from the first network that knows a name.
            project = compose_project(container.details)
            own = {
                name: each
                for each in self.containers
                if each is not container and compose_project(each.details) == project
                for network in each.networks.keys() & container.networks.keys()
                for name in each.names(network)
            }
            for other in (
                each
                for each in self.containers
                if each.running and nic.network in each.networks and compose_project(each.details) != project
            ):
                for name in sorted(own.keys() & set(other.names(nic.network))):
                    yield Finding(
                        "container-name",
                        f"{container.name} can resolve {name} to {other.name} in pool {nic.pool} instead of {own[name].name}",
                        f"Rename one of the services, or take {other.name} out of the pool.",
                        WARNING,
                    )

    def _resolver_findings(self) -> Iterator[Finding]:
        affected: dict[tuple[str, str], list[str]] = {}
        for nic, container in self.holders:
            if nic.nameservers and bypasses_ovn(read(Path(container.details["ResolvConfPath"])), self.runtime.info["ServerVersion"]):
                affected.setdefault((nic.network, nic.nameservers[0]), []).append(container.name)
        for (network, server), names in affected.items():
            yield Finding(
                "container-resolver",
                f"Docker can send the DNS queries of {first_few(sorted(names))} from the host, where the OVN names of "
                f"network {network} do not resolve",
                f"Recreate the containers with --dns {server}, or with dns: {server} in Compose.",
                WARNING,
            )


def bypasses_ovn(resolv_conf: str, version: str) -> bool:
    """Return whether Docker's DNS server forwards queries from the host. Since Docker 28, it does so unless the user names the servers."""
    if f"nameserver {EMBEDDED_DNS}" not in resolv_conf or "# Overrides: [nameservers" in resolv_conf:
        return False
    major = re.match(r"\d+", version)
    return "# ExtServers: [host(" in resolv_conf or not major or int(major[0]) >= 28
