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
from .listener import Listener
from .nic import Nic
from .settings import Settings
from .world import World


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
    around: Callable[[Reading, Mapping], Hashable] = lambda reading, things: ()
    # The rules that need the others.
    check: Callable[[Any, World, Reading], None] = lambda thing, world, reading: None
    # Whose rows follow from this entry's: gets its identity, the world as it shall be and as it was.
    followers: Callable[[tuple, World, World], list[Address]] = lambda identity, world, former: []
    # Of whom only those rows follow that C(told_rows) of their kind gives, for which nothing else needs to be known.
    told: Callable[[tuple, World, World], list[Address]] = lambda identity, world, former: []
    told_rows: Callable[..., list] = lambda thing, world: []
    # The entries that it speaks of and cannot be without, by their kinds: their identities.
    speaks_of: dict[str, Callable[[Any], list[tuple]]] = field(default_factory=dict)
    # Those of its network that it cannot be without though it does not name them: found out in the world that it is in.
    draws_on: dict[str, Callable[[Any, World], list[tuple]]] = field(default_factory=dict)
    # The uplinks on which the outside has a prefix of its, and not only an address.
    publishes_on: Callable[[Any], list[tuple]] = lambda thing: []
    # What it is called where it needs another entry; gets its identity.
    as_user: Callable[..., str] | None = None
    # The kinds whose entry of the same identity is as good for those that rest on it.
    replaced_by: tuple[str, ...] = ()
    # What nobody may have taken, or changed, meanwhile beside the entries that were looked at.
    guards: Callable[[Any, World], list[Guard]] = lambda thing, world: []
    # The networks that it is in, and with which it goes.
    networks: Callable[[tuple], tuple[str, ...]] = lambda identity: ()
    copies: tuple[Table, ...] = ()
    # Its main row, where that follows from its options, or from as many of them as are known.
    found_at: Callable[[dict], Ref] | None = None


def by_name(options: dict) -> tuple:
    return (options["name"],)


def its_network(identity: tuple) -> tuple[str, ...]:
    return identity[:1]


def network_of(thing: Nic | Listener) -> list[tuple]:
    return [(thing.network,)]


def acls_of(thing: Settings | Nic) -> list[tuple]:
    """Those that a network or a NIC names itself."""
    return [(name,) for name in thing.acls]


def is_same(kind: str, identity: tuple, world: World, former: World, what: Callable[[Any], Any]) -> bool:
    """Whether an entry was there before and is, and is the same in what others take from it."""
    now, was = (side.things[kind].get(identity) for side in (world, former))
    return bool(now and was) and what(now) == what(was)
