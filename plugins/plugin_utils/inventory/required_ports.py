# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Derive from the inventory which ports each host must open for which other hosts."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from ipaddress import ip_address
from itertools import islice, permutations, product
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.places import ADMIN_PORT, CLUSTER_PORTS, PORTS
from ansible_collections.overlay.ovn.plugins.module_utils.firewall.ports import TUNNEL_PORTS
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import ADDRESS, facts_of, told

from ..runtime import run_state
from ..runtime.survey import HostVars
from .addresses import tunnel_addresses
from .lists import names

# Every host checks its tunnel ports for this many chassis, because all pairs would not scale.
MAX_SOURCES = 10
# By host: the source address of its route to each database address.
SOURCES: run_state.Key[dict[str, str]] = run_state.Key("run/database-sources")


def required_ports(
    hostvars: HostVars, chassis: Collection[str], central: Mapping[str, str], tls: bool, max_sources: int | None = MAX_SOURCES
) -> dict[str, dict[str, list[str]]]:
    """Return the ports by destination host and source address.

    `chassis` begins with the hosts that this run changes. `central` maps the central hosts to their addresses.
    """
    variables = {host: hostvars[host] for host in chassis}
    addresses = {host: names(tunnel_addresses(host, its)) for host, its in variables.items()}
    types = {host: str(told(its, "ovn_encap_type") or "geneve") for host, its in variables.items()}
    cluster = [f"{port}/tcp" for port in (*PORTS.values(), *CLUSTER_PORTS.values(), *([ADMIN_PORT] if tls else []))]
    required: dict[str, dict[str, list[str]]] = {}

    def require(host: str, sources: list[str], ports: list[str]) -> None:
        for source in filter(None, dict.fromkeys(sources)):
            required.setdefault(host, {}).setdefault(source, []).extend(ports)

    for host, peer in permutations(central, 2):
        require(host, [central[peer], reported_source(peer, central[host])], cluster)
    for host, peer in product(central, [each for each in chassis if each not in central]):
        require(host, database_sources(peer, variables[peer], central[host], addresses[peer][:1]), [f"{PORTS['OVN_Southbound']}/tcp"])
    for host, peer in product(chassis, islice(chassis, max_sources)):
        if host != peer:
            require(host, addresses[peer], [port for name, port in TUNNEL_PORTS.items() if name in types[host] and name in types[peer]][:1])
    return required


def save_sources(host: str, sources: Mapping[str, str | None]) -> None:
    """Save the source addresses that a host has reported. It has none for a database without a route."""
    if routed := {database: source for database, source in sources.items() if source}:
        run_state.save(SOURCES.of(host), {**run_state.load(SOURCES.of(host), {}), **routed})


def reported_source(host: str, database: str) -> str:
    """Return the address from which a host connects to a database, or an empty string if this run has not asked the host."""
    return run_state.load(SOURCES.of(host), {}).get(database, "")


def database_sources(host: str, variables: Mapping[str, Any], database: str, declared: list[str]) -> list[str]:
    """Return the addresses to admit for a host. Without its report, they are an estimate, which must not cause the deletion of a rule.

    `declared` is the host's address in the inventory. Unless facts show otherwise, it may be the one to which NAT translates the source.
    """
    reported, own = reported_source(host, database), facts_of(variables).get("all_ipv4_addresses")
    if not own or ":" in database or not ADDRESS.fullmatch(database):
        return [*declared, reported] if reported and reported not in declared else declared
    return [reported or min(own, key=lambda each: int(ip_address(each)) ^ int(ip_address(database)))]
