# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Choose the connections to trace for an expectation, and compare their verdicts with it. No I/O."""

from __future__ import annotations

from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from .bypasses import bypasses, spoofed
from .connections import Block, first_connections, last_connections
from .detours import detour_paths
from .endpoints import Spot
from .expectations import Expectation, in_words
from .paths import Path, indirect_paths, published_services
from .topology import Topology
from .verdicts import Pair, Verdict

# Forwarded ports of one target that are traced for a warning. A port range can have thousands.
MAX_PUBLISHED = 8
# The maximum number of connections reported per expectation.
MAX_REPORTED = 20


@dataclass(frozen=True)
class Outcomes:
    """The outcome of every connection, by the groups of its ends. NICs are identified by port, so a new address alone is not a change."""

    sources: dict[Hashable, Hashable]
    targets: dict[Hashable, Hashable]
    by_groups: dict[tuple[Hashable, Hashable], tuple[bool, ...]]

    def groups(self, source: Spot, target: Spot) -> tuple[Hashable, Hashable]:
        """Return the key of a connection in `by_groups`."""
        return self.sources.get(_identity(source)), self.targets.get(_identity(target))

    def differs(self, pair: Pair, verdict: Verdict) -> bool:
        """Return whether the connection existed and had another outcome."""
        return self.by_groups.get(self.groups(pair.source, pair.target)) not in (None, _outcome(verdict))


@dataclass(frozen=True)
class Finding:
    """The result of an expectation, with the first verdicts that contradict it (`broken`), agree with it (`kept`) or have `changed`."""

    expectation: Expectation
    broken: tuple[Verdict, ...]
    kept: tuple[Verdict, ...]
    changed: tuple[Verdict, ...]
    checked_count: int
    broken_count: int
    changed_count: int
    outcomes: Outcomes
    warning: str
    # The expectation is not met, but every verdict that contradicts it is advisory.
    is_advisory: bool = False
    # A verdict contradicts the expectation because a load balancer backend is out of service.
    has_offline_backend: bool = False

    @property
    def is_met(self) -> bool:
        return not (self.broken or self.expectation.lack or self.expectation.gap)


