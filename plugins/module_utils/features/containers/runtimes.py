# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Query Docker and Podman, and install their network drivers."""

from __future__ import annotations

import json
import re
from abc import ABC, abstractmethod
from collections.abc import Callable
from functools import cached_property
from pathlib import Path
from typing import Any

from ...host.containers.records import DOCKER, DRIVER, PODMAN
from ...services import installer
from ...services.installer import HEADER, PROGRAMS, SYSTEM_CALLS, is_running
from ...services.program import build_program, interpreter
from ...system.commands import run
from ...system.files import remove_empty_directories
from ...system.host_changes import Host
from ...system.units import UNITS
from . import docker_driver, podman_plugin
from .restorer import Restorer

# An item of the option pools of the container_driver module.
Pool = dict[str, Any]
LAYOUT_LABEL = "overlay.ovn.addresses"
MAIN = "from {module} import {function}\n\n{function}()\n"
SOCKET = f"""\
[Unit]
Description=Socket of the OVN network driver for Docker
Before=docker.service

[Socket]
ListenStream=/run/docker/plugins/{DRIVER}.sock
SocketMode=0600
DirectoryMode=0700
RemoveOnStop=yes

[Install]
WantedBy=sockets.target
"""
# Under SELinux, only a service that starts through the interpreter may run ip.
# The driver configures the network namespaces and files of containers, so it keeps its capabilities and the mounts of the host.
SERVICE = """\
[Unit]
Description=OVN network driver for Docker
Requires={socket}
Before=docker.service

[Service]
ExecStart="{python}" -I -S {program} {root}
{sandbox}
"""
SANDBOX = f"{SYSTEM_CALLS}\nRestrictNamespaces=net"


class Runtime(ABC):
    """A container runtime on this host. Queries raise CommandError."""

    name: str
    program: Path
    # When missing networks are created at boot.
    restore_order: tuple[str, str]

    def __init__(self, host: Host) -> None:
        self.host = host
        self.restorer = Restorer(host, self.name, *self.restore_order)

    def query(self, *arguments: str, check: bool = True) -> str:
        """Return the output of a read-only command of the runtime."""
        return run(self.name, *arguments, timeout=self.host.timeout, check=check)

    @cached_property
    def info(self) -> dict[str, Any]:
        """The runtime's version and configuration."""
        return json.loads(self.query("info", "--format", "{{json .}}"))

    @cached_property
    def networks(self) -> dict[str, str]:
        """The driver of each network, before any change."""
        return {
            name: driver
            for driver, name in (
                line.split(" ", 1) for line in self.query("network", "ls", "--format", "{{.Driver}} {{.Name}}").splitlines()
            )
        }

    def containers(self) -> list[dict[str, Any]]:
        """Return the details of all containers. A container may be deleted between the two commands."""
        ids = self.query("ps", "--all", "--quiet").split()
        return json.loads(self.query("container", "inspect", *ids, check=False)) if ids else []

    def members(self, network: str) -> list[str]:
        """Return the names of a network's containers, whether they run or not."""
        return self.query("ps", "--all", "--filter", f"network={network}", "--format", "{{.Names}}").split()

    def is_outdated(self, name: str, pool: Pool | None) -> bool:
        """Return whether a network exists with other addresses, and must be created again."""
        return False

    def delete_network(self, name: str) -> None:
        """Delete a network, but not its containers."""
        for container in self.members(name):
            if self.host.announce(f"Disconnect the {self.name.title()} container {container} from network {name}."):
                # Members of a pod cannot be disconnected. If a container does remain, the next command names it.
                self.host.run(self.name, "network", "disconnect", "--force", name, container, check=False)
        if self.host.announce(f"Delete the {self.name.title()} network {name}."):
            self.host.run(self.name, "network", "rm", name)

    def create_network(self, name: str, pool: Pool | None) -> None:
        """Create a network that uses the driver."""
        if self.host.announce(f"Create the {self.name.title()} network {name}."):
            self.host.run(self.name, "network", "create", *self.creation_options(name, pool), name)

    def creation_options(self, name: str, pool: Pool | None) -> list[str]:
        """Return the options of 'network create'."""
        return ["--driver", DRIVER, *self._network_options(name, pool)]

    def _network_options(self, name: str, pool: Pool | None) -> list[str]:
        return []

    @abstractmethod
    def unmet_requirement(self) -> str:
        """Return why this runtime cannot use the driver, or an empty string."""

    @abstractmethod
    def install_driver(self) -> None:
        """Install or repair the driver."""

    def driver_is_ready(self) -> bool:
        """Return whether the runtime can call the driver."""
        return self.program.exists()

    def remove_driver(self) -> None:
        """Delete the driver. The caller announces this change."""
        self.restorer.remove()
        self.program.unlink(missing_ok=True)
        remove_empty_directories(self.program.parent)


