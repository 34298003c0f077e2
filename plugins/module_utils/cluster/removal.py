# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Which servers the clusters of the databases are to count no longer, so that their hosts can go. These may be dead."""

from __future__ import annotations

from collections.abc import Iterator

from ..errors import Fault
from .files import CLUSTERED, STANDALONE
from .site import Site, is_working, place_of, sites

PATH = "ovn_hosts"


def cluster_removal(
    looks: dict[str, dict | None], addresses: dict[str, str], asked: list[str],
) -> tuple[list[Fault], list[str], list[dict]]:
    """What is against it, the central hosts that go, and the servers with the host that lets each of them go.

    Hosts are asked for by name, or by address when they are in the inventory no more.
    """
    places = {addresses.get(each, each) for each in asked}
    places |= {f"[{place}]" for place in places if ":" in place}
    leaving = [host for host in looks if host in asked or addresses[host] and addresses[host] in places]
    staying = {host: look for host, look in looks.items() if host not in leaving}
    found = sites(staying, addresses, [])
    servers = {site.name: [each for each in site.counted if place_of(each["address"]) in places] for site in found}
    faults = list(_of_words(asked, addresses, {place_of(each["address"]) for site in found for each in site.counted}))
    if not faults and not staying:
        faults = [Fault(PATH, "no central host would stay, and all rows would be lost. To take everything away: the playbook teardown with "
                              "-e ovn_teardown_central=true.")]
    faults = faults or [Fault(site.name, text) for site in found for text in (
        *_of_site(site, servers[site.name]), *_of_strangers(site, {host: looks[host] for host in leaving}))]
    return faults, leaving, [step for site in found for step in _steps(site, servers[site.name])]


def _of_words(asked: list[str], addresses: dict[str, str], counted: set[str]) -> Iterator[Fault]:
    if not asked:
        yield Fault(PATH, f"no host is named. Say which are to go: -e ovn_hosts=HOST[,HOST]; the central hosts are {', '.join(addresses)}.")
    for each in asked:
        if addresses.get(each) == "":
            yield Fault(PATH, f"{each} does not answer, and the inventory has no address for it by which the clusters would know it. Say the "
                              f"address instead; there are servers at {', '.join(sorted(counted)) or 'no address'}.")
        if each not in addresses and not {each, f"[{each}]"} & {*addresses.values(), *counted}:
            yield Fault(PATH, f"{each} is no central host, and no server of the databases is there. The central hosts are "
                              f"{', '.join(addresses)}; the clusters have servers at {', '.join(sorted(counted)) or 'no address'}.")


def _of_site(site: Site, going: list[dict]) -> Iterator[str]:
    """A cluster lets servers go while more than half of them work, and goes on only if more than half of the others do."""
    if not site.leader:
        yield ("there is no cluster with a leader on the hosts that stay. Where there is one, more than half of its servers must run and reach "
               "each other: start them first. Where they are lost for good: the playbook central_recover.")
        return
    others = [each for each in site.counted if each not in going]
    # Only a leader notices a server that hangs, and that may be one of those that go.
    ailing = {host for host, look in site.seen.items() if not is_working(look)}
    working = [each for each in others if each["connected"] and site.host_of(each) not in ailing]
    if 2 * len(working) <= len(others):
        yield (f"of the {len(others)} servers that would stay only {len(working)} work, too few for a leader. Start the others first, or "
               "let those go that are dead.")


def _of_strangers(site: Site, leaving: dict[str, dict | None]) -> Iterator[str]:
    """The databases are deleted where hosts leave: none may have rows that are nowhere else."""
    for host, look in leaving.items():
        own = next((each for each in look["databases"] if each["name"] == site.name), None) if look else None
        is_other = own and own["model"] == CLUSTERED and own["cluster_id"] and site.cluster_id not in ("", own["cluster_id"])
        if own and (is_other or own["model"] == STANDALONE and own["has_rows"]):
            yield (f"{host} has rows of its own, which are not in the cluster of the hosts that stay, and would be deleted. Where nobody needs "
                   "them, stop ovn-central there and move the file away.")


def _steps(site: Site, going: list[dict]) -> Iterator[dict]:
    """The dead go first, as the living are needed for that, and the leader last, as the others elect another one then."""
    for each in sorted(going, key=lambda each: (each["connected"], each["id"] == site.leader)):
        yield {"name": site.name, "server_id": each["id"], "address": each["address"], "member": site.teller}
