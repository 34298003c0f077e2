# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The declaration of a resource type, and helper functions that several types share."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Mapping
from dataclasses import dataclass, field
from typing import Any

from ...model.rows import Guard, Ref
from ...model.table import Table
from ..base.reading import Reading
from ..base.uses import Address
from .document import Document
from .listener import Listener
from .nic import Nic
from .settings import Settings


@dataclass(frozen=True)
class Kind:
    """A resource type. A row in the table C(home) stores a resource's configuration; rows in C(copies) may store it too."""

    plural: str
    title: str
    home: Table
    identity: Callable[[dict], tuple]
    # Parses the options in a Reading. It may look up the types that are parsed earlier (uplinks, networks).
    read: Callable[..., Any]
    rows: Callable[..., list]
    scopes: Callable[..., list]
    absent: Callable[..., list]
    # Returns the values that C(read) uses from those resources, or None if they do not exist.
    around: Callable[[Reading, Mapping], Hashable] = lambda reading, entries: ()
    # Validates the resource against other resources.
    check: Callable[[Any, Document, Reading], None] = lambda entry, document, reading: None
    # Returns the resources to rewrite when this one changes, given its identity, the desired and the previous configuration.
    followers: Callable[[tuple, Document, Document], list[Address]] = lambda identity, document, former: []
    # Like C(followers), for resources of which only the rows from C(told_rows) are rewritten.
    told: Callable[[tuple, Document, Document], list[Address]] = lambda identity, document, former: []
    told_rows: Callable[..., list] = lambda entry, document: []
    # By resource type, returns the identities of the resources that this one references and requires.
    references: dict[str, Callable[[Any], list[tuple]]] = field(default_factory=dict)
    # Like C(references), for implicit dependencies within its network.
    draws_on: dict[str, Callable[[Any, Document], list[tuple]]] = field(default_factory=dict)
    # Returns the uplinks on which the resource publishes a prefix, rather than a single address.
    publishes_on: Callable[[Any], list[tuple]] = lambda entry: []
    # Returns the uplinks on which a resource inside this one publishes a prefix.
    holds_publishers_on: Callable[[Any, Document], list[tuple]] = lambda entry, document: []
    # Formats its identity for an "is in use by" error.
    as_user: Callable[..., str] | None = None
    # The types whose resource of the same identity satisfies a dependency on this one.
    replaced_by: tuple[str, ...] = ()
    # Returns transaction preconditions in addition to those for the resources that were read.
    guards: Callable[[Any, Document], list[Guard]] = lambda entry, document: []
    # Returns the networks that contain the resource. Deleting one of them deletes it.
    networks: Callable[[tuple], tuple[str, ...]] = lambda identity: ()
    # The types to prefetch in each of these networks, which saves round trips.
    neighbours: tuple[str, ...] = ()
    copies: tuple[Table, ...] = ()
    # Returns the row that stores the resource, if the known options determine it.
    found_at: Callable[[dict], Ref] | None = None


def by_name(options: dict) -> tuple:
    return (options["name"],)


def its_network(identity: tuple) -> tuple[str, ...]:
    return identity[:1]


def network_of(entry: Nic | Listener) -> list[tuple]:
    return [(entry.network,)]


def acls_of(entry: Settings | Nic) -> list[tuple]:
    """Return the identities of the ACLs in the security_acls of a network or a NIC."""
    return [(name,) for name in entry.acls]


def is_same(kind: str, identity: tuple, document: Document, former: Document, what: Callable[[Any], Any]) -> bool:
    """Return whether a resource exists before and after the change, with the same value of `what`."""
    now, was = (side.entries[kind].get(identity) for side in (document, former))
    return bool(now and was) and what(now) == what(was)
