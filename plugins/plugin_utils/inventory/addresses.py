# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Derive the addresses of hosts, including cloud hosts whose ansible_host is a public address that they do not have themselves.

A database must listen on an address of its host, so a central host falls back to its default address. Tunnels also work through NAT, but only
if both ends use their public addresses. A chassis therefore falls back only in a site whose databases do.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from ...module_utils.inventory.hosts import ADDRESS, address, facts_of, reached_by, system_id, told
from ..runtime import run_state

# The central hosts that do not use ansible_host, each with its address, which is empty if it is unknown.
CENTRAL_FALLBACKS: run_state.Key[dict[str, str]] = run_state.Key("detected/central-fallbacks")
# The chassis of the sites that have such a central host.
MAY_FALL_BACK: run_state.Key[bool] = run_state.Key("detected/may-fall-back")
# By host: the default tunnel address that the host reported.
TUNNEL_ADDRESS: run_state.Key[str] = run_state.Key("run/tunnel-address")


def connection_address(host: str, variables: Mapping[str, Any], setting: str) -> str:
    """Return ansible_host if it is an IPv4 address and `setting` does not replace it, and otherwise an empty string."""
    connection = str(reached_by(host, variables))
    return connection if told(variables, setting) is None and ADDRESS.fullmatch(connection) and ":" not in connection else ""


def central_fallbacks(
    connections: Mapping[str, str], configurations: Mapping[str, Mapping[str, Any]], explicit: Collection[str]
) -> dict[str, str]:
    """Return CENTRAL_FALLBACKS. An unreachable host has the one member address that is neither another host's nor `explicit` in the inventory."""
    found = {host: each["address"] for host, each in configurations.items() if each.get("address") not in (None, connections.get(host))}
    members = {member for each in configurations.values() for member in each.get("members", ())}
    unknown = [host for host, connection in connections.items() if found and host not in configurations and connection not in members]
    unclaimed = members - {*found.values(), *connections.values(), *explicit}
    return {**found, **dict.fromkeys(unknown, min(unclaimed) if len(unknown) == len(unclaimed) == 1 else "")}


def _default_tunnel_address(host: str, variables: Mapping[str, Any]) -> str:
    """Without a report or facts, the address of a host that may fall back is unknown, as if ansible_host were a DNS name."""
    if not (connection := connection_address(host, variables, "ovn_encap_ip")):
        return address(reached_by(host, variables), variables)
    if reported := run_state.load(TUNNEL_ADDRESS.of(host)):
        return reported
    doubtful = connection not in facts_of(variables).get("all_ipv4_addresses", ()) and run_state.load(MAY_FALL_BACK.of(host))
    return address("", variables) if doubtful else connection


def tunnel_addresses(host: str, variables: Mapping[str, Any]) -> list[str]:
    """Return the tunnel endpoint addresses of a host, or an empty list if they are not known yet."""
    given = told(variables, "ovn_encap_ip")
    if given is None:
        given = _default_tunnel_address(host, variables)
    return [each for each in (given if isinstance(given, list) else [given]) if each]


def chassis_identities(
    hostvars: Mapping[str, Mapping[str, Any]], hosts: Iterable[str], running: Collection[str] = ()
) -> list[dict[str, Any]]:
    """Return the host name, system ID and tunnel addresses of each chassis, and whether it is in `running`."""
    running = set(running)
    return [
        {"host": host, "system_id": system_id(host, variables), "encap_ips": tunnel_addresses(host, variables), "running": host in running}
        for host, variables in ((host, hostvars[host]) for host in hosts)
    ]
