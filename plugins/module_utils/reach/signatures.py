# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Describe how logical flows and other records treat each port, independently of its name and addresses. No I/O.

If two ports have equal signatures, exchanging their names and addresses everywhere leaves the records unchanged, so no trace can tell them
apart. Whatever is not understood makes signatures differ, which only costs more traces.
"""

from __future__ import annotations

import ipaddress
import json
import re
from bisect import bisect_left, bisect_right
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

STRING = r'"(?:[^"\\]|\\.)*"'
NUMBER = r"(?:[\da-fA-F]*:[\da-fA-F]*:[\da-fA-F:.]*|\d+\.\d+\.\d+\.\d+|0[xX][\da-fA-F]+|\d+)"
# Decimal numbers of up to five digits are skipped, as no host has such an address.
CONSTANT = re.compile(rf"({STRING}|(?<![\w.])(?!\d{{1,5}}(?![\w.:/])){NUMBER}(?:/{NUMBER})?)")
COMMENT = re.compile(rf"({STRING})|/\*.*?\*/|//.*")
VALUE_SET = re.compile(rf'(== *\{{(?:{STRING}|[^"}}])*\}})')
NEGATION = re.compile(r"!\s*\(")
BOUND = re.compile(rf"[<>]=?[\s{{]*({NUMBER})|(?<![\w.])({NUMBER})[\s}}]*[<>]")
SUBFIELD = re.compile(r"\b(eth|ip4|ip6)\.(?:src|dst)\s*\[\s*(\w+)\s*(?:\.\.\s*(\w+)\s*)?\]")
MAC = re.compile(r"[\da-fA-F]{1,2}(?::[\da-fA-F]{1,2}){5}")
WIDTHS = {"eth": 48, "ip4": 32, "ip6": 128}


class Number(NamedTuple):
    """A constant. The width is 0 unless it is written as an address."""

    width: int
    value: int


class Owner(NamedTuple):
    """A port, and the position of a name or address among its identifiers."""

    port: str
    role: int


class Signatures:
    """Collects records. `addresses` has the MAC and IP addresses of each port, in an order that is the same for similar ports."""

    def __init__(self, addresses: Mapping[str, Sequence[str]]) -> None:
        self._numbers = {port: list(filter(None, map(_number, texts))) for port, texts in addresses.items()}
        self._facts: dict[str, set[Hashable]] = {port: set() for port in addresses}
        self._owners: dict[int, Owner] = {}
        self._resolved: dict[str, Owner | None] = {}
        # The values that are compared under each mask, and the bits that are compared separately.
        self._masked: dict[Number, set[int]] = {}
        self._subfields: set[Number] = set()
        self._bounds: set[int] = set()
        for port, numbers in self._numbers.items():
            for role, number in enumerate(numbers, 1):
                if (first := self._owners.setdefault(number.value, Owner(port, role))) != (port, role):
                    self.distinguish([first.port, port])

    def distinguish(self, ports: Iterable[str]) -> None:
        """Make each of the ports differ from all others."""
        for port in ports:
            self._facts[port].add(port)

    def add_record(self, context: Hashable, text: str) -> None:
        """Add a record in the syntax of logical flows. The ports are distinguished if it names several."""
        if not self._add_template(context, text):
            self.distinguish(owner.port for owner in self._mentioned(text))

    def add_set(self, context: Hashable, members: str) -> None:
        """Add the members of a set, whose order does not matter."""
        for owner in self._mentioned(members):
            self._facts[owner.port].add((context, owner.role))

    def add_flow(self, context: Hashable, match: str, actions: str) -> None:
        """Add a logical flow. Flows that differ only in one set, such as the buckets of a split rule, count as one flow with the union."""
        if "/*" in match or "//" in match:
            match = COMMENT.sub(r"\1 ", match)
        self._add_comparisons(match)
        if self._add_template(context, f"{match}; {actions}"):
            return
        parts = VALUE_SET.split(match)
        self.distinguish(owner.port for owner in self._mentioned(" ".join([*parts[::2], actions])))
        sets = [index for index in range(1, len(parts), 2) if self._mentioned(parts[index])]
        is_union = len(sets) == 1 and not NEGATION.search(match)
        for index in sets:
            self.add_set((context, index, actions, (*parts[:index], *parts[index + 1 :]) if is_union else match), parts[index])

    def result(self) -> dict[str, Hashable]:
        """Return the signature of each port."""
        bounds = sorted(self._bounds)
        return {
            port: (frozenset(facts), tuple(tuple(self._comparisons(number, bounds)) for number in self._numbers[port]))
            for port, facts in self._facts.items()
        }

    def _add_template(self, context: Hashable, text: str) -> bool:
        """Add a record with placeholders for the identifiers of its port. Return false instead if it names several ports."""
        parts, ports = CONSTANT.split(text), set()
        for index in range(1, len(parts), 2):
            if owner := self._owner(parts[index]):
                parts[index] = f"\0{owner.role}"
                ports.add(owner.port)
        if len(ports) == 1:
            self._facts[ports.pop()].add((context, "".join(parts)))
        return not ports

    def _add_comparisons(self, match: str) -> None:
        if "<" in match or ">" in match:
            self._bounds.update(number.value for found in BOUND.findall(match) if (number := _number("".join(found))))
        for field, first, last in SUBFIELD.findall(match):
            low, high = _number(first), _number(last or first)
            if low and high and low.value <= high.value < WIDTHS[field]:
                self._subfields.add(Number(WIDTHS[field], (2 << high.value) - (1 << low.value)))

    def _comparisons(self, number: Number, bounds: list[int]) -> Iterator[int | None]:
        """Yield the results of comparing an address with all ranges, prefixes and subfields."""
        yield from (number.width, bisect_left(bounds, number.value), bisect_right(bounds, number.value))
        for mask, values in self._masked.items():
            if mask.width in (0, number.width):
                yield number.value & mask.value if number.value & mask.value in values else None
        yield from (number.value & mask.value for mask in self._subfields if mask.width == number.width)

    def _mentioned(self, text: str) -> list[Owner]:
        return list(filter(None, map(self._owner, CONSTANT.findall(text))))

    def _owner(self, constant: str) -> Owner | None:
        if constant not in self._resolved:
            self._resolved[constant] = self._resolve(constant)
        return self._resolved[constant]

    def _resolve(self, constant: str) -> Owner | None:
        """Return the owner of a name or address. A prefix has none, and is recorded for _comparisons()."""
        if constant.startswith('"'):
            name = _string(constant)
            return Owner(name, 0) if name in self._facts else None
        number, mask = map(_number, constant.partition("/")[::2])
        if not number:
            return None
        if mask:
            whole = (1 << number.width) - 1
            bits = whole & ~(whole >> mask.value) if number.width and not mask.width else mask.value
            if bits != whole:
                self._masked.setdefault(Number(number.width, bits), set()).add(number.value & bits)
                return None
        owner = self._owners.get(number.value)
        if owner and number not in self._numbers[owner.port]:  # it may or may not be compared with an address
            self.distinguish([owner.port])
        return owner


def _string(constant: str) -> str:
    try:
        return json.loads(constant)
    except ValueError:
        return ""


def _number(text: str) -> Number | None:
    """Parse a constant without a mask. Return None if it is invalid."""
    try:
        if MAC.fullmatch(text):
            return Number(48, int("".join(each.zfill(2) for each in text.split(":")), 16))
        if "." in text or ":" in text:
            address = ipaddress.ip_address(text)
            return Number(address.max_prefixlen, int(address))
        return Number(0, int(text, 0))
    except ValueError:
        return None