@dataclass(frozen=True)
class Evaluation:
    """Evaluates one connection for each pair of port `classes`, and every connection that is reported.

    The caller adds the verdicts of representatives() to `verdicts`, then those of examples(), and then calls the other methods.
    """

    expectation: Expectation
    topology: Topology
    classes: Mapping[str, int]
    verdicts: Mapping[Pair, Verdict]
    before: Outcomes | None = None

    def representatives(self) -> list[Pair]:
        """Return the connections that decide the result, and the examples that suffice if all verdicts agree."""
        chosen = dict([*((block.first, block) for block in self._blocks), *first_connections(self._blocks, MAX_REPORTED)])
        return [*chosen, *self._other_paths(chosen), *self._published, *self._spoofed]

    def examples(self) -> list[Pair]:
        """Return the connections that the result describes."""
        return [*self._reported, *self._other_paths(self._reported)]

    def misclassified(self) -> set[str]:
        """Return the ports of examples that disagree with their representative, as they can if the database changes meanwhile."""
        return {
            end.port.name
            for pair, block in self._reported.items()
            for end in (pair.source, pair.target)
            if end.port and _outcome(self._reported_verdicts[pair]) != _outcome(self._block_verdicts[block])
        }

    def finding(self) -> Finding:
        """Return the result."""
        broken, kept, changed = (tuple(self._reported_verdicts[pair] for pair, _block in some) for some in self._examples)
        checked_count, broken_count, changed_count = (
            sum(map(len, some)) for some in (self._blocks, self._select(False), self._changed(self._blocks))
        )
        unmet = [self._block_verdicts[block] for block in self._select(False)]
        is_refuted = self.expectation.lack or not all(each.is_forbidden and each.is_advisory for each in unmet)
        return Finding(
            self.expectation,
            broken,
            kept,
            changed,
            checked_count,
            broken_count,
            changed_count,
            self._outcomes(),
            "" if broken else " ".join(self._warnings()),
            bool(unmet or self.expectation.gap) and not is_refuted,
            any(each.obstacle.is_offline for each in unmet if each.obstacle),
        )

    @cached_property
    def _blocks(self) -> list[Block]:
        return [*self.expectation.wanted.blocks(self._class_of), *self.expectation.others.blocks(self._class_of)]

    def _class_of(self, end: Spot) -> Hashable:
        if not (end.port and end.port.name in self.classes and end.address in end.port.addresses):
            return end
        return self.classes[end.port.name], end.port.addresses.index(end.address), self.before.groups(end, end) if self.before else None

    def _forbids_all_paths(self, block: Block) -> bool:
        return block.connections.is_forbidden and not self.expectation.options.get("direct")

    def _other_paths(self, chosen: Mapping[Pair, Block]) -> tuple[Pair, ...]:
        forbidden = [pair for pair, block in chosen.items() if block.connections.is_forbidden]
        if self.expectation.options.get("direct"):
            return tuple(each for pair in forbidden for each in _detours(pair, [], self.topology, direct=True))
        return _indirect(forbidden, self.topology, with_bypasses=True)

    @cached_property
    def _published(self) -> tuple[Pair, ...]:
        """The connections to forwarded ports, which an expectation without a protocol does not cover."""
        if self.expectation.options.get("protocol") or self.expectation.wanted.service.port:
            return ()
        return _indirect(
            _published([block.first for block in self._blocks if self._forbids_all_paths(block)], self.topology), self.topology
        )

    @cached_property
    def _spoofed(self) -> tuple[Pair, ...]:
        """Forbidden connections from addresses that the sender does not own. The samples do not depend on the classes."""
        blocks = list(filter(self._forbids_all_paths, self._blocks))
        return _spoofed([*(block.first for block in blocks), *last_connections(blocks)], self.topology)

    def _combined(self, chosen: Mapping[Pair, Block]) -> dict[Pair, Verdict]:
        """Return the verdict of each connection, over all paths that the expectation covers."""
        exposed = _exposed(self._other_paths(chosen), self.verdicts)
        return {
            pair: replace(exposed.get(pair, self.verdicts[pair]), is_forbidden=block.connections.is_forbidden)
            for pair, block in chosen.items()
        }

    @cached_property
    def _block_verdicts(self) -> dict[Block, Verdict]:
        return dict(zip(self._blocks, self._combined({block.first: block for block in self._blocks}).values()))

    def _select(self, is_met: bool) -> list[Block]:
        return [block for block, verdict in self._block_verdicts.items() if verdict.is_as(not verdict.is_forbidden) == is_met]

    def _changed(self, blocks: Sequence[Block]) -> list[Block]:
        return [block for block in blocks if self.before and self.before.differs(block.first, self._block_verdicts[block])]

    @cached_property
    def _examples(self) -> list[list[tuple[Pair, Block]]]:
        """The broken, kept and changed connections to report. Broken ones take precedence."""
        broken, kept = self._select(False), self._select(True)
        failures = first_connections(broken, MAX_REPORTED)
        changes = [each for blocks in (broken, kept) for each in first_connections(self._changed(blocks), MAX_REPORTED)]
        return [failures, first_connections(kept, MAX_REPORTED - len(failures)), changes[:MAX_REPORTED]]

    @cached_property
    def _reported(self) -> dict[Pair, Block]:
        return dict(each for some in self._examples for each in some)

    @cached_property
    def _reported_verdicts(self) -> dict[Pair, Verdict]:
        return self._combined(self._reported)

    def _outcomes(self) -> Outcomes:
        found = Outcomes({}, {}, {})
        for block, verdict in self._block_verdicts.items():
            source, target = (block.connections.rank, block.sources[0]), block.targets[0]
            found.sources.update((_identity(block.connections.sources[index]), source) for index in block.sources)
            found.targets.update((_identity(block.connections.targets[index]), target) for index in block.targets)
            found.by_groups[source, target] = _outcome(verdict)
        return found

    def _warnings(self) -> Iterator[str]:
        """Describe open paths that the expectation does not forbid."""

        def example(pairs: Iterable[Pair]) -> str:
            return next(
                (
                    in_words(replace(self.verdicts[pair], via=(pair.via.label,), is_forbidden=True), with_service=True)
                    for pair in pairs
                    if pair.via and not (self.verdicts[pair].is_as(False) or self.verdicts[pair].is_advisory)
                ),
                "",
            )

        if found := example(self._published):
            yield (
                f"The expectation '{self.expectation.text}' checks only ping, but {found}. "
                "Set the port option to check that connection, or set protocol: icmp to silence this warning."
            )
        if found := example(self._spoofed):
            yield (
                f"The expectation '{self.expectation.text}' holds only while the sender uses its own addresses: {found}. "
                "Set port_security: true on the sender's NIC or network."
            )


