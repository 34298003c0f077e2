# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Select the pairs of chassis whose tunnels the status playbook tests. Their number grows linearly with the hosts and NICs."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from .site import Site


def select_peers(site: Site, count: int) -> dict[str, list[str]]:
    """Return the peers of each chassis in service, or an empty dictionary if all pairs are tested. Both ends of a pair list each other."""
    chassis = sorted(site.in_service)
    if not count or len(chassis) <= count + 1:
        return {}
    peers: dict[str, set[str]] = {name: set() for name in chassis}
    for one, other in (*_spread(chassis, count), *_within_networks(site)):
        if one != other:
            peers[one].add(other)
            peers[other].add(one)
    return {name: sorted(found) for name, found in peers.items()}


def _spread(chassis: Sequence[str], count: int) -> Iterator[tuple[str, str]]:
    """Pair each chassis with `count` others at even distances, because hosts with similar names often share a rack."""
    for step in range((count + 1) // 2):
        distance = 1 + step * (len(chassis) - 1) // count
        yield from zip(chassis, [*chassis[distance:], *chassis[:distance]])


def _within_networks(site: Site) -> Iterator[tuple[str, str]]:
    """Pair each chassis with its neighbors in each network, whose MTU the path must carry, and each NIC's chassis with its active gateway."""
    members = {name: {each["name"] for each in network["chassis"]} for name, network in site.networks.items()}
    for nic in site.info.get("nics", ()):
        members.setdefault(nic["network"], set()).add(nic["chassis"])
        if (
            nic["chassis"] in site.in_service
            and (gateway := site.networks.get(nic["network"], {}).get("active_chassis")) in site.in_service
        ):
            yield nic["chassis"], str(gateway)
    for names in set(map(frozenset, members.values())):
        yield from _spread(sorted(names & site.in_service.keys()), 2)


def not_checked(site: Site) -> Iterator[str]:
    """Yield a description of the sample, unless it covers all pairs."""
    tested, total = sum(map(len, site.tunnel_sample.values())) // 2, len(site.tunnel_sample) * (len(site.tunnel_sample) - 1) // 2
    if tested < total:
        yield (
            f"test frames and path MTU between {total - tested} of {total} pairs of chassis: each chassis was tested with its active gateways, "
            "its neighbors by name in each network, and peers across the site. tunnel_sample in the JSON report lists the tested pairs. "
            "To test all pairs, set ovn_status_tunnel_peers to 0"
        )