class Docker(Runtime):
    """Docker, which calls a socket-activated service."""

    name, program = DOCKER, PROGRAMS / "docker-driver"
    restore_order = "After", "docker.service"
    socket, service = UNITS / "overlay-ovn-docker.socket", UNITS / "overlay-ovn-docker.service"

    def _network_options(self, name: str, pool: Pool | None) -> list[str]:
        if not pool:
            return ["--ipam-driver", "null", "--opt", f"network={name}"]
        return [
            "--subnet",
            pool["subnet"],
            "--ip-range",
            pool["ip_range"],
            "--gateway",
            pool["gateway"],
            "--label",
            f"{LAYOUT_LABEL}={_layout(pool)}",
            "--opt",
            f"network={name}",
            "--opt",
            "pool=true",
        ]

    @cached_property
    def _own_networks(self) -> list[list[str]]:
        """The ID, layout and name of each network of the driver."""
        columns = '{{.ID}} {{.Label "' + LAYOUT_LABEL + '"}} {{.Name}}'
        return [
            line.split(" ", 2)
            for line in self.query("network", "ls", "--no-trunc", "--filter", f"driver={DRIVER}", "--format", columns).splitlines()
        ]

    def is_outdated(self, name: str, pool: Pool | None) -> bool:
        return name in self.networks and any(each == name and layout != _layout(pool) for _identifier, layout, each in self._own_networks)

    def unmet_requirement(self) -> str:
        if "ServerVersion" not in self.info:
            return "the docker command on this host is an alias of Podman. Use NICs of type podman."
        return _too_old("Docker", self.info["ServerVersion"], (20, 10))

    def driver_is_ready(self) -> bool:
        return super().driver_is_ready() and is_running(self.host, self.socket)

    def install_driver(self) -> None:
        root = json.dumps(self.info["DockerRootDir"], ensure_ascii=False).replace("%", "%%").replace("$", "$$")
        sandbox = installer.sandbox(self.host, self.service, SANDBOX)
        service = SERVICE.format(socket=self.socket.name, python=interpreter(), program=self.program, root=root, sandbox=sandbox)
        units = {self.socket: HEADER + SOCKET, self.service: HEADER + service}
        # The service requires the socket, so systemd restarts it too.
        installer.install(self.host, [self.socket.name], {self.program: _executable(docker_driver.main), **units})
        for identifier, _addresses, name in self._own_networks:
            self.host.write(docker_driver.NETWORKS / identifier, name)

    def remove_driver(self) -> None:
        self.host.systemd.remove(self.socket, self.service)
        for path in docker_driver.NETWORKS.glob("*"):
            path.unlink()
        remove_empty_directories(docker_driver.NETWORKS)
        super().remove_driver()


class Podman(Runtime):
    """Podman, whose network backend netavark runs a plugin."""

    name, program = PODMAN, Path("/usr/local/libexec/netavark", DRIVER)
    restore_order = "Before", "podman-restart.service"

    def unmet_requirement(self) -> str:
        if reason := _too_old("Podman", self.info["version"]["Version"], (4, 5)):
            return reason
        if (backend := self.info["host"]["networkBackend"]) != "netavark":
            return f"Podman uses the network backend {backend}, but the driver requires netavark. Set network_backend in containers.conf."
        return _too_old("netavark", self.info["host"].get("networkBackendInfo", {}).get("version", ""), (1, 6))

    def install_driver(self) -> None:
        self.host.write(self.program, _executable(podman_plugin.main))


def _executable(main: Callable[[], None]) -> bytes:
    return f"#!{interpreter()} -IS\n".encode() + build_program(main, MAIN)


def _layout(pool: Pool | None) -> str:
    return ":".join(pool[key] for key in ("subnet", "ip_range", "gateway")) if pool else ""


def _too_old(program: str, version: str, minimum: tuple[int, int]) -> str:
    match = re.search(r"(\d+)\.(\d+)\S*", version)
    if not match or (int(match[1]), int(match[2])) >= minimum:
        return ""
    return (
        f"{program} {match[0]} is too old for the network driver, which requires {minimum[0]}.{minimum[1]}. "
        "Upgrade it, or use a NIC of type veth with configure_netns."
    )
