# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find conditions that prevent the central hosts from forming one RAFT cluster without data loss. No I/O."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from ..errors import Fault
from .files import ABSENT, DAMAGED
from .site import Site, is_working, place_of, scheme

RECOVER = "run the overlay.ovn.central_recover playbook with -e ovn_central_confirm=true, and then the overlay.ovn.site playbook"


def site_faults(site: Site) -> list[Fault]:
    return [Fault(site.name, text) for text in (_faults(site) if len(site.looks) > 1 else _alone(site))]


def _alone(site: Site) -> Iterator[str]:
    """Yield an error if the only central host is still in a cluster with other servers."""
    others = [each["address"] for look in site.seen.values() for each in look["servers"] if not site.host_of(each)]
    if others:
        yield (
            f"the database on {_and(site.looks)} is in a cluster with {_and(others)}, but the group ovn_central has no other host. "
            f"Add the missing hosts to the group, or remove them permanently: run {_removal(others)}."
        )


def _faults(site: Site) -> Iterator[str]:
    yield from _of_files(site)
    yield from _of_clusters(site)
    yield from _of_beginnings(site)
    yield from _of_tls(site)
    if not site.bootstrap_host and not site.leader and site.joining and all(look["running"] for look in site.members.values()):
        yield (
            f"{_and(site.joining)} cannot join: the cluster of {_and(site.members)} has no leader, because too few members are connected "
            "for a quorum. Start the other members and check the network between them. "
            "If they are permanently lost, run the overlay.ovn.central_recover playbook."
        )


def _of_files(site: Site) -> Iterator[str]:
    corrupt = [host for host, look in site.members.items() if look.get("spoilt")]
    if 2 * len(corrupt) >= len(site.looks):
        yield (
            f"the RAFT logs on {_and(corrupt)} are corrupt, and the other members are too few for a quorum. "
            "Run the overlay.ovn.central_recover playbook to rebuild the cluster from the remaining data. The most recent changes may be lost."
        )
    for host, look in site.seen.items():
        if look["model"] == DAMAGED:
            yield f"the database file on {host} is corrupt. {_damage_remedy(site)}"
    if moved := _moved(site):
        changes = "; ".join(
            f"the server on {host} is known as {site.members[host]['address']} in its cluster, but the inventory gives {site.addresses[host]}"
            for host in moved
        )
        yield f"{changes}. A RAFT member cannot change its address. {_move_remedy(site)}"


def _moved(site: Site) -> list[str]:
    """Return the members whose address differs from the inventory."""
    return [host for host, look in site.members.items() if site.host_of(look) != host]


def _can_rejoin(site: Site) -> bool:
    """Return whether the working members that keep their addresses are a quorum. Only then may the others give up their files."""
    intact = [host for host, look in site.members.items() if is_working(look) and site.host_of(look) == host]
    return 2 * len(intact) > len(site.counted)


def _damage_remedy(site: Site) -> str:
    if _can_rejoin(site) or site.filled and not site.members:
        return "Move the file away and run the overlay.ovn.site playbook to rejoin the host."
    if site.members:
        return f"Keep all database files. Start the members that are down. If that does not restore the quorum, {RECOVER}."
    return (
        "No reachable host has the data. Restore a backup with the overlay.ovn.central_restore playbook. "
        "Only if you want empty databases, move the file away."
    )


def _move_remedy(site: Site) -> str:
    if _can_rejoin(site):
        return (
            f"Revert ovn_central_address, or stop ovn-central on {_and(_moved(site))} and move the database file away so that it rejoins."
        )
    if site.has_quorum:
        return (
            "Keep all database files. Revert ovn_central_address, then change one member at a time: remove it with the "
            "overlay.ovn.central_remove playbook, and add it with its new address."
        )
    return f"Keep all database files. Restore the previous addresses or, to use the new ones, {RECOVER}."


