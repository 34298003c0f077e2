# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Combine the cluster_info results of all central hosts into one view per database. No I/O."""

from __future__ import annotations

from dataclasses import dataclass, field

from .files import CLUSTERED, STANDALONE
from .places import CLUSTER_PORTS
from .status import MEMBER


@dataclass
class Site:
    """One database on all central hosts.

    C(looks) holds each host's cluster_info result (None if unreachable), C(addresses) the desired RAFT addresses, and C(running) the hosts
    of this run.
    """

    name: str
    looks: dict[str, dict | None]
    addresses: dict[str, str]
    running: list[str]
    # The hosts that have TLS certificates.
    certified: frozenset[str] = frozenset()
    # The addresses that each host's firewall allows.
    admitted: dict[str, list[str]] = field(default_factory=dict)
    counted: list[dict] = field(default_factory=list)
    cluster_id: str = ""
    leader: str = ""
    teller: str = ""

    def __post_init__(self) -> None:
        """Take the member list from the leader, otherwise from a member that knows a leader. C(teller) is that host."""
        knowing = [(host, each) for host, each in self.seen.items() if is_working(each)]
        for host, each in sorted(knowing, key=lambda known: (known[1]["role"] != "leader", -known[1]["term"]))[:1]:
            self.counted, self.cluster_id, self.leader, self.teller = each["servers"], each["cluster_id"], each["leader"], host

    @property
    def seen(self) -> dict[str, dict]:
        return {host: look for host, look in self.looks.items() if look}

    @property
    def members(self) -> dict[str, dict]:
        """Return the hosts with a clustered database file, or none if no host has ever joined a cluster."""
        clustered = {host: look for host, look in self.seen.items() if look["model"] == CLUSTERED and not self.removed(look)}
        return clustered if any(look["cluster_id"] for look in clustered.values()) else {}

    def removed(self, look: dict) -> bool:
        """Return whether a file of this cluster can be discarded, because its server was removed or its log is corrupt."""
        ours = self.counted and look["cluster_id"] == self.cluster_id
        return bool(ours) and (bool(look.get("spoilt")) or not any(look["server_id"].startswith(each["id"]) for each in self.counted))

    @property
    def filled(self) -> list[str]:
        """Return the hosts with a standalone database that contains data."""
        return [host for host, look in self.seen.items() if look["model"] == STANDALONE and look["has_rows"]]

    @property
    def bootstrap_host(self) -> str:
        """Return the host that bootstraps the cluster, or an empty string if a cluster exists."""
        return "" if self.members else (self.filled or sorted(self.looks))[0]

    @property
    def joining(self) -> list[str]:
        return [host for host in self.seen if host not in self.members and host != self.bootstrap_host and host in self.running]

    @property
    def switching(self) -> list[str]:
        """Return the members that must switch between TCP and TLS."""
        return [host for host, look in self.members.items() if scheme(look["address"]) != scheme(self.addresses[host])]

    @property
    def failing(self) -> list[str]:
        """Return the hosts that the cluster lists but that are not working members."""
        counted = {self.host_of(each) for each in self.counted} or set(self.members)
        return [host for host in self.looks if host in counted and not (host in self.members and is_working(self.members[host]))]

    @property
    def has_quorum(self) -> bool:
        """Return whether a majority follows a leader. An isolated member still reports its last leader for up to two election timers."""
        working = {look["server_id"][:4] for look in self.members.values() if is_working(look)}
        return 2 * sum(each["connected"] or each["id"] in working for each in self.counted) > len(self.counted)

    def host_of(self, server: dict) -> str | None:
        """Return the inventory host of a RAFT server, regardless of its transport."""
        return next((host for host, address in self.addresses.items() if address[3:] == server["address"][3:]), None)

    def admits(self, member: str, host: str) -> bool:
        """Return whether the member's firewall already accepts the host."""
        return place_of(self.addresses[host]).strip("[]") in self.admitted[member]

    def discarded(self, host: str) -> str | None:
        """Return the server ID of the host's obsolete database file, if it has one."""
        return self.seen[host]["server_id"] or None if self.seen.get(host) else None

    def ghosts(self, host: str) -> list[str]:
        """Return the IDs of stale members that the cluster still lists at the host's address."""
        own = self.members.get(host, {}).get("server_id", "")
        return [each["id"] for each in self.counted if self.host_of(each) == host and not own.startswith(each["id"])]


def looks_of(results: list[dict]) -> dict[str, dict | None]:
    """Index loop results by host, with None for an unreachable host."""
    return {each["item"]: None if each.get("unreachable") else each for each in results}


def sites(
    looks: dict[str, dict | None],
    addresses: dict[str, str],
    running: list[str],
    tls: bool = False,
    ports: dict[str, int] | None = None,
) -> list[Site]:
    found = []
    certified = frozenset(host for host, look in looks.items() if look and look.get("has_certificate"))
    admitted = {host: look.get("admitted", []) for host, look in looks.items() if look}
    for name, port in (ports or CLUSTER_PORTS).items():
        own = {host: look and next(each for each in look["databases"] if each["name"] == name) for host, look in looks.items()}
        wanted = {host: f"{'ssl' if tls else 'tcp'}:{address}:{port}" for host, address in addresses.items()}
        found.append(Site(name, own, wanted, running, certified, admitted))
    return found


def is_working(look: dict) -> bool:
    return look["status"] == MEMBER and bool(look["leader"])


def scheme(address: str) -> str:
    return address.partition(":")[0]


def place_of(address: str) -> str:
    """Return ADDRESS from tcp:ADDRESS:PORT."""
    return address.partition(":")[2].rpartition(":")[0]