def _indirect(pairs: list[Pair], topology: Topology, *, with_bypasses: bool = False) -> tuple[Pair, ...]:
    """Return a copy of each connection for every indirect path to its target."""
    paths = {key: indirect_paths(*key, topology) for key in {(pair.target, pair.service) for pair in pairs}}
    found = []
    for pair in pairs:
        usual = paths[pair.target, pair.service]
        unusual = bypasses(pair.source, pair.target, pair.service, usual, topology) if with_bypasses else ()
        found += [replace(pair, via=path) for path in (*usual, *unusual)]
        found += _detours(pair, usual, topology, direct=False) if with_bypasses else ()
    return tuple(found)


def _detours(pair: Pair, indirect: list[Path], topology: Topology, *, direct: bool) -> list[Pair]:
    usual = [Path("", pair.target.address, pair.service), *indirect]
    return [replace(pair, via=path) for path in detour_paths(pair.source, pair.target, usual, topology, direct=direct)]


def _spoofed(pairs: list[Pair], topology: Topology) -> tuple[Pair, ...]:
    """Return copies with spoofed source addresses, for one connection of each combination of networks and ACLs."""

    def profile(end: Spot) -> tuple[object, ...]:
        return (
            (end.port.switch, end.port.acls, end.port.is_strict(end.address.version), end.address.version) if end.port else (end.address,)
        )

    samples = {(profile(pair.source), profile(pair.target)): pair for pair in pairs}
    return tuple(replace(pair, via=path) for pair in samples.values() for path in spoofed(pair.source, pair.target, pair.service, topology))


def _published(pairs: list[Pair], topology: Topology) -> list[Pair]:
    """Return a copy of each connection for the first few forwarded ports of its target."""
    services = {target: published_services(target, topology)[:MAX_PUBLISHED] for target in {pair.target for pair in pairs}}
    return [replace(pair, service=service) for pair in pairs for service in services[pair.target]]


def _exposed(indirect: Iterable[Pair], verdicts: Mapping[Pair, Verdict]) -> dict[Pair, Verdict]:
    """Return, by direct connection, a verdict that names the open indirect paths. Bypasses are named only if nothing else is open."""
    opened: dict[Pair, list[Verdict]] = {}
    for pair in indirect:
        if not verdicts[pair].is_as(False):
            opened.setdefault(replace(pair, via=None), []).append(verdicts[pair])
    found = {}
    for direct, some in opened.items():
        named = [each for each in (verdicts[direct], *some) if not each.is_as(False)]
        named = [each for each in named if not each.is_advisory] or named
        named = [each for each in named if not each.pair.is_bypass] or named
        named = [each for each in named if each.is_reached] or named
        if any(each.pair.via for each in named):
            found[direct] = replace(
                named[0], via=tuple(sorted({each.pair.via.label if each.pair.via else "a direct connection" for each in named}))
            )
    return found


def _outcome(verdict: Verdict) -> tuple[bool, ...]:
    return verdict.is_reached, verdict.is_partial, verdict.is_as(not verdict.is_forbidden), verdict.is_advisory


def _identity(end: Spot) -> Hashable:
    return (end.port.name, end.address.version) if end.port else end.address
