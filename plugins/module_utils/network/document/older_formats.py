# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the resources that have an older format.

The compiler knows only the current rows, and ACLs and peerings make the rows of several networks depend on each other. Resources that
are connected in this way therefore have one format, and one transaction converts them.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping

from ...model.marks import KIND_MARK, NETWORK_MARK
from ...model.stored_format import is_older
from ..base.memory import Remembered
from ..base.uses import Address
from ..state.document import Document, Network
from ..update.update import Update
from .kinds import KINDS

# The other resource types have the format of the networks that contain or use them.
VERSIONED = ("networks", "network_acls")
# The rows of these do not depend on their users, so they connect no resources.
LEAVES = ("uplinks", "network_address_sets")


class UpdateNeeded(Exception):
    """A change that must not convert any resource would rewrite these."""

    def __init__(self, resources: Collection[Address]) -> None:
        super().__init__(resources)
        self.resources = frozenset(resources)


class OlderFormats:
    """The stored resources with an older format, among those that were read."""

    def __init__(self, homes: Mapping[Address, list[Remembered]], document: Document, former: Document) -> None:
        self._homes, self._document = homes, document
        self.marked = {address for address, rows in homes.items() if address[0] in VERSIONED and is_older(rows[0].marks)}
        self._neighbors = _neighbors(document, former) if self.marked else {}

    def all(self) -> list[Address]:
        """Return every resource that a format update would convert."""
        return self.around(self.marked)

    def around(self, resources: Iterable[Address]) -> list[Address]:
        """Return the stored resources to convert before some resources can be rewritten."""
        found: set[Address] = set()
        seen: set[Address] = set()
        for start in resources if self.marked else ():
            if start in seen or start[0] in LEAVES or not _exists(start, self._document):
                continue
            group = self._connected(start)
            seen |= group
            if not self.marked.isdisjoint(group):
                found |= group
        order = list(KINDS)
        return sorted(found & self._homes.keys(), key=lambda address: (order.index(address[0]), address[1]))

    def _connected(self, start: Address) -> set[Address]:
        group, pending = {start}, [start]
        while pending:
            new = self._neighbors.get(pending.pop(), set()) - group
            group |= new
            pending += [address for address in new if address[0] not in LEAVES]
        return group

    def update(self, converted: Iterable[Address], listed: Iterable[Address]) -> Update:
        """Return the networks among `converted` that have an older format, and those that `listed` resources take over."""
        document = self._document
        older = [address for address in converted if address[0] == "networks" and address in self.marked]
        marks = {name: self._homes[kind, (name,)][0].marks for kind, (name,) in older}
        taken_over = {name for address in listed if (name := self._taken_over(address))}
        for name in taken_over:
            marks.pop(name, None)
        return Update(document, tuple(document.networks[name] for name in sorted({*marks, *taken_over})), marks)

    def _taken_over(self, address: Address) -> str | None:
        """Return the name of a resource's network if the resource is not stored, but its switch or port exists."""
        kind, identity = address
        if address in self._homes or kind not in ("networks", "network_nics"):
            return None
        network = self._document.networks[identity[0]]
        if network.settings.options.get("base_name") is None:
            return None
        if kind == "networks":
            return network.name if self._has_foreign_switch(network) else None
        port = self._document.observed.switch_ports.get(self._document.entries[kind][identity].port)
        return network.name if port and KIND_MARK not in port.row["external_ids"] else None

    def _has_foreign_switch(self, network: Network) -> bool:
        observed, names = self._document.observed, network.names
        is_ours = any(home.kind == "networks" and home.marks.get(NETWORK_MARK) == names.base for home in observed.unread)
        return names.internal_switch in observed.internal_switches and not is_ours


def _exists(address: Address, document: Document) -> bool:
    """Unlike the operator `in`, this adds nothing to the read set."""
    return address[1] in dict.keys(document.entries[address[0]])


def _neighbors(document: Document, former: Document) -> dict[Address, set[Address]]:
    """Return the references between the resources that remain, in both directions, and both before and after the change."""
    neighbors: dict[Address, set[Address]] = defaultdict(set)
    for side in (document, former):
        for kind, entries in side.entries.items():
            for identity, entry in dict.items(entries):
                for other in side.references_of(kind, entry):
                    if other[0] in KINDS and _exists(other, document) and _exists((kind, identity), document):
                        neighbors[kind, identity].add(other)
                        neighbors[other].add((kind, identity))
    return neighbors
