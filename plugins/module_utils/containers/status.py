# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tell stopped containers from broken NICs. OVN cannot, because the port of a container NIC is always up."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import Any

from ..finding import ERROR, WARNING, Finding
from .interfaces import is_in_use, read_interface
from .records import DRIVER, ContainerNic, read_nics
from .runtimes import Runtime

RUN_SITE = "Run the overlay.ovn.site playbook."
# The states that are problems, each with its description, remedy and severity.
PROBLEMS = {
    "broken": ("is missing or down on the host", "Run the overlay.ovn.site playbook, then restart the container.", ERROR),
    "disconnected": ("is missing or down in the running container", "Restart the container, or recreate it with --network.", ERROR),
    "outdated": ("lacks its configured addresses in the running container", "Restart the container.", WARNING),
}


def driver_findings(runtime: Runtime, networks: Collection[str]) -> Iterator[Finding]:
    """Yield what would keep a container from starting."""
    if not runtime.driver_is_ready():
        yield Finding("container-driver", f"the network driver for {runtime.name.title()} is missing or stopped", RUN_SITE, ERROR)
    for name in networks:
        if runtime.networks.get(name) != DRIVER:
            yield Finding("container-driver", f"{runtime.name.title()} has no OVN network {name}", RUN_SITE, ERROR)


def nic_states(runtime: Runtime) -> list[tuple[ContainerNic, str]]:
    """Return each NIC of a runtime with its state: running, stopped, not created, or a key of PROBLEMS."""
    containers = runtime.containers()
    return [(nic, _state(nic, [each for each in containers if _belongs_to(nic, each)])) for nic in read_nics(runtime.name)]


def nic_finding(nic: ContainerNic, state: str) -> Finding:
    """Return the finding for a state in PROBLEMS."""
    description, remedy, severity = PROBLEMS[state]
    return Finding("container-nic", f"{nic} {description}", remedy, severity)


def _belongs_to(nic: ContainerNic, container: dict[str, Any]) -> bool:
    endpoint = (container["NetworkSettings"].get("Networks") or {}).get(nic.network) or {}
    names = [container["Name"].lstrip("/"), *(endpoint.get("Aliases") or ()), (endpoint.get("DriverOpts") or {}).get("instance")]
    return nic.instance in names or nic.hwaddr in (endpoint.get("MacAddress"), container["Config"].get("MacAddress"))


def _state(nic: ContainerNic, containers: list[dict[str, Any]]) -> str:
    if not read_interface(nic):
        return "broken"
    processes = [each["State"]["Pid"] for each in containers if each["State"]["Pid"]]
    for process in processes:
        if interface := read_interface(nic, f"/proc/{process}/ns/net"):
            addresses = {f"{each['local']}/{each['prefixlen']}" for each in interface["addr_info"]}
            return "running" if addresses.issuperset(nic.addresses) else "outdated"
    if processes:
        return "disconnected"
    return "running" if is_in_use(nic) else "stopped" if containers else "not created"
