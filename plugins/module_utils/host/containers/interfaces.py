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
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from ...system.commands import CommandError, run
from .records import ContainerNic, DriverError, NicInUse

# The kernel deletes the interfaces of an exited container asynchronously.
RELEASE_SECONDS = 2
# The kinds of interface that container runtimes create.
RUNTIME_KINDS = ("veth", "macvlan", "ipvlan")


def ip(netns: str, *arguments: str, stdin: str = "") -> str:
    """Run ip in the namespace with this path. Raise CommandError."""
    return run("nsenter", f"--net={netns}", "ip", *arguments, stdin=stdin)


def _holding_path(nic: ContainerNic) -> str:
    return f"/run/netns/{nic.netns}"


def own_namespace() -> str:
    """Return the path of this process's network namespace."""
    return f"/proc/{os.getpid()}/ns/net"


def read_interfaces(netns: str) -> dict[str, dict[str, Any]]:
    """Return what `ip address` reports for the interfaces of a namespace that are up, by MAC address. Raise CommandError."""
    show = ("-json", "address", "show", "up")
    try:
        listings = [ip(netns, "-details", *show)]
    except CommandError:  # Ubuntu 24.04's ip can crash at the details of a VXLAN device.
        listings = [ip(netns, *show), *(ip(netns, "-details", *show, "type", kind) for kind in RUNTIME_KINDS)]
    return {each.get("address"): each for listing in listings for each in json.loads(listing)}


def read_parents(nics: Sequence[ContainerNic]) -> list[tuple[ContainerNic, dict[str, Any]]]:
    """Return each NIC with its interface in its holding namespace, which is empty if it is missing or down."""
    namespaces = {}
    for path in set(map(_holding_path, nics)):
        with suppress(CommandError):
            namespaces[path] = read_interfaces(path)
    return [(nic, namespaces.get(_holding_path(nic), {}).get(nic.hwaddr, {})) for nic in nics]


def read_interface(nic: ContainerNic) -> dict[str, Any]:
    """Return the result of read_parents() for one NIC."""
    return read_parents([nic])[0][1]


def is_in_use(nic: ContainerNic) -> bool:
    """Return whether a container has the NIC. A passthru macvlan makes its parent promiscuous."""
    return bool(read_interface(nic).get("promiscuity"))


def create_interface(nic: ContainerNic, name: str, netns: str, wait: bool = True) -> None:
    """Create the container's interface, which inherits the NIC's MAC address and MTU. Raise DriverError."""
    deadline = time.monotonic() + RELEASE_SECONDS
    while True:
        try:
            ip(_holding_path(nic), "link", "add", "link", nic.parent, "name", name, "netns", netns, "type", "macvlan", "mode", "passthru")
            return
        except CommandError as exc:
            if not read_interface(nic):
                raise DriverError(
                    f"{nic} has no interface on this host ({exc.output or exc}). Run the overlay.ovn.site playbook to repair it."
                ) from exc
            if "Invalid argument" not in exc.output:
                raise DriverError(f"cannot create a macvlan interface for {nic}: {exc}") from exc
            if not wait or time.monotonic() > deadline:
                raise NicInUse(f"{nic} is already in use. Stop the other container, or declare a separate instance for this one.") from exc
        time.sleep(0.1)


def configure_interface(nic: ContainerNic, name: str, netns: str, metric: int) -> None:
    """Bring the interface up with the NIC's addresses and routes. An isolated network gets no default route."""
    if nic.address(6):
        run("nsenter", f"--net={netns}", "sysctl", "-w", f"net/ipv6/conf/{name}/accept_ra=0", f"net/ipv6/conf/{name}/disable_ipv6=0")
    routes = nic.specific_routes if nic.isolated else nic.routes
    ip(
        netns,
        "-batch",
        "-",
        stdin="".join(
            [
                f"link set dev {name} up\n",
                *(f"address replace {each} dev {name}{' nodad' if ':' in each else ''}\n" for each in nic.addresses),
                *(f"route append {to}{f' via {via}' if via else ''} dev {name} metric {metric}\n" for to, via in routes),
            ]
        ),
    )


def restore_hwaddr(nic: ContainerNic, name: str, netns: str) -> None:
    """Give an interface the MAC and link-local addresses that its logical port accepts, and announce them to the neighbors."""
    mac = nic.hwaddr.replace(":", "")
    run(
        "nsenter",
        f"--net={netns}",
        "sysctl",
        "--ignore",
        "-w",
        f"net/ipv4/conf/{name}/arp_notify=1",
        f"net/ipv6/conf/{name}/ndisc_notify=1",
    )
    ip(netns, "link", "set", "dev", name, "address", nic.hwaddr)
    if nic.address(6):
        ip(netns, "-6", "address", "flush", "dev", name, "scope", "link")
        ip(netns, "address", "replace", f"fe80::{int(mac[:4], 16) ^ 0x200:x}:{mac[4:6]}ff:fe{mac[6:8]}:{mac[8:]}/64", "dev", name, "nodad")


def delete_interface(name: str, netns: str) -> None:
    """Delete the container's interface, unless it has disappeared with its namespace."""
    try:
        ip(netns, "link", "delete", "dev", name)
    except CommandError as exc:
        if os.path.exists(netns) and not any(text in exc.output for text in ("Cannot find device", "No such device")):
            raise
