# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the firewalls that drop packets between the ports of a Linux bridge.

With br_netfilter, which Docker can load, bridged IP packets pass the host's forward chains. ARP still works.
"""

from __future__ import annotations

import shlex
from collections.abc import Collection, Iterable, Iterator
from typing import NamedTuple

from ....firewall.rules import IPTABLES, Packet, Table, read_iptables
from ...links.files import read_text
from ...links.links import SYSCTLS
from .drops import NFT_FAMILIES, chain_remedy, nft_chains


class Blockage(NamedTuple):
    """A firewall that drops bridged packets. That is `certain` if none of its rules can accept a new connection."""

    problem: str
    remedy: str
    certain: bool


def filters_bridges(version: int) -> bool:
    """Return whether br_netfilter is enabled for an IP version."""
    return read_text(f"{SYSCTLS}/net/bridge/bridge-nf-call-{IPTABLES[version]}").strip() == "1"


def bridged_packet(bridge: str, version: int) -> Packet:
    """Return the first packet of a connection between two ports of a bridge."""
    return {"nfproto": f"ipv{version}", "state": "new", "iifname": bridge, "oifname": bridge, "--physdev-is-bridged": ""}


def blockages(bridge: str, versions: Iterable[int], docker_versions: Collection[int] = ()) -> Iterator[Blockage]:
    """Yield the firewalls that drop untagged packets of these IP versions. Assume that the rules for `docker_versions` exist."""
    for version in filter(filters_bridges, versions):
        packet = bridged_packet(bridge, version)
        for name, table, chain, remedy in _forward_chains(bridge, version, version in docker_versions):
            if table.drops(chain, packet):
                certain = table.always_drops(chain, packet)
                yield Blockage(
                    f"{name} {'drops' if certain else 'can drop'} the IPv{version} packets between OVN and the other ports of {bridge}, "
                    "because br_netfilter is enabled",
                    remedy,
                    certain,
                )


def _forward_chains(bridge: str, version: int, docker_firewall: bool) -> Iterator[tuple[str, Table, str, str]]:
    """Yield the firewall's name, the table, the chain and the remedy for each chain that filters forwarded packets."""
    table, device = read_iptables(version), shlex.quote(bridge)
    by_policy = table.policies.get("FORWARD") == "drop"
    if docker_firewall and by_policy:
        table.policies["FORWARD"] = "accept"
    manual = f"now and after every reboot, run: {IPTABLES[version]} -I FORWARD -i {device} -o {device} -j ACCEPT"
    if table.is_ufw:
        yield "ufw", table, "FORWARD", f"To allow them, run: ufw route allow in on {device} out on {device}"
    elif table.is_docker and by_policy and not docker_firewall:
        yield (
            "Docker's firewall",
            table,
            "FORWARD",
            f"Run the overlay.ovn.site playbook with ovn_docker_firewall: true. To allow them yourself, {manual}",
        )
    else:
        yield IPTABLES[version], table, "FORWARD", f"To allow them, {manual}"
    for chain, rules in nft_chains({version: table}, ("forward",)):
        if chain["family"] in ("inet", NFT_FAMILIES[version]):
            remedy = chain_remedy(chain, [f'iifname "{bridge}" oifname "{bridge}"'], [f"-i {device} -o {device}"])
            yield f"the nftables table {chain['family']} {chain['table']}", rules, chain["name"], remedy
