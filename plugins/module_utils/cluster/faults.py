# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What keeps the databases of central hosts from being one cluster without a loss. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from ..errors import Fault
from .files import ABSENT, DAMAGED
from .site import Site, place_of, scheme


def site_faults(site: Site) -> list[Fault]:
    return [Fault(site.name, text) for text in (_faults(site) if len(site.looks) > 1 else _alone(site))]


def _alone(site: Site) -> Iterator[str]:
    """One host has a database for itself, unless that is of a cluster."""
    others = [each["address"] for look in site.seen.values() for each in look["servers"] if not site.host_of(each)]
    if others:
        yield (f"the database of {_and(site.looks)} is in a cluster with {_and(others)}, but ovn_central has no other host. Add "
               f"{'it' if len(others) == 1 else 'them'}, or take {'it' if len(others) == 1 else 'them'} out for good: {_removal(others)}.")


def _faults(site: Site) -> Iterator[str]:
    yield from _of_files(site)
    yield from _of_clusters(site)
    yield from _of_beginnings(site)
    yield from _of_tls(site)
    if not site.founder and not site.leader and site.joining and all(look["running"] for look in site.members.values()):
        yield (f"{_and(site.joining)} cannot join: the cluster of {_and(site.members)} has no leader, as too few of its servers reach each "
               "other. Start the others, or see what keeps them apart. Where they are lost for good: the playbook central_recover.")


def _of_files(site: Site) -> Iterator[str]:
    spoilt = [host for host, look in site.members.items() if look.get("spoilt")]
    if 2 * len(spoilt) >= len(site.looks):
        yield (f"no server starts with the files on {_and(spoilt)}, whose logs contradict themselves, and the others are too few to elect a "
               "leader. The playbook central_recover begins anew with the rows that are there; changes that were committed last may be lost.")
    for host, look in site.seen.items():
        if look["model"] == DAMAGED:
            yield f"the file on {host} is no database that can be read. Move it away, and the host joins anew."
        elif host in site.members and site.host_of(look) != host:
            yield (f"the server of {host} is known as {look['address']} to its cluster, and would be {site.addresses[host]} now. A server "
                   "keeps its address: set ovn_central_address back, or move the file away, and the host joins anew.")


def _of_clusters(site: Site) -> Iterator[str]:
    clusters: dict[str, list[str]] = {}
    servers: dict[str, list[str]] = {}
    for host, look in site.members.items():
        servers.setdefault(look["server_id"], []).append(host)
        if look["cluster_id"]:
            clusters.setdefault(look["cluster_id"], []).append(host)
    if len(clusters) > 1:
        which = "; ".join(f"{name} on {_and(hosts)}" for name, hosts in clusters.items())
        yield (f"there are {len(clusters)} clusters: {which}. Only you know whose rows are right: on the hosts of the others, stop "
               "ovn-central and move the file away, and they join.")
    for name, hosts in servers.items():
        if len(hosts) > 1:
            yield f"{_and(hosts)} have the file of one server, {name}. Move it away on the host that it was copied to, which then joins."
    if site.members and site.filled:
        yield (f"{_and(site.filled)} has rows of its own beside the cluster of {_and(site.members)}, and would lose them by joining. Where "
               "nobody needs them, stop ovn-central there and move the file away.")
    for each in site.counted:
        if not site.host_of(each):
            yield (f"the cluster counts the server {each['id']} at {each['address']}, which no host of ovn_central has. Add its host, or "
                   f"take it out for good: {_removal([each['address']])}.")


def _of_beginnings(site: Site) -> Iterator[str]:
    if not site.founder:
        return
    unseen = [host for host, look in site.looks.items() if not look]
    fileless = [host for host, look in site.seen.items() if look["status"] and look["model"] == ABSENT]
    if fileless:
        yield (f"the files on {_and(fileless)} are gone, and the servers that still run there have the only rows. Do not stop them: run the "
               "playbook backup, then central_restore.")
    elif len(site.filled) > 1:
        yield (f"{_and(site.filled)} each have rows of their own, and a cluster can begin with those of one. On the others, stop "
               "ovn-central and move the file away.")
    elif unseen:
        yield f"{_and(unseen)} cannot be reached, and may have the databases. A cluster begins when all its hosts can be looked at."
    elif site.founder not in site.running:
        yield f"there is no cluster yet. It begins on {site.founder}, which this run leaves out: run it without --limit."


def _of_tls(site: Site) -> Iterator[str]:
    missing = [host for host in site.looks if host not in site.running or host not in site.seen]
    new = [host for host in site.joining if site.members and not site.ghosts(host)]
    left_out = [host for host in site.members if host not in site.running and not all(site.admits(host, each) for each in new)]
    if site.switching and missing:
        yield (f"ovn_tls is another than the cluster has, and this run does not reach {_and(missing)}. The members change together: run it "
               "without --limit, when all central hosts answer.")
    elif new and site.switching and scheme(site.addresses[new[0]]) == "tcp" and not site.certified.issuperset(new):
        yield f"{_and(new)} cannot join in plain TCP while the cluster speaks TLS. Change ovn_tls in one run, and add hosts in another."
    elif new and left_out and scheme(site.addresses[new[0]]) == "ssl":
        yield f"{_and(new)} cannot join: the firewalls of {_and(left_out)} have to let it in, and this run leaves these out. Run it without --limit."


def _removal(servers: list[str]) -> str:
    """The playbook that takes out hosts which the inventory has no more."""
    return "the playbook central_remove with -e ovn_hosts=" + ",".join(place_of(each).strip("[]") for each in servers)


def _and(names) -> str:
    return " and ".join(names)
