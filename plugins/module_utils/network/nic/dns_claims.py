# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the DNS names that two resources would have in one network. OVN would answer with an arbitrary one of them.

Most names are regular: LABEL.NETWORK.ovn in their own network's namespace, or short names outside every namespace. Only an irregular
name, such as that of an instance db1.db, can equal a name of another network. A network records whether it has any, so that a new NIC
usually needs no NICs of the peers.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass

from ..base.dns_names import SUFFIX, extra_labels, qualified_name
from ..base.uses import Address as Resource
from ..listener.uplink_use import listeners
from ..state.derived import derived, grouped
from ..state.document import Document
from ..state.listener import Listener
from ..state.nic import KIND, Nic
from ..state.settings import Settings
from .dns import dns_name

BOTH_VERSIONS = frozenset((4, 6))


@dataclass(frozen=True)
class Claim:
    """The use of a name by an option of a resource."""

    name: str
    resource: Resource
    option: str
    is_qualified: bool
    versions: frozenset[int] = BOTH_VERSIONS

    @property
    def network(self) -> str:
        return self.resource[1][0]

    @property
    def holder(self) -> tuple[object, ...]:
        """The nested NICs of an instance share its name."""
        return (self.network, self.resource[1][1].lower()) if self.option == "instance" else self.resource


def _is_in_namespace(name: str) -> bool:
    return name.endswith(f".{SUFFIX}") and name.count(".") > 1


def has_irregular_name(nic: Nic, settings: Settings) -> bool:
    """Return whether the name of a NIC's instance can equal a name of another network."""
    return "." in nic.instance or (nic.domain is not None and _is_in_namespace(dns_name(nic, settings)))


def has_irregular_names(settings: Settings, document: Document) -> bool:
    """Return whether a network has, or by its settings gives, names that can equal those of another network."""
    if settings.dns_mode == "none":
        return False
    if "." in settings.name or settings.domain.lower().endswith(f".{SUFFIX}"):
        return True
    return any(has_irregular_name(nic, settings) for nic in document.nics_of(settings.name))


def extra_claims(entry: Nic | Listener, settings: Settings) -> Iterator[Claim]:
    """Yield the names that a resource has through dns_names."""
    if isinstance(entry, Nic):
        resource, versions = (KIND, entry.identity), BOTH_VERSIONS
    else:
        resource, versions = (entry.kind, entry.identity), frozenset([entry.address.version])
    for label in extra_labels(entry.options):
        yield Claim(qualified_name(label, settings.name), resource, "dns_names", True, versions)
        yield Claim(f"{label}.{settings.domain}".lower(), resource, "dns_names", False, versions)


@derived
def claims(network: str, document: Document) -> dict[str, list[Claim]]:
    """Return all names of a network's resources, including those of stopped instances."""
    settings = document.networks[network].settings
    nics = document.nics_of(network)
    found: list[Claim] = []
    for nic in nics:
        found.append(Claim(qualified_name(nic.instance, network), (KIND, nic.identity), "instance", True))
        found.append(Claim(dns_name(nic, settings), (KIND, nic.identity), "instance", False))
    entries: list[Nic | Listener] = [*nics, *listeners(network, document)]
    for entry in entries:
        if entry.options.get("dns_names"):
            found += extra_claims(entry, settings)
    return grouped((claim.name, claim) for claim in found)


def name_sources(client: str, document: Document) -> list[str]:
    """Return the networks whose names resolve in a network, beginning with itself. They are also those that resolve its names."""
    if client not in document.networks or document.networks[client].settings.dns_mode == "none":
        return []
    return [client, *sorted(peer.name for _peering, peer in document.peers_of(client) if peer.settings.dns_mode != "none")]


def local_duplicates(network: str, document: Document) -> list[tuple[Claim, Claim]]:
    """Return the pairs of resources in one network that have the same name."""
    if network not in document.networks or document.networks[network].settings.dns_mode == "none":
        return []
    return [pair for some in claims(network, document).values() if len(some) > 1 for pair in _conflicts(some)]


def peer_duplicates(client: str, irregular: Collection[str], document: Document) -> list[tuple[Claim, Claim]]:
    """Return the pairs of resources in different networks that have the same name in `client`.

    `irregular` has all networks with irregular names. Two networks whose names differ only in case conflict as a whole.
    """
    sources = name_sources(client, document)
    by_namespace = {name.lower(): name for name in sources}
    found = [Claim(qualified_name("*", name), ("networks", (name,)), "name", True) for name in sources]
    for source in sources:
        if source in irregular:
            found += [each for some in claims(source, document).values() for each in some if each.is_qualified or source == client]
    by_name = grouped((claim.name, claim) for claim in found)
    for name, some in by_name.items():
        owner = by_namespace.get(name.partition(".")[2].removesuffix(f".{SUFFIX}"))
        if owner and owner not in irregular and any(claim.network != owner for claim in some):
            some += [claim for claim in claims(owner, document).get(name, ()) if claim.is_qualified or owner == client]
    return [(one, two) for some in by_name.values() for one, two in _conflicts(some) if one.network != two.network]


def _conflicts(same_name: Iterable[Claim]) -> Iterator[tuple[Claim, Claim]]:
    """Yield each claim together with the first one that has the same IP version and another holder."""
    first: dict[int, Claim] = {}
    for claim in sorted(same_name, key=lambda each: (each.resource, each.option)):
        earlier = [first.setdefault(version, claim) for version in sorted(claim.versions)]
        if other := next((each for each in earlier if each.holder != claim.holder), None):
            yield other, claim
