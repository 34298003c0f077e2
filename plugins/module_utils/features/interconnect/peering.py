# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Peerings between networks of different sites: names, transit addresses and validation. No I/O."""

from __future__ import annotations

import hashlib
import ipaddress
import json
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ...errors import Fault, InvalidInput
from ...model.marks import SITE_MARK
from ...network.base.addresses import Prefix

OPTIONS: dict[str, dict[str, Any]] = {
    "network": {"type": "str", "required": True},
    "target_site": {"type": "str", "required": True},
    "target_network": {"type": "str", "required": True},
    "target_subnets": {"type": "list", "elements": "str"},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
}
SITE_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_-]{0,62}")
# Only the two transit routers of a peering see these subnets, so all peerings can use the same ones. ovn-ic rejects link-local IPv6 next hops.
TRANSIT_ADDRESSES = ("169.254.100.{}/30", "fd42:6f76:6e69:6300::{}/64")
# The external_ids of the transit switches, by switch name.
Switches = Mapping[str, Mapping[str, str]]


@dataclass(frozen=True)
class Peering:
    """One site's side of a peering. C(subnets) are the local prefixes that the site has published, and C(path) is the option path."""

    site: str
    network: str
    target_site: str
    target_network: str
    target_subnets: tuple[Prefix, ...] = ()
    subnets: tuple[Prefix, ...] = ()
    origin: str = ""
    path: str = field(default="", compare=False)

    @property
    def switch(self) -> str:
        """The name of the transit switch, which is the same in both sites. The hash keeps names with hyphens unambiguous."""
        ends = sorted([(self.site, self.network), (self.target_site, self.target_network)])
        label = re.sub(r"[^A-Za-z0-9_.-]", "_", "-".join(ends[0] + ends[1]))
        return f"overlay-ts-{label}-{hashlib.sha256(json.dumps(ends).encode()).hexdigest()[:8]}"

    @property
    def base(self) -> str:
        """The prefix of this site's row names. Row UUIDs derive from names, and ovn-ic needs different router UUIDs in each site."""
        return f"{self.switch}-{self.site}"

    @property
    def number(self) -> int:
        """The host part of this site's transit addresses. It follows from the site names, so concurrent runs cannot pick the same one."""
        return 1 if self.site < self.target_site else 2

    def stored(self) -> str:
        """Return the JSON that is stored on the transit switch and on the transit router."""
        return json.dumps({name: value for name, value in vars(self).items() if name != "path"}, sort_keys=True, default=str)

    def other_side(self, switches: Switches) -> Peering | None:
        """Return what the other site has published, or None if it has not configured the peering."""
        return load(switches.get(self.switch, {}), self.target_site)

    def remote_subnets(self, switches: Switches) -> tuple[Prefix, ...]:
        """Return the prefixes to route to the other site."""
        other = self.other_side(switches)
        return self.target_subnets or (other.subnets if other else ())

    def __str__(self) -> str:
        return f"peering of network {self.network} with {self.target_site}/{self.target_network}"


@dataclass(frozen=True)
class Routing:
    """The prefixes of a network, and the other destinations of its router with a description of each."""

    subnets: tuple[Prefix, ...]
    others: tuple[tuple[Prefix, str], ...] = ()
    # The remote subnets that the router already has routes to, each with the name of its transit switch.
    routed: frozenset[tuple[Prefix, str]] = frozenset()


def load(external_ids: Mapping[str, str], site: str) -> Peering | None:
    """Return a site's side of the peering that a row stores, or None if it is missing or unreadable."""
    try:
        data = json.loads(external_ids[SITE_MARK + site])
        return Peering(
            site,
            str(data["network"]),
            str(data["target_site"]),
            str(data["target_network"]),
            prefixes(data["target_subnets"]),
            prefixes(data["subnets"]),
            str(data["origin"]),
        )
    except (KeyError, TypeError, ValueError):
        return None


def prefixes(texts: Iterable[str]) -> tuple[Prefix, ...]:
    """Parse, merge and sort prefixes, ignoring host bits. Raises ValueError."""
    parsed = [ipaddress.ip_network(text, strict=False) for text in texts]
    return (
        *ipaddress.collapse_addresses(each for each in parsed if isinstance(each, ipaddress.IPv4Network)),
        *ipaddress.collapse_addresses(each for each in parsed if isinstance(each, ipaddress.IPv6Network)),
    )


