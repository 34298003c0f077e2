# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Lend a NIC to a container as a macvlan interface in passthru mode, of which the kernel allows one per parent.

The veth pair below it stays bound to its logical port, so starting a container involves neither Open vSwitch nor the OVN databases.
This file runs iproute2, because the Podman plugin starts once per container and importing pyroute2 would take longer than the rest.
"""

from __future__ import annotations

import json
import os
import time
from contextlib import suppress
from typing import Any

from ..system.commands import CommandError, run
from .records import PARENT, ContainerNic, DriverError

# The kernel deletes the interfaces of an exited container asynchronously.
RELEASE_SECONDS = 2
METRIC = 100


def _ip(netns: str, *arguments: str, stdin: str = "") -> str:
    return run("nsenter", f"--net={netns}", "ip", *arguments, stdin=stdin)


def _holding_path(nic: ContainerNic) -> str:
    return f"/run/netns/{nic.netns}"


def own_namespace() -> str:
    """Return the path of this process's network namespace."""
    return f"/proc/{os.getpid()}/ns/net"


def read_interface(nic: ContainerNic, netns: str | None = None) -> dict[str, Any]:
    """Return what `ip address` reports for the NIC in a namespace, by default its holding namespace. Empty if it is missing or down."""
    try:
        interfaces = json.loads(_ip(netns or _holding_path(nic), "-json", "-details", "address", "show", "up"))
    except CommandError:
        return {}
    return next((each for each in interfaces if each.get("address") == nic.hwaddr), {})


def is_in_use(nic: ContainerNic) -> bool:
    """Return whether a container has the NIC. A passthru macvlan makes its parent promiscuous."""
    return bool(read_interface(nic).get("promiscuity"))


def create_interface(nic: ContainerNic, name: str, netns: str) -> None:
    """Create the container's interface, which inherits the NIC's MAC address and MTU. Raise DriverError."""
    deadline = time.monotonic() + RELEASE_SECONDS
    while True:
        try:
            _ip(_holding_path(nic), "link", "add", "link", PARENT, "name", name, "netns", netns, "type", "macvlan", "mode", "passthru")
            return
        except CommandError as exc:
            if not read_interface(nic):
                raise DriverError(f"{nic} has no interface on this host. Run the overlay.ovn.site playbook to repair it.") from exc
            if "Invalid argument" not in exc.output:
                raise DriverError(f"cannot create a macvlan interface for {nic}: {exc}") from exc
            if time.monotonic() > deadline:
                raise DriverError(f"{nic} is already in use. Stop the other container, or declare a separate instance for this one.") from exc
        time.sleep(0.1)


def configure_interface(nic: ContainerNic, name: str, netns: str) -> None:
    """Bring the interface up with the NIC's addresses and routes. The routes of eth0 take precedence over those of eth1."""
    if nic.address(6):
        run("nsenter", f"--net={netns}", "sysctl", "-w", f"net/ipv6/conf/{name}/accept_ra=0", f"net/ipv6/conf/{name}/disable_ipv6=0")
    metric = METRIC + int(name[len(name.rstrip("0123456789")):] or 0)
    _ip(netns, "-batch", "-", stdin="".join([
        f"link set dev {name} up\n",
        *(f"address replace {each} dev {name}{' nodad' if ':' in each else ''}\n" for each in nic.addresses),
        *(f"route append {to}{f' via {via}' if via else ''} dev {name} metric {metric}\n" for to, via in nic.routes),
    ]))


def delete_interface(name: str, netns: str) -> None:
    """Delete the container's interface, unless it has disappeared with its namespace."""
    with suppress(CommandError):
        _ip(netns, "link", "delete", "dev", name)
