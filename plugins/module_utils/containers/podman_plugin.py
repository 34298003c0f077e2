# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The netavark plugin for Podman, which runs once per request with JSON on its standard input and output."""

from __future__ import annotations

import json
import os
import sys
from typing import Any

from ..errors import OvnError
from .interfaces import configure_interface, create_interface, delete_interface
from .records import NO_PORTS, PODMAN, ContainerNic, DriverError, find_nic, read_nics
from .routing import add_routing_rules, resolvers, skip_unless_connected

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
    names = [request["container_name"], *(options.get("aliases") or ())]
    nic = find_nic(PODMAN, request["network"]["name"], names, options.get("static_mac") or "")
    if other := set(options.get("static_ips") or ()) - set(nic.plain_addresses):
        raise DriverError(f"{min(other)} is not an address of {nic}. Remove --ip and --ip6, and set the address in ovn_instances.")
    name = options["interface_name"]
    create_interface(nic, name, netns)
    try:
        configure_interface(nic, name, netns)
        add_routing_rules(nic, name, netns)
        servers = _resolvers(nic, netns)
    except OvnError:
        delete_interface(name, netns)
        raise
    subnets = [{"ipnet": nic.address(version), "gateway": nic.gateway(version) or None} for version in (4, 6) if nic.address(version)]
    return {"dns_server_ips": servers, "dns_search_domains": nic.search, "interfaces": {name: {"mac_address": nic.hwaddr, "subnets": subnets}}}


def _resolvers(nic: ContainerNic, netns: str) -> list[str]:
    """Podman joins the DNS servers of all networks in random order, so each list begins with the router of the instance's isolated network."""
    if nic.isolated:
        return list(nic.nameservers[:1] if nic.gateway(4) in nic.nameservers[:1] else nic.nameservers)
    first = resolvers([nic, *(each for each in read_nics(PODMAN) if each.instance == nic.instance and each.isolated)])[:1]
    for server in set(first).difference(nic.nameservers):
        skip_unless_connected(server, netns)
    return list(dict.fromkeys([*first, *nic.nameservers]))


def teardown(request: dict[str, Any], netns: str) -> dict[str, Any]:
    """Release a container's NIC."""
    delete_interface(request["network_options"]["interface_name"], netns)
    return {}
