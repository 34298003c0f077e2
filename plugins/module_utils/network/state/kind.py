# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What is declared of each kind of entry, and what several kinds say alike."""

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
    """One kind of entry. Its main row, in C(home), remembers it; rows of other entries in C(copies) may do so too."""

    plural: str
    title: str
    home: Table
    identity: Callable[[dict], tuple]
    # The entry of a Reading; of what is read before it (uplinks, networks) it may look things up.
    read: Callable[..., Any]
    rows: Callable[..., list]
    scopes: Callable[..., list]
    absent: Callable[..., list]
    # What it takes of those when it is read; None where they are not there.
    around: Callable[[Reading, Mapping], Hashable] = lambda reading, entries: ()
    # The rules that need the others.
    check: Callable[[Any, Document, Reading], None] = lambda entry, document, reading: None
    # Whose rows follow from this entry's: gets its identity, the document as it shall be and as it was.
    followers: Callable[[tuple, Document, Document], list[Address]] = lambda identity, document, former: []
    # Of whom only those rows follow that C(told_rows) of their kind gives, for which nothing else needs to be known.
    told: Callable[[tuple, Document, Document], list[Address]] = lambda identity, document, former: []
    told_rows: Callable[..., list] = lambda entry, document: []
    # The entries that it speaks of and cannot be without, by their kinds: their identities.
    references: dict[str, Callable[[Any], list[tuple]]] = field(default_factory=dict)
    # Those of its network that it cannot be without though it does not name them: found out in the document that it is in.
    draws_on: dict[str, Callable[[Any, Document], list[tuple]]] = field(default_factory=dict)
    # The uplinks on which the outside has a prefix of its, and not only an address.
    publishes_on: Callable[[Any], list[tuple]] = lambda entry: []
    # Those on which the outside has one of an entry that is in it.
    holds_publishers_on: Callable[[Any, Document], list[tuple]] = lambda entry, document: []
    # What it is called where it needs another entry; gets its identity.
    as_user: Callable[..., str] | None = None
    # The kinds whose entry of the same identity is as good for those that rest on it.
    replaced_by: tuple[str, ...] = ()
    # What nobody may have taken, or changed, meanwhile beside the entries that were looked at.
    guards: Callable[[Any, Document], list[Guard]] = lambda entry, document: []
    # The networks that it is in, and with which it goes.
    networks: Callable[[tuple], tuple[str, ...]] = lambda identity: ()
    # The kinds that it cannot be made without a look at, in each of these networks: asked for at once, they spare rounds of reading.
    neighbours: tuple[str, ...] = ()
    copies: tuple[Table, ...] = ()
    # Its main row, where that follows from its options, or from as many of them as are known.
    found_at: Callable[[dict], Ref] | None = None


def by_name(options: dict) -> tuple:
    return (options["name"],)


def its_network(identity: tuple) -> tuple[str, ...]:
    return identity[:1]


def network_of(entry: Nic | Listener) -> list[tuple]:
    return [(entry.network,)]


def acls_of(entry: Settings | Nic) -> list[tuple]:
    """Those that a network or a NIC names itself."""
    return [(name,) for name in entry.acls]


def is_same(kind: str, identity: tuple, document: Document, former: Document, what: Callable[[Any], Any]) -> bool:
    """Whether an entry was there before and is, and is the same in what others take from it."""
    now, was = (side.entries[kind].get(identity) for side in (document, former))
    return bool(now and was) and what(now) == what(was)
