# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The netavark plugin for Podman, which runs once per request with JSON on its standard input and output."""

from __future__ import annotations

import json
import os
import sys
from contextlib import suppress
from typing import Any

from ...errors import OvnError
from ...host.containers.interfaces import configure_interface, create_interface, delete_interface, read_interfaces, read_parents
from ...host.containers.records import (
    NO_PORTS,
    PODMAN,
    ContainerNic,
    DriverError,
    NicInUse,
    find_nic,
    find_pool_nic,
    pool_is_full,
    read_nics,
)
from .routing import Routing, attached_nics, resolvers, skip_unless_connected

INFO = {"version": "1.0.0", "api_version": "1.0.0"}


def main() -> None:
    """Answer the request on the command line."""
    try:
        sys.stdout.write(json.dumps(_answer(sys.argv[1:])) + "\n")
    except (OSError, OvnError) as exc:
        sys.stdout.write(json.dumps({"error": str(exc)}) + "\n")
        raise SystemExit(1) from exc


def _answer(arguments: list[str]) -> dict[str, Any]:
    if arguments == ["info"]:
        return INFO
    # Rootless Podman has user ID 0 in its own user namespace, where the host's files belong to nobody.
    if os.geteuid() or os.stat("/").st_uid:
        raise DriverError("only root can use OVN networks. Run Podman as root.")
    if arguments == ["create"]:
        return create(json.load(sys.stdin))
    if len(arguments) != 2 or arguments[0] not in ("setup", "teardown"):
        raise DriverError("usage: ovn info | create | setup NETNS | teardown NETNS")
    return (setup if arguments[0] == "setup" else teardown)(json.load(sys.stdin), arguments[1])


def create(network: dict[str, Any]) -> dict[str, Any]:
    """Return the definition of a network, without Podman's address allocation and DNS server."""
    if network.get("subnets"):
        raise DriverError("the subnets of an OVN network are defined in ovn_networks. Remove --subnet.")
    return {**network, "dns_enabled": False, "ipam_options": {"driver": "none"}}


def setup(request: dict[str, Any], netns: str) -> dict[str, Any]:
    """Give a container its NIC, and return the addresses and DNS settings."""
    options = request["network_options"]
    if request.get("port_mappings"):
        raise DriverError(NO_PORTS)
    name, pool = options["interface_name"], [each for each in read_nics(PODMAN, request["network"]["name"]) if each.pool]
    nic = _lend_from_pool(pool, options, netns) if pool else _lend_by_name(request, netns)
    try:
        configure_interface(nic, name, netns, _metric(nic))
        for each in attached_nics(PODMAN, read_interfaces(netns)):
            Routing(each, netns).update()
        servers = _resolvers(nic, netns)
    except OvnError:
        delete_interface(name, netns)
        raise
    subnets = [{"ipnet": nic.address(version), "gateway": nic.gateway(version) or None} for version in (4, 6) if nic.address(version)]
    return {
        "dns_server_ips": servers,
        "dns_search_domains": [] if pool else nic.search,
        "interfaces": {name: {"mac_address": nic.hwaddr, "subnets": subnets}},
    }


def _metric(nic: ContainerNic) -> int:
    """Return a metric below the 100 of Podman's bridges, which can join without a call to this plugin. The order of pools begins at 100."""
    return 1 + (nic.order if nic.order < 100 else nic.order - 50)


def _resolvers(nic: ContainerNic, netns: str) -> list[str]:
    """Podman joins the DNS servers of all networks in random order, so each list begins with the router of the instance's isolated network."""
    if nic.isolated:
        return list(nic.nameservers[:1] if nic.gateway(4) in nic.nameservers[:1] else nic.nameservers)
    first = resolvers([nic, *(each for each in read_nics(PODMAN) if each.instance == nic.instance and each.isolated)])[:1]
    for server in set(first).difference(nic.nameservers):
        skip_unless_connected(server, netns)
    return list(dict.fromkeys([*first, *nic.nameservers]))


def _lend_by_name(request: dict[str, Any], netns: str) -> ContainerNic:
    options = request["network_options"]
    names = [request["container_name"], *(options.get("aliases") or ())]
    nic = find_nic(PODMAN, request["network"]["name"], names, options.get("static_mac") or "")
    if other := set(options.get("static_ips") or ()) - set(nic.plain_addresses):
        raise DriverError(f"{min(other)} is not an address of {nic}. Remove --ip and --ip6, and set the address in ovn_instances.")
    create_interface(nic, options["interface_name"], netns)
    return nic


def _lend_from_pool(nics: list[ContainerNic], options: dict[str, Any], netns: str) -> ContainerNic:
    """Lend the requested address, or any free one. Podman's own allocation rotates through its whole range, so a pool could not grow."""
    hwaddr = options.get("static_mac") or ""
    if requested := options.get("static_ips"):
        nic = next((each for each in nics if set(requested) <= set(each.plain_addresses)), None)
        if nic is None:
            raise DriverError(
                f"pool {nics[0].pool} has no NIC with {' and '.join(requested)}. Use one of its fixed_addresses, or remove --ip and --ip6."
            )
        create_interface(find_pool_nic(nics, nic.ipv4, hwaddr), options["interface_name"], netns)
        return nic
    # A broken NIC is tried last, and reports its error.
    for nic, parent in sorted(read_parents(nics), key=lambda each: not each[1]):
        if nic.is_dynamic and not parent.get("promiscuity"):
            with suppress(NicInUse):  # a concurrent start took it
                create_interface(find_pool_nic(nics, nic.ipv4, hwaddr), options["interface_name"], netns, wait=False)
                return nic
    raise DriverError(pool_is_full(nics))


def teardown(request: dict[str, Any], netns: str) -> dict[str, Any]:
    """Release a container's NIC."""
    delete_interface(request["network_options"]["interface_name"], netns)
    return {}