def intersection(first: Sequence[Prefix], second: Sequence[Prefix]) -> tuple[Prefix, ...]:
    """Return the prefixes of the addresses that are in both lists."""
    return prefixes(
        str(one if one.prefixlen > other.prefixlen else other)
        for one in first
        for other in second
        if one.version == other.version and one.overlaps(other)
    )


def site_name_faults(path: str, name: str) -> Iterator[Fault]:
    """Yield an error if a site name cannot be part of row names."""
    if not SITE_NAME.fullmatch(name):
        yield Fault(
            path,
            f"{name!r} is not a valid site name. Use up to 63 letters, digits, hyphens and underscores, beginning with a letter or digit.",
        )


def parse_peerings(site: str, entries: Iterable[Mapping[str, Any]], path: str, origin: str = "") -> tuple[list[Peering], list[Peering]]:
    """Return the peerings that must be present and those that must be absent. Raises InvalidInput."""
    faults: list[Fault] = []
    by_state: dict[str, list[Peering]] = {"present": [], "absent": []}
    paths: dict[str, str] = {}
    for index, entry in enumerate(entries):
        where = f"{path}[{index}]"
        try:
            subnets = prefixes(entry.get("target_subnets") or ())
        except ValueError as exc:
            subnets = ()
            faults.append(Fault(f"{where}.target_subnets", f"{exc}. Use CIDR notation, such as 10.20.1.0/24."))
        peering = Peering(site, entry["network"], entry["target_site"], entry["target_network"], subnets, origin=origin, path=where)
        faults += site_name_faults(f"{where}.target_site", peering.target_site)
        if peering.target_site == site:
            faults.append(Fault(f"{where}.target_site", f"{site} is this site. To peer two networks of one site, use ovn_network_peers."))
        if not peering.target_network:
            faults.append(Fault(f"{where}.target_network", "the name is empty. Use the name that the network has in the other site."))
        if paths.setdefault(peering.switch, where) != where:
            faults.append(Fault(where, f"this entry is the same peering as {paths[peering.switch]}. Remove the duplicate."))
        by_state[entry.get("state") or "present"].append(peering)
    if faults:
        raise InvalidInput(faults)
    return by_state["present"], by_state["absent"]


def overlap_faults(
    peerings: Sequence[Peering], networks: Mapping[str, Routing], switches: Switches, *, stored: bool = False
) -> Iterator[Fault]:
    """Yield an error for each remote subnet that overlaps another destination of the network's router.

    With C(stored), yield the overlaps between routes that the router already has instead. These must not block other changes.
    """
    taken = {name: [(*each, True) for each in routing.others] for name, routing in networks.items()}
    for peering in (each for each in peerings if each.network in networks):
        own = [(subnet, f"network {peering.network}", False) for subnet in networks[peering.network].subnets]
        routed = {prefix for prefix, switch in networks[peering.network].routed if switch == peering.switch}
        remote, other = peering.remote_subnets(switches), peering.other_side(switches)
        target = f"{peering.target_site}/{peering.target_network}"
        # The transit router learns all published subnets, including those that target_subnets omits.
        for subnet in dict.fromkeys([*remote, *(other.subnets if other else ())]):
            for prefix, user, exists in own + (taken[peering.network] if subnet in remote else []):
                if prefix.version == subnet.version and prefix.overlaps(subnet) and stored == (exists and subnet in routed):
                    yield Fault(
                        peering.path,
                        (
                            f"the subnet {subnet} of {target} overlaps {prefix} of {user}. Peered networks must not overlap. "
                            "Change one of the subnets, or delete the peering."
                        ),
                    )
        taken[peering.network] += [(subnet, f"{target}, another peer of {peering.network}", subnet in routed) for subnet in remote]


def chassis_faults(path: str, site: str, chassis: Iterable[str], gateways: Mapping[str, str]) -> Iterator[Fault]:
    """Yield an error for each local chassis that is named like a gateway of another site. C(gateways) maps names to sites."""
    for name in sorted(chassis):
        if gateways.get(name, site) != site:
            yield Fault(
                path,
                (
                    f"the chassis {name} of site {site} has the same name as a gateway of site {gateways[name]}. Chassis names must be unique "
                    "across sites: set ovn_system_id on one of the hosts. To rename a site, remove it from the interconnection first."
                ),
            )
