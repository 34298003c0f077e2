# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The connections between two groups of endpoints, divided into blocks that share a verdict. No I/O."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from heapq import merge
from itertools import islice, product

from .endpoints import Spot
from .packet import Service
from .verdicts import Pair


@dataclass(frozen=True)
class Connections:
    """A connection from each source to each target that `accepts` allows. They are never all listed, as there can be millions."""

    sources: Sequence[Spot]
    targets: Sequence[Spot]
    service: Service
    accepts: Callable[[Spot, Spot], bool]
    is_forbidden: bool
    # The position among the connections of an expectation.
    rank: int = 0

    def __bool__(self) -> bool:
        return any(self.accepts(*ends) for ends in product(self.sources, self.targets))

    def blocks(self, class_of: Callable[[Spot], Hashable]) -> list[Block]:
        """Return the blocks in the order of their first connections. The endpoints of one class must have different ports."""
        found = []
        for sources, targets in product(_grouped(self.sources, class_of), _grouped(self.targets, class_of)):
            # Only the connection of a port to itself can differ from the others in being accepted.
            if any(self.positions(sources[:2], targets[:2])):
                found.append(Block(self, sources, targets))
        return sorted(found, key=lambda block: next(iter(block))[0])

    def positions(self, sources: list[int], targets: list[int]) -> Iterator[tuple[int, int, int]]:
        """Yield the rank, source index and target index of each accepted connection."""
        return ((self.rank, one, two) for one in sources for two in targets if self.accepts(self.sources[one], self.targets[two]))

    def pair(self, position: tuple[int, int, int]) -> Pair:
        """Return the connection at a position."""
        source = self.sources[position[1]]
        return Pair(source, self.targets[position[2]], self.service, assumes_route=not (self.is_forbidden or source.port))


@dataclass(frozen=True, eq=False)
class Block:
    """The connections from one class of sources to one class of targets, both given as indexes."""

    connections: Connections
    sources: list[int]
    targets: list[int]

    def __iter__(self) -> Iterator[tuple[tuple[int, int, int], Block]]:
        return ((position, self) for position in self.connections.positions(self.sources, self.targets))

    def __len__(self) -> int:
        senders = {port.name for index in self.sources if (port := self.connections.sources[index].port)}
        receivers = {port.name for index in self.targets if (port := self.connections.targets[index].port)}
        return len(self.sources) * len(self.targets) - len(senders & receivers)

    @cached_property
    def first(self) -> Pair:
        """The connection that represents the block."""
        return self.connections.pair(next(iter(self))[0])


def first_connections(blocks: Sequence[Block], count: int) -> list[tuple[Pair, Block]]:
    """Return the first connections of ordered blocks."""
    return [(block.connections.pair(position), block) for position, block in islice(merge(*blocks[:count]), count)]


def last_connections(blocks: Sequence[Block]) -> list[Pair]:
    """Return the last connection of each block, in the order of the connections."""
    ends = {max(block.connections.positions(block.sources[-2:], block.targets[-2:])): block for block in blocks}
    return [ends[position].connections.pair(position) for position in sorted(ends)]


def _grouped(ends: Sequence[Spot], class_of: Callable[[Spot], Hashable]) -> list[list[int]]:
    groups: dict[Hashable, list[int]] = {}
    for index, end in enumerate(ends):
        groups.setdefault(class_of(end), []).append(index)
    return list(groups.values())
