# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Matches in OVN's language: ovn-sb(5), Logical_Flow. What OVN cannot read, it leaves out, a rule that drops packets as well.

    expression = operand { "&&" operand } | operand { "||" operand }
    operand    = [ "!" ] ( "(" expression ")" | is_chassis_resident "(" text ")" | "0" | "1" | comparison )
    comparison = field | field relation constants | constants relation field | constants relation field relation constants
    field      = name [ "[" number [ ".." number ] "]" ]
    constants  = constant | "{" constant { [","] constant } "}"
    constant   = number | text | "$" name | "@" name
"""

from __future__ import annotations

import difflib
import re
from dataclasses import dataclass, field
from functools import lru_cache
from typing import NamedTuple

from .match_fields import FIELDS, Field
from .match_words import Number, Word, number, text, words

RELATIONS = ("==", "!=", "<", "<=", ">", ">=")
# The kinds of words that stand for a text, and not for a number.
TEXTS = ("text", "group")
TEMPLATE = re.compile(r"\^[A-Za-z_]")
NAMED = re.compile(r"([$@])([A-Za-z_.][A-Za-z0-9_.]*)")
# What may stand around a &&, or hide one.
ENTANGLED = re.compile(r"[(|]|//|/\*")
# What each NIC with ACLs has two of.
ONE_PORT = re.compile(r'(inport|outport) == ("[A-Za-z0-9_.-]+")')
# So deep may brackets stand in brackets.
DEEPEST = 100
UNKNOWN = Field(0)
KNOWN = frozenset(FIELDS)


@dataclass
class Match:
    """What a match speaks of. Its C(ports) are texts that are compared with a port; C(unknown) are fields that may be of a newer OVN."""

    sets: list[str] = field(default_factory=list)
    groups: list[str] = field(default_factory=list)
    ports: list[str] = field(default_factory=list)
    fields: set[str] = field(default_factory=set)
    # What fields are compared with, as it is written.
    values: dict[str, set[str]] = field(default_factory=dict)

    @property
    def unknown(self) -> list[str]:
        return sorted(self.fields - KNOWN)


class Constants(NamedTuple):
    """What a field is compared with: all are numbers, or all are texts."""

    braces: bool
    words: list[Word]
    numbers: list[Number]
    texts: list[str]

    @property
    def are_texts(self) -> bool:
        return self.words[0].kind in TEXTS


@lru_cache(16384)
def read(match: str) -> Match:
    """Raises ValueError where OVN could not read it. What template variables (^NAME) will stand for is not known here.

    The rules of a cloud have much in common: what stands between two && is read once for all of them.
    """
    if one := ONE_PORT.fullmatch(match):
        return Match(ports=[one[2][1:-1]], fields={one[1]}, values={one[1]: {one[2]}})
    if "^" in match and TEMPLATE.search(match):
        named = NAMED.findall(match)
        return Match([name for sign, name in named if sign == "$"], [name for sign, name in named if sign == "@"])
    if "&&" in match and not ENTANGLED.search(match):
        try:
            return _together([read_whole(part) for part in match.split("&&")])
        except ValueError:  # of the whole, it can be said where it is wrong
            pass
    return read_whole(match)


@lru_cache(65536)
def read_whole(match: str) -> Match:
    """The same, in one piece."""
    reader = _Reader(words(match))
    reader.expression()
    reader.require("end", "", "expected &&, || or the end of the expression")
    return reader.match


def _together(parts: list[Match]) -> Match:
    whole = Match()
    for part in parts:
        whole.sets += part.sets
        whole.groups += part.groups
        whole.ports += part.ports
        whole.fields |= part.fields
        for name, some in part.values.items():
            whole.values[name] = whole.values[name] | some if name in whole.values else some
    return whole


def are_alike(one: str, other: str) -> bool:
    """Whether two matches look like one before and after it was edited: the one speaks of no field that the other does not, and of the
    values that both compare a field with they share some."""
    try:
        first, second = read(one), read(other)
    except ValueError:
        return False
    both = first.values.keys() & second.values.keys()
    if not both or any(first.values[name].isdisjoint(second.values[name]) for name in both):
        return False
    return first.fields <= second.fields or first.fields >= second.fields


def nearest(name: str) -> str:
    """What may have been meant by a field that is not known."""
    near = difflib.get_close_matches(name, FIELDS, 1)
    return f" Did you mean {near[0]}?" if near else ""


class _Reader:
    """Goes along the words; C(word) comes next. C(negated) says whether what is read stands under an odd number of exclamation marks."""

    def __init__(self, some: list[Word]):
        self.words = some
        self.at = 0
        self.word = some[0]
        self.match = Match()
        self.negated = False
        self.depth = 0

    # Words.

    def next(self) -> Word:
        """Pass the word that comes next; the end is never passed."""
        word = self.word
        self.at += 1
        self.word = self.words[self.at]
        return word

    def takes(self, sign: str) -> bool:
        """Whether a sign comes next; it is passed by then."""
        return self.word.text == sign and self.word.kind == "sign" and bool(self.next())

    def require(self, kind: str, sign: str, rule: str) -> Word:
        if self.word.kind != kind or sign and self.word.text != sign:
            raise self.word.error(f"{rule}.")
        return self.next() if kind != "end" else self.word

    # Expressions.

    def expression(self) -> None:
        self.operand()
        sign = self.word.text if self.word.kind == "sign" else ""
        if sign in ("&&", "||"):
            while self.takes(sign):
                self.operand()
            if self.word.kind == "sign" and self.word.text in ("&&", "||"):
                raise self.word.error("&& and || cannot be mixed without parentheses. Add parentheses to set the precedence.")

    def operand(self) -> None:
        if not self.takes("!"):
            self.primary()
            return
        self.negated = not self.negated
        first = self.word
        if not self.primary():
            raise first.error("a comparison after ! must be enclosed in parentheses.")
        self.negated = not self.negated

    def primary(self) -> bool:
        """Whether it may follow a ! without brackets."""
        if self.takes("("):
            self.brackets()
            return True
        if self.word.kind == "name":
            return self.residence() if self.words[self.at + 1].text == "(" else self.field_first()
        return self.constants_first()

    def brackets(self) -> None:
        self.depth += 1
        if self.depth > DEEPEST:
            raise self.word.error("parentheses are nested too deeply.")
        self.expression()
        self.depth -= 1
        self.require("sign", ")", "expected a closing parenthesis")

    def residence(self) -> bool:
        name = self.next()
        if name.text != "is_chassis_resident":
            raise name.error("unknown function. The only function is is_chassis_resident(\"PORT\").")
        self.require("sign", "(", "expected an opening parenthesis")
        self.match.ports.append(text(self.require("text", "", "expected a port name in double quotes")))
        self.require("sign", ")", "expected a closing parenthesis")
        return True

    def field_first(self) -> bool:
        word, symbol, width = self.field()
        if self.word.kind == "sign" and self.word.text in RELATIONS:
            relation = self.next().text
            self.compare(word, symbol, relation, self.constants())
            return False
        if symbol is not UNKNOWN and not width:
            raise self.word.error(f"{word.text} must be compared with a port name, as in {word.text} == \"PORT\".")
        if width > 1 and not self.negated:
            raise word.error(f"the field {word.text} has {width} bits, so it cannot be used as a boolean. Compare it with a value.")
        self.check_nominal(word, symbol, "!=", [0])
        return True

    def constants_first(self) -> bool:
        first = self.word
        some = self.constants()
        if not self.is_relation() and not some.braces and first.text in ("0", "1"):
            return True
        turned = self.relation()
        word, symbol, _width = self.field()
        self.compare(word, symbol, {"<": ">", "<=": ">=", ">": "<", ">=": "<="}.get(turned, turned), some)
        if self.is_relation():
            relation = self.relation()
            if turned[0] != relation[0] or turned[0] not in "<>":
                raise word.error("a range must have the form 1 < field < 2 or 2 > field > 1; <= and >= are also allowed.")
            self.compare(word, symbol, relation, self.constants())
        return False

    def is_relation(self) -> bool:
        return self.word.kind == "sign" and self.word.text in RELATIONS

    def relation(self) -> str:
        if not self.is_relation():
            raise self.word.error(f"expected one of the operators {' '.join(RELATIONS)}.")
        return self.next().text

    def field(self) -> tuple[Word, Field, int]:
        """A field, and how many of its bits are meant."""
        word = self.require("name", "", "expected a field name")
        self.match.fields.add(word.text)
        symbol = FIELDS.get(word.text, UNKNOWN)
        if not self.takes("["):
            return word, symbol, symbol.width
        low = high = self.bit()
        if self.takes(".."):
            high = self.bit()
        self.require("sign", "]", "expected a closing bracket")
        self.check_bits(word, symbol, low, high)
        return word, symbol, high - low + 1

    def bit(self) -> int:
        return number(self.require("number", "", "expected a bit number")).value

    def constants(self) -> Constants:
        """One, or some in braces."""
        some = Constants(self.takes("{"), [], [], [])
        while True:
            self.constant(some)
            if some.braces:
                self.takes(",")
            if not some.braces or self.takes("}"):
                return some

    def constant(self, some: Constants) -> None:
        word = self.word
        if word.kind == "number":
            some.numbers.append(number(word))
        elif word.kind == "text":
            some.texts.append(text(word))
        elif word.kind == "group":
            self.match.groups.append(word.text[1:])
        elif word.kind == "set":
            self.match.sets.append(word.text[1:])
        else:
            raise word.error("expected a constant: a number, an address, a port name in double quotes, $SET or @GROUP.")
        some.words.append(self.next())
        if some.are_texts != (word.kind in TEXTS):
            raise word.error("a set cannot contain both numbers and strings.")

    # What goes together.

    @staticmethod
    def check_bits(word: Word, symbol: Field, low: int, high: int) -> None:
        if symbol is UNKNOWN:
            return
        if not symbol.width or symbol.nominal and (low, high) != (0, symbol.width - 1):
            raise word.error(f"the field {word.text} does not support selecting individual bits.")
        if not low <= high < symbol.width:
            raise word.error(f"bits {low} to {high} are not a valid range of the field {word.text}, which has {symbol.width} bits.")

    def compare(self, word: Word, symbol: Field, relation: str, some: Constants) -> None:
        self.match.values.setdefault(word.text, set()).update([each.text for each in some.words])
        if word.text in ("inport", "outport"):
            self.match.ports += some.texts
        if symbol is UNKNOWN:
            return
        self.check_kinds(word, symbol, some)
        if relation not in ("==", "!=") and (not symbol.is_ordered or some.braces or any(each.masked for each in some.numbers)):
            raise word.error(
                f"the operator {relation} requires a field with ordered values, such as tcp.dst, and a single number without a mask. "
                "Use == or != instead."
            )
        self.check_nominal(word, symbol, relation, [each.value for each in some.numbers])

    @staticmethod
    def check_kinds(word: Word, symbol: Field, some: Constants) -> None:
        if some.are_texts == bool(symbol.width):
            raise some.words[0].error(
                f"{word.text} must be compared with {'a number or address' if symbol.width else 'a port name in double quotes'}."
            )
        for each in some.numbers:
            if each.width > symbol.width:
                raise each.word.error(
                    f"the value is too large: the field {word.text} has {symbol.width} bits, but this value needs {each.width}."
                )

    def check_nominal(self, word: Word, symbol: Field, relation: str, values: list[int]) -> None:
        """Of some fields OVN can only tell that they are something, not that they are not."""
        if not symbol.nominal:
            return
        negative = (relation == "!=") != self.negated
        if symbol.predicate:
            negative = any((value & 1 == 0) != negative for value in values)
        if negative:
            raise word.error(f"OVN can test the field {word.text} only for equality. Rewrite the match without ! and != on this field.")
