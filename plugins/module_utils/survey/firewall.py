# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn about ports that the host's firewall blocks, and find the firewalls that certainly block a tunnel."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from typing import Any

from ..firewall.firewalld import firewalld_warnings, has_only_zones
from ..firewall.ports import ufw_command
from ..firewall.rules import IPTABLES, Packet, Table, read_iptables
from ..firewall.ufw import incoming_packets, ufw_warnings
from ..host.bridge.firewall.drops import NFT_FAMILIES, chain_remedy, nft_chains
from ..run import Task
from ..system.commands import CommandError

ARGUMENTS = {"ports": {"type": "dict", "required": True}}
# Ports by source address.
Ports = Mapping[str, Collection[str]]


def _result(warnings: list[str]) -> dict[str, Any]:
    return {"changed": False, "firewalls": warnings, "warnings": warnings}


def run_firewall(params: dict[str, Any], _check_mode: bool) -> dict[str, Any]:
    """Return the warnings about `ports`, and each firewall that is `blocking` some of the `tunnels`, with the remedy."""
    ports, tunnels = params["ports"], params["tunnels"]
    found = [*_closed_in_tables(tunnels, ports), *_closed_in_firewalld(tunnels, ports)]
    blocking = [{"firewall": firewall, "remedy": remedy} for firewall, remedy in found]
    return {**_result(ufw_warnings(ports) + firewalld_warnings(ports)), "blocking": blocking}


def _closed_in_firewalld(tunnels: Ports, ports: Ports) -> Iterator[tuple[str, str]]:
    """The remedy also opens the other ports of the same sources."""
    with suppress(CommandError):
        if any("run: " in each for each in firewalld_warnings(tunnels)) and has_only_zones():
            for warning in firewalld_warnings({source: ports[source] for source in tunnels}):
                yield "firewalld", f"To allow the traffic, run: {warning.rpartition('run: ')[2]}"


def _closed_in_tables(tunnels: Ports, ports: Ports) -> Iterator[tuple[str, str]]:
    tables = {version: read_iptables(version) for version in IPTABLES} if tunnels else {}
    chains = list(nft_chains(tables, ("input",))) if tunnels else []
    for source, own in tunnels.items():
        version = 6 if ":" in source else 4
        for packet in incoming_packets(source, own).values():
            protocol, number = packet["l4proto"], packet["dport"]
            match = f"-s {source} -p {protocol} --dport {number}"
            if _always_drops(tables[version], "INPUT", packet, version):
                if tables[version].is_ufw:
                    yield "ufw", f"To allow the traffic, run: {ufw_command(source, ports[source])}"
                else:
                    program = IPTABLES[version]
                    yield program, f"To allow the traffic, now and after every reboot, run: {program} -I INPUT {match} -j ACCEPT"
            for chain, table in chains:
                if chain["family"] in ("inet", NFT_FAMILIES[version]) and _always_drops(table, chain["name"], packet, version):
                    rule = f"{NFT_FAMILIES[version]} saddr {source} {protocol} dport {number}"
                    yield f"the nftables table {chain['family']} {chain['table']}", chain_remedy(chain, [rule], [match])


def _always_drops(table: Table, chain: str, packet: Packet, version: int) -> bool:
    """The destination is left open, because the tunnel address need not be the source address of the route."""
    known = {key: value for key, value in packet.items() if value and key != "daddr"}
    return table.always_drops(chain, {**known, "nfproto": f"ipv{version}"})


TASKS = {
    "ufw": Task(ARGUMENTS, lambda params, _check_mode: _result(ufw_warnings(params["ports"]))),
    "firewall": Task({**ARGUMENTS, "tunnels": {"type": "dict", "default": {}}}, run_firewall),
}
