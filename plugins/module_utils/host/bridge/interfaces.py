# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Distinguish a host's own interfaces from the bridges of its containers and VMs. This works before pyroute2 is installed."""

from __future__ import annotations

import json
import re
from collections.abc import Collection
from dataclasses import dataclass
from typing import Any

from ...system.commands import run
from ..links.config_files import etc, read_record

# How Docker, Podman, libvirt, LXC, LXD and Incus name their NAT bridges. nftables can match only the start of a name.
PREFIXES = (*(f"br-{digit:x}" for digit in range(16)), "cni-podman", "docker", "incusbr", "lxcbr", "lxdbr", "podman", "virbr")
CONTAINER_BRIDGE = re.compile(r"docker0|docker_gwbridge|br-[0-9a-f]{12}|(cni-)?podman\d+")
MACHINE_BRIDGE = re.compile(r"(incus|lxc|lxd|vir)br\d+")
# This interface has the address of every Kubernetes service.
KUBE_PROXY = "kube-ipvs0"


@dataclass(frozen=True)
class Interface:
    """An interface with its global addresses, except for temporary IPv6 addresses."""

    name: str
    is_bridge: bool
    addresses: tuple[str, ...]

    @property
    def is_runtime_bridge(self) -> bool:
        """Whether a container or VM manager routes through this bridge."""
        return self.is_bridge and bool(CONTAINER_BRIDGE.fullmatch(self.name) or self.addresses and MACHINE_BRIDGE.fullmatch(self.name))


def links_of_kind(kind: str) -> list[dict[str, Any]]:
    """Return the interfaces of one kind. The option -details would also show the kind, but crashes Ubuntu 24.04's ip at a VXLAN device."""
    return [link for link in json.loads(run("ip", "-json", "link", "show", "type", kind)) if link]


def read_interfaces() -> list[Interface]:
    bridges = {link["ifname"] for link in links_of_kind("bridge")}
    return [
        Interface(
            link["ifname"],
            link["ifname"] in bridges,
            tuple(each["local"] for each in link.get("addr_info", ()) if each.get("scope") == "global" and not each.get("temporary")),
        )
        for link in json.loads(run("ip", "-json", "address", "show"))
    ]


def managed_bridges() -> set[str]:
    """Return the names of the bridges that the uplink module has created on this host."""
    return {record["name"] for file in etc("overlay-ovn", "bridges").glob("*.json") if "uplink" in (record := read_record(file))}


def host_addresses(interfaces: Collection[Interface], bridges: Collection[str]) -> list[str]:
    """Return the addresses at which other hosts can reach this one. Those of NAT bridges are local, and change with every Compose project."""
    return sorted(
        {
            address
            for each in interfaces
            if not each.is_runtime_bridge and each.name not in (*bridges, KUBE_PROXY)
            for address in each.addresses
        }
    )
