# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate dns_names, and reject a change after which a DNS name would have two owners.

A duplicate that already exists, or that a rollback restores, causes only a warning, so that it blocks no other work.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass

from ..base.dns_names import extra_labels, qualified_name
from ..base.reading import Reading
from ..base.uses import Address as Resource
from ..listener.kinds import LISTENERS
from ..nic.dns_claims import Claim, extra_claims, local_duplicates, name_sources, peer_duplicates
from ..state.document import Document
from .kinds import KINDS

LABEL = re.compile(r"[a-zA-Z0-9]([a-zA-Z0-9_-]{0,61}[a-zA-Z0-9])?")
NETWORKS, PEERS = "networks", "network_peers"
NAMED_KINDS = ("network_nics", *LISTENERS)
Pair = tuple[Claim, Claim]


def describe_duplicate(pair: Pair) -> str:
    """Return the beginning of a sentence that names a duplicate and its two resources."""
    one, two = (_describe(claim) for claim in pair)
    return f"{pair[0].name} is the DNS name of both {one} and {two}"


def _describe(claim: Claim) -> str:
    kind, identity = claim.resource
    as_user = KINDS[kind].as_user
    return as_user(*identity) if as_user else f"network {identity[0]}"


@dataclass(frozen=True)
class DnsCheck:
    """The check of one change. It records errors in C(readings), and warnings in the notices of C(document)."""

    document: Document
    former: Document
    readings: Mapping[Resource, Reading]
    listed: Collection[Resource]
    # The old name of each renamed network, by its new name. In C(former), it already has the new one.
    renamed: Mapping[str, str]
    is_rollback: bool

    def run(self, touched: Collection[Resource]) -> None:
        """Check the resources that the change rewrites."""
        for kind, identity in touched:
            if kind in NAMED_KINDS and identity[0] in self.document.networks and self.readings[kind, identity].get("dns_names"):
                self._check_option((kind, identity))
        networks = {identity[0] for kind, identity in self.listed if kind == NETWORKS or self._has_names((kind, identity))}
        networks = {name for name in networks if name in self.document.networks}
        reported: set[tuple[Resource, Resource]] = set()
        for client, pair, is_stored in self._duplicates(networks):
            resources = pair[0].resource, pair[1].resource
            if resources not in reported:
                reported.add(resources)
                self._report(client, pair, is_stored=is_stored)
        self.document.notices += self._rename_warnings()

    def _has_names(self, resource: Resource) -> bool:
        return resource[0] == "network_nics" or (resource[0] in LISTENERS and bool(self.readings[resource].get("dns_names")))

    def _check_option(self, resource: Resource) -> None:
        reading, settings = self.readings[resource], self.document.networks[resource[1][0]].settings
        for where, label in reading.items("dns_names"):
            if not LABEL.fullmatch(label):
                reading.fault(
                    where,
                    f"{label!r} is not a single DNS label. Use up to 63 letters, digits and inner hyphens, without dots. "
                    "The network's domain is appended.",
                )
        if self.is_rollback:
            return
        if settings.dns_mode == "none":
            reason = "is a provider network" if settings.provider else "has dns_mode: none"
            reading.fault(
                "dns_names", f"{reading.get('dns_names')} would not resolve, because {settings.name} {reason}. Remove this option."
            )
        elif not reading.is_remembered:
            self._check_custom_rows(resource, reading)

    def _check_custom_rows(self, resource: Resource, reading: Reading) -> None:
        kind, identity = resource
        settings = self.document.networks[identity[0]].settings
        custom = self.document.observed.custom_names.get(settings.names.internal_switch, {})
        stored = extra_labels(reading.stored)
        for claim in extra_claims(self.document.entries[kind][identity], settings):
            if claim.name not in custom:
                continue
            problem = (
                f"{claim.name} is also in {custom[claim.name]} of switch {settings.names.internal_switch}. "
                "Delete that record, and any task that creates it, or choose another name."
            )
            if claim.name.partition(".")[0] in stored:
                self.document.notices.append(f"The DNS name {problem}")
            else:
                reading.fault("dns_names", problem)

    def _duplicates(self, networks: set[str]) -> Iterator[tuple[str, Pair, bool]]:
        """Yield each duplicate that may involve these networks, with a network in which it resolves, and whether it existed before."""
        document, former, irregular = self.document, self.former, self.document.irregular
        clients = {name for kind, identity in self.listed if kind == PEERS for name in identity}
        for name in sorted(networks):
            pairs = local_duplicates(name, document)
            yield from self._compared(name, pairs, local_duplicates(name, former) if pairs else [])
            if name in irregular or self._has_new_namespace(name):
                clients.update(name_sources(name, document))
            elif name not in document.audiences:
                clients.update(irregular.intersection(name_sources(name, document)))
        for name in sorted(clients):
            pairs = peer_duplicates(name, irregular, document)
            yield from self._compared(name, pairs, peer_duplicates(name, irregular, former) if pairs else [])

    def _has_new_namespace(self, network: str) -> bool:
        before = self.document.former_network((network,))
        return network in self.renamed or (before is not None and before.dns_mode == "none")

    def _compared(self, client: str, pairs: list[Pair], before: list[Pair]) -> Iterator[tuple[str, Pair, bool]]:
        stored = set(before)
        for pair in pairs:
            is_renamed = any(claim.is_qualified and claim.network in self.renamed for claim in pair)
            yield client, pair, pair in stored and not is_renamed

    def _report(self, client: str, pair: Pair, *, is_stored: bool) -> None:
        cause = None if is_stored or self.is_rollback else self._cause(client, pair)
        if cause:
            resource, option = cause
            self.readings[resource].fault(option, f"in network {client}, {describe_duplicate(pair)}. Rename one of them.")
        else:
            self.document.notices.append(
                f"In network {client}, {describe_duplicate(pair)}, so either can be the answer. Rename one of them."
            )

    def _cause(self, client: str, pair: Pair) -> tuple[Resource, str] | None:
        """Return the listed resource and option at which to report a new duplicate, preferably one that the task changes."""
        candidates = [(claim.resource, claim.option) for claim in pair]
        candidates += [((PEERS, tuple(sorted((client, claim.network)))), "target_network") for claim in pair]
        candidates += [((NETWORKS, (name,)), "name") for name in (pair[0].network, pair[1].network, client)]
        listed = [each for each in candidates if each[0] in self.listed]
        return min(listed, key=lambda each: self._is_unchanged(each[0]), default=None)

    def _is_unchanged(self, resource: Resource) -> bool:
        reading = self.readings[resource]
        return bool(reading.stored) and Reading(reading.stored).text == reading.text

    def _rename_warnings(self) -> Iterator[str]:
        for new, old in sorted(self.renamed.items()):
            is_resolved = new in self.document.networks and self.document.networks[new].settings.dns_mode != "none"
            if is_resolved and new.lower() != old.lower() and self.document.nics_of(new):
                before, after = (qualified_name("*", name) for name in (old, new))
                yield f"Renaming network {old} changes its DNS names from {before} to {after}. Update the applications that use them."
