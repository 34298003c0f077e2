# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Split a rule with long lists of ports or addresses into rows, so that a new NIC changes only a short one.

When a match changes, every chassis reinstalls all of its OpenFlow rules. A rule is an AND of conditions, each an OR of terms, so the rows
for all combinations of terms match the same packets as the rule.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Iterator, Sequence
from itertools import product
from typing import NamedTuple

# The longest list that stays in one row, and the most values in a bucket. Changing them changes the rows of existing sites.
LONGEST_LIST, BUCKET_SIZE = 48, 16
# Buckets share OpenFlow rules, each of which has room for about 4,000 conjunctions. The rules of one ACL divide this many buckets.
BUCKETS_PER_ACL = 512
# The most terms and values that each bucket may repeat.
MAX_REPEATED = 64


class Term(NamedTuple):
    """One alternative of a condition. With `values`, `text` ends with the field that must have one of them."""

    text: str
    values: tuple[str, ...] = ()
    # It uses an address set that can have any size.
    is_unbounded: bool = False
    # It matches only packets to the router, which are evaluated on the sender's chassis.
    to_router: bool = False
    # It is needed only for senders on other chassis.
    for_remote_senders: bool = False
    # It uses a port group that can be empty, in which case OVN ignores the whole row.
    needs_own_row: bool = False


class Condition(NamedTuple):
    """A condition as `text` for a single row, and as equivalent `terms`. `longest` is the length of its longest list."""

    text: str
    terms: tuple[Term, ...]
    longest: int = 0


def value_set(values: Iterable[object]) -> str:
    """Return a set in OVN's match syntax."""
    return f"{{{', '.join(map(str, values))}}}"


def fixed(text: str, *, is_unbounded: bool = False, to_router: bool = False) -> Condition:
    """Return a condition that lists no NICs."""
    return Condition(text, (Term(text, is_unbounded=is_unbounded, to_router=to_router),))


def any_of(conditions: Sequence[Condition]) -> Condition:
    """Return the OR of one or more conditions."""
    return Condition(
        " || ".join(each.text for each in conditions),
        tuple(term for each in conditions for term in each.terms),
        max(each.longest for each in conditions),
    )


def split_matches(conditions: Sequence[Condition], label: str, rules: int) -> Iterator[str]:
    """Yield the matches of one of an ACL's `rules`. If the rule is split, the label keeps its rows distinct from those of other rules."""
    if all(each.longest <= LONGEST_LIST for each in conditions):
        yield " && ".join(f"({each.text})" for each in conditions)
        return
    for combination in product(*map(_row_terms, conditions)):
        is_remote = any(terms[0].for_remote_senders for terms in combination)
        parts = [[term for term in terms if not (is_remote and term.to_router)] for terms in combination]
        for row in _bucketed(parts, BUCKETS_PER_ACL // rules) if all(parts) else ():
            yield " && ".join(f"({' || '.join(map(_text, terms))})" for terms in row) + f" /* {label} */"


def _row_terms(condition: Condition) -> list[list[Term]]:
    """Return the terms that can share a row. Lists of the same field are merged."""
    shared = []
    separate: dict[Term, set[str]] = {}
    for term in condition.terms:
        if term.values or term.needs_own_row:
            separate.setdefault(term._replace(values=()), set()).update(term.values)
        else:
            shared.append(term)
    return [*([shared] if shared else []), *([term._replace(values=tuple(sorted(values)))] for term, values in separate.items())]


def _bucketed(parts: list[list[Term]], limit: int) -> list[list[list[Term]]]:
    """Return a row for each bucket of the longest list. It stays whole if every bucket would repeat another large set."""
    index = max(range(len(parts)), key=lambda each: len(parts[each][0].values))
    before, listed, after = parts[:index], parts[index][0], parts[index + 1 :]
    others = [term for terms in (*before, *after) for term in terms]
    if not listed.values or any(term.is_unbounded for term in others) or sum(len(term.values) or 1 for term in others) > MAX_REPEATED:
        return [parts]
    hashes = {value: int.from_bytes(hashlib.sha256(value.encode()).digest()[:4], "big") for value in listed.values}
    return [[*before, [listed._replace(values=bucket)], *after] for bucket in _buckets(hashes, limit) if bucket]


def _buckets(hashes: dict[str, int], limit: int) -> Iterator[tuple[str, ...]]:
    """Halve the values by successive bits of their hashes, into at most `limit` buckets. A new value changes or divides only one."""
    if len(hashes) <= BUCKET_SIZE or limit < 2:
        yield tuple(hashes)
        return
    for bit in (0, 1):
        yield from _buckets({value: number >> 1 for value, number in hashes.items() if number & 1 == bit}, limit // 2)


def _text(term: Term) -> str:
    return f"{term.text} == {value_set(term.values)}" if term.values else term.text
