# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""ACLs, their rules, whom these speak of, and address sets, as a document describes them."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from ..base.addresses import Prefix
from ..base.flavors import Lxd
from ..base.names import Names


@dataclass(frozen=True)
class Subject:
    """C(kind) is address, range, acl, set, peer, internal or external; C(words) is what it is called, or its addresses."""

    kind: str
    words: tuple[str, ...] = ()
    version: int | None = None

    @property
    def meaning(self) -> tuple:
        """Whom it means: a peer is the same, whosever it is."""
        return (self.kind, *self.words[1:]) if self.kind == "peer" else (self.kind, *self.words)

    @property
    def in_network(self) -> bool:
        """Whether it means something else in each network."""
        return self.kind in ("internal", "external")


@dataclass(frozen=True)
class Rule:
    """C(where) is the rule's place in its ACL, for messages; ports are C(FROM) or C(FROM-TO)."""

    where: str
    direction: str
    index: int
    action: str
    state: str
    source: tuple[Subject, ...] = ()
    destination: tuple[Subject, ...] = ()
    protocol: str | None = None
    source_ports: tuple[str, ...] = ()
    destination_ports: tuple[str, ...] = ()
    icmp_type: int | None = None
    icmp_code: int | None = None

    @property
    def effect(self) -> tuple:
        """What tells its row from those of other rules: two that allow have one precedence, tracked or not."""
        precedence = "allow" if self.action.startswith("allow") else self.action
        sides = tuple(tuple(subject.meaning for subject in side) for side in (self.source, self.destination))
        ports = self.source_ports, self.destination_ports
        icmp = self.icmp_type, self.icmp_code
        return self.direction, precedence, *sides, self.protocol, ports, icmp

    @property
    def in_network(self) -> bool:
        """Whether it means something else in each network."""
        return any(subject.in_network for subject in (*self.source, *self.destination))

    @property
    def names_acls(self) -> bool:
        return any(subject.kind == "acl" for subject in (*self.source, *self.destination))


@dataclass(frozen=True)
class Acl:
    """C(group) is what the names of its groups begin with."""

    name: str
    group: str
    flavor: Lxd
    rules: tuple[Rule, ...]
    options: dict

    @property
    def identity(self) -> tuple:
        return (self.name,)

    @property
    def groups(self) -> list[str]:
        return self.flavor.groups(self.group)

    @property
    def everybody(self) -> str:
        return self.flavor.everybody(self.group)

    def network_group(self, names: Names) -> str:
        """The group of the rules that mean something else in each network; the maker's prefix stands in it once."""
        maker = self.group.partition("_")[0]
        return f"{self.group}_{names.port_group.removeprefix(f'{maker}_')}"

    def subjects(self) -> Iterator[tuple[str, Subject]]:
        """Whom its rules speak of, each with the option that does."""
        for rule in self.rules:
            for option, subjects in (("source", rule.source), ("destination", rule.destination)):
                yield from ((f"{rule.where}.{option}", subject) for subject in subjects)


@dataclass(frozen=True)
class AddressSet:
    """C(base) is what the names of its rows begin with."""

    name: str
    base: str
    networks: tuple[Prefix, ...]
    options: dict

    @property
    def identity(self) -> tuple:
        return (self.name,)
