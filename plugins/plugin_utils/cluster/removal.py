# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan the removal of working or dead members from the RAFT clusters."""

from __future__ import annotations

from collections.abc import Iterator

from ...module_utils.cluster.files import CLUSTERED, STANDALONE
from ...module_utils.cluster.site import Site, is_working, place_of, sites
from ...module_utils.errors import Fault

PATH = "ovn_hosts"


def cluster_removal(
    looks: dict[str, dict | None],
    addresses: dict[str, str],
    asked: list[str],
) -> tuple[list[Fault], list[str], list[dict]]:
    """Return errors, the central hosts to remove, and the removal steps.

    C(asked) contains host names, or addresses of hosts that are no longer in the inventory.
    """
    places = {addresses.get(each, each) for each in asked}
    places |= {f"[{place}]" for place in places if ":" in place}
    leaving = [host for host in looks if host in asked or addresses[host] and addresses[host] in places]
    staying = {host: look for host, look in looks.items() if host not in leaving}
    found = sites(staying, addresses, [])
    servers = {site.name: [each for each in site.counted if place_of(each["address"]) in places] for site in found}
    faults = list(_unknown_host_errors(asked, addresses, {place_of(each["address"]) for site in found for each in site.counted}))
    if not faults and not staying:
        faults = [
            Fault(
                PATH,
                (
                    "no central host would remain, and all data would be lost. "
                    "To delete the whole site, run the overlay.ovn.teardown playbook with -e ovn_teardown_central=true."
                ),
            )
        ]
    faults = faults or [
        Fault(site.name, text)
        for site in found
        for text in (*_quorum_errors(site, servers[site.name]), *_unreplicated_data_errors(site, {host: looks[host] for host in leaving}))
    ]
    return faults, leaving, [step for site in found for step in _steps(site, servers[site.name])]


def _unknown_host_errors(asked: list[str], addresses: dict[str, str], counted: set[str]) -> Iterator[Fault]:
    if not asked:
        yield Fault(PATH, f"no host was selected. Use -e ovn_hosts=HOST[,HOST]. The central hosts are {', '.join(addresses)}.")
    for each in asked:
        if addresses.get(each) == "":
            yield Fault(
                PATH,
                (
                    f"{each} is unreachable, and the inventory does not give its IP address. Pass the address instead of the name. "
                    f"Member addresses: {', '.join(sorted(counted)) or 'none'}."
                ),
            )
        if each not in addresses and not {each, f"[{each}]"} & {*addresses.values(), *counted}:
            yield Fault(
                PATH,
                (
                    f"{each} is neither a central host nor the address of a RAFT member. The central hosts are {', '.join(addresses)}. "
                    f"Member addresses: {', '.join(sorted(counted)) or 'none'}."
                ),
            )


def _quorum_errors(site: Site, going: list[dict]) -> Iterator[str]:
    """Yield errors unless the cluster has a quorum both before and after the removal."""
    if not site.leader:
        yield (
            "there is no cluster with a leader on the remaining hosts. "
            "Removing a member requires a quorum, so start the other members first. "
            "If they are permanently lost, run the overlay.ovn.central_recover playbook."
        )
        return
    others = [each for each in site.counted if each not in going]
    # Only the leader detects an unresponsive server, and the leader may be one of the members being removed.
    ailing = {host for host, look in site.seen.items() if not is_working(look)}
    working = [each for each in others if each["connected"] and site.host_of(each) not in ailing]
    if 2 * len(working) <= len(others):
        yield (
            f"only {len(working)} of the {len(others)} remaining members are working, too few for a quorum. "
            "Start or remove the members that are down first."
        )


def _unreplicated_data_errors(site: Site, leaving: dict[str, dict | None]) -> Iterator[str]:
    """Yield errors for departing hosts whose databases hold data that exists nowhere else."""
    for host, look in leaving.items():
        own = next((each for each in look["databases"] if each["name"] == site.name), None) if look else None
        is_other = own and own["model"] == CLUSTERED and own["cluster_id"] and site.cluster_id not in ("", own["cluster_id"])
        if own and (is_other or own["model"] == STANDALONE and own["has_rows"]):
            yield (
                f"the database on {host} has data that is not in the remaining cluster. Removing the host would delete that data. "
                "If you do not need the data, stop ovn-central on that host and move the database file away."
            )


def _steps(site: Site, going: list[dict]) -> Iterator[dict]:
    """Yield removal steps: dead members first, to keep the quorum, and the leader last, because that causes an election."""
    for each in sorted(going, key=lambda each: (each["connected"], each["id"] == site.leader)):
        yield {"name": site.name, "server_id": each["id"], "address": each["address"], "member": site.teller}
