# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What each central host has to do for its databases to be members of one cluster.

It follows from what is on the hosts, never from their order in the inventory or from who is in the run: whoever decides anew, in the middle
of it or after a failure, comes to the rest of the same plan.
"""

from __future__ import annotations

from collections.abc import Iterator

from ..errors import Fault
from .faults import site_faults
from .site import Site, scheme, sites

FOUND, JOIN, ALONE = "found", "join", "alone"


def cluster_plan(
    looks: dict[str, dict | None], addresses: dict[str, str], running: list[str], tls: bool = False,
) -> tuple[list[Fault], dict[str, list[dict]]]:
    """What keeps the databases from being one cluster, and the steps of each host."""
    found = sites(looks, addresses, running, tls)
    return [fault for site in found for fault in site_faults(site)], {host: [step for site in found for step in host_steps(site, host)] for host in looks}


def host_steps(site: Site, host: str) -> Iterator[dict]:
    """Return the membership changes of one database on one host."""
    return (_steps if len(site.looks) > 1 else _alone)(site, host)


def _steps(site: Site, host: str) -> Iterator[dict]:
    ghosts = site.ghosts(host) if host in site.running and host in site.seen else []
    remotes = [look["address"] for _host, look in sorted(site.members.items())] or [site.addresses[site.bootstrap_host]]
    step = {"name": site.name, "action": "", "address": site.addresses[host], "remotes": [], "ghosts": ghosts, "member": site.teller}
    if host == site.bootstrap_host:
        yield {**step, "action": FOUND, "discard": site.discarded(host)}
    elif host in site.joining:
        # Members that all speak plain TCP have no keys yet. Who joins them does as they do, and changes with them.
        plain = all(scheme(each) == "tcp" for each in remotes)
        yield {
            **step, "action": JOIN, "discard": site.discarded(host), "remotes": remotes,
            "address": f"tcp{site.addresses[host][3:]}" if plain else site.addresses[host],
            "cluster_id": next((each["cluster_id"] for each in site.members.values() if each["cluster_id"]), None),
        }
    elif ghosts:
        yield step


def _alone(site: Site, host: str) -> Iterator[dict]:
    """The last member has its database for itself, and no port open for others."""
    if host in site.members and site.leader:
        yield {"name": site.name, "action": ALONE, "ghosts": []}


def restarts(looks: dict[str, dict | None], found: list[Site]) -> list[dict]:
    """The hosts of the run with the C(daemons) that do not know their options, in the order in which they may restart."""
    behind = {host: look["behind"] for host, look in looks.items() if look and look["behind"] and host in found[0].running}
    return [{"host": host, "daemons": behind[host]} for host in _followers_first(found) if host in behind]


def rejoins(found: list[Site]) -> list[dict]:
    """What a server speaks is part of its address: each host leaves, and joins the others as they are by then."""
    steps: dict[str, list[dict]] = {host: [] for host in _followers_first(found)}
    for site in found:
        addresses = {host: look["address"] for host, look in site.members.items()}
        for host in steps:
            if host in site.switching and len(site.looks) > 1:
                remotes = [address for other, address in addresses.items() if other != host]
                addresses[host] = site.addresses[host]
                steps[host].append({"name": site.name, "address": addresses[host], "remotes": remotes, "cluster_id": site.cluster_id})
    return [{"host": host, "databases": databases, "daemons": [each["name"] for each in databases]}
            for host, databases in steps.items() if databases]


def _followers_first(found: list[Site]) -> list[str]:
    return sorted(found[0].looks, key=lambda host: (sum(site.teller == host for site in found), host))