def _of_clusters(site: Site) -> Iterator[str]:
    clusters: dict[str, list[str]] = {}
    servers: dict[str, list[str]] = {}
    for host, look in site.members.items():
        servers.setdefault(look["server_id"], []).append(host)
        if look["cluster_id"]:
            clusters.setdefault(look["cluster_id"], []).append(host)
    if len(clusters) > 1:
        which = "; ".join(f"{name} on {_and(hosts)}" for name, hosts in clusters.items())
        yield (
            f"there are {len(clusters)} clusters: {which}. Decide which one has the correct data. "
            "On the hosts of the other clusters, stop ovn-central and move the database file away, then run the overlay.ovn.site playbook."
        )
    for name, hosts in servers.items():
        if len(hosts) > 1:
            yield (
                f"the database files on {_and(hosts)} have the same server ID, {name}. One file is a copy of another. "
                "Move the copied file away, then run the overlay.ovn.site playbook to rejoin its host."
            )
    if site.members and site.filled:
        yield (
            f"{_and(site.filled)} has a standalone database with data, which would be lost by joining the cluster of "
            f"{_and(site.members)}. If you do not need the data, stop ovn-central on that host and move the database file away."
        )
    needed = [] if _can_rejoin(site) else [site.members[host]["address"] for host in _moved(site)]
    for each in site.counted:
        if not site.host_of(each) and each["address"] not in needed:
            yield (
                f"the cluster lists the server {each['id']} at {each['address']}, which is not a host of the group ovn_central. "
                f"Add the host to the group, or remove it permanently: run {_removal([each['address']])}."
            )


def _of_beginnings(site: Site) -> Iterator[str]:
    if not site.bootstrap_host:
        return
    unseen = [host for host, look in site.looks.items() if not look]
    fileless = [host for host, look in site.seen.items() if look["status"] and look["model"] == ABSENT]
    if fileless:
        yield (
            f"the database files on {_and(fileless)} are missing, and the running servers hold the only copy of the data. "
            "Do not stop the servers. Run the overlay.ovn.backup playbook, then the overlay.ovn.central_restore playbook."
        )
    elif len(site.filled) > 1:
        yield (
            f"{_and(site.filled)} each have a standalone database with data, and these databases cannot be merged into one cluster. "
            "Choose the host whose data you want to keep. On the other hosts, stop ovn-central and move the database file away."
        )
    elif unseen:
        yield f"{_and(unseen)} cannot be reached and may hold existing databases. All central hosts must be reachable to bootstrap a cluster."
    elif site.bootstrap_host not in site.running:
        yield f"there is no cluster yet. It must be bootstrapped on {site.bootstrap_host}, which this run excludes. Run the playbook without --limit."


def _of_tls(site: Site) -> Iterator[str]:
    missing = [host for host in site.looks if host not in site.running or host not in site.seen]
    new = [host for host in site.joining if site.members and not site.ghosts(host)]
    left_out = [host for host in site.members if host not in site.running and not all(site.admits(host, each) for each in new)]
    if site.switching and missing:
        yield (
            f"changing ovn_tls switches the cluster between TCP and TLS, but this run does not reach {_and(missing)}. "
            "All members must change together. Run the playbook without --limit when all central hosts are reachable."
        )
    elif new and site.switching and scheme(site.addresses[new[0]]) == "tcp" and not site.certified.issuperset(new):
        yield (
            f"{_and(new)} cannot join over plain TCP while the cluster uses TLS. "
            "First apply ovn_tls: false to the existing hosts, then add the new hosts in a second run."
        )
    elif new and left_out and scheme(site.addresses[new[0]]) == "ssl":
        yield (
            f"{_and(new)} cannot join the cluster: the firewalls of {_and(left_out)} must be updated, but this run excludes those hosts. "
            "Run the playbook without --limit."
        )


def _removal(servers: list[str]) -> str:
    """Describe the central_remove run that removes these servers."""
    return "the overlay.ovn.central_remove playbook with -e ovn_hosts=" + ",".join(place_of(each).strip("[]") for each in servers)


def _and(names: Iterable[str]) -> str:
    return " and ".join(names)
