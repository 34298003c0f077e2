# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The words of a match, as OVN reads them (lib/lex.c)."""

from __future__ import annotations

import ipaddress
import json
import re
from typing import NamedTuple

DIGITS = r"[0-9A-Za-z:]*(?:\.(?!\.)[0-9A-Za-z]*)*"
WORDS = re.compile(rf"""(?:[ \t\n\r\v\f]+ | //[^\n]* | /\*[^\n]*?\*/)* (?:
    (?P<number>(?=[0-9] | :: | [0-9A-Fa-f]+:){DIGITS}(?:/{DIGITS})?)
  | (?P<set>\$[A-Za-z_.][A-Za-z0-9_.]*)
  | (?P<group>@[A-Za-z_.][A-Za-z0-9_.]*)
  | (?P<text>"(?:[^"\\]|\\.)*")
  | (?P<sign>== | != | <= | >= | && | \|\| | \.\. | [<>!(){{}}\[\],])
  | (?P<name>[A-Za-z_.][A-Za-z0-9_.]*)
  | (?P<misfit>.)
  | (?P<end>\Z)
)""", re.VERBOSE | re.DOTALL)
MAC = re.compile(r"[0-9A-Fa-f]{2}(:[0-9A-Fa-f]{2}){5}")
WIDTHS = {"Ethernet": 48, "IPv4": 32, "IPv6": 128}


class Word(NamedTuple):
    """One word: its kind is number, set, group, text, sign, name or end."""

    kind: str
    text: str
    at: int

    def error(self, rule: str) -> ValueError:
        where = f"{self.text!r} (character {self.at + 1})" if self.kind != "end" else "the end"
        return ValueError(f"invalid match expression at {where}: {rule}")


class Number(NamedTuple):
    """A constant: how it is written, how many bits it takes, whether it has a mask, and its value."""

    word: Word
    width: int
    masked: bool
    value: int


def words(match: str) -> list[Word]:
    """The words of a match, an end behind them."""
    found = []
    for each in WORDS.finditer(match):
        kind = each.lastgroup or "end"
        found.append(Word(kind, each[kind], each.start(kind)))
        if kind == "misfit":
            raise found[-1].error(_misfit(match[found[-1].at:]))
    return found


def _misfit(rest: str) -> str:
    remedies = {
        "=": "use == to compare values.", "&": "use && for logical AND.", "|": "use || for logical OR.", '"': "the string has no closing quote.",
        "'": "strings need double quotes.", "$": "expected an address set name after $.", "@": "expected a port group name after @.",
        "/": "remove any space before a prefix length or mask, as in 10.0.0.0/24. To write a comment, use // or /* */ on a single line.",
    }
    return remedies.get(rest[0], "this character is allowed only inside a double-quoted string.")


def text(word: Word) -> str:
    """What stands in double quotes; the rules are those of JSON."""
    try:
        return json.loads(word.text)
    except ValueError:
        raise word.error("invalid escape sequence in string.") from None


def number(word: Word) -> Number:
    """A number, an address, or one of these with a mask."""
    value, slash, mask = word.text.partition("/")
    kind, amount = _amount(word, value)
    width = WIDTHS.get(kind, amount.bit_length())
    if not slash:
        return Number(word, width, False, amount)
    mask_kind, bits = _amount(word, mask)
    is_length = kind in ("IPv4", "IPv6") and mask_kind == "decimal" and bits <= width
    is_alike = mask_kind == kind or (kind, amount, mask_kind) == ("decimal", 0, "hexadecimal")
    if not (is_length or is_alike):
        raise word.error(f"{mask!r} is not a valid mask for {value!r}. Use a prefix length, or a mask in the same format as the value.")
    return Number(word, WIDTHS.get(kind, (amount & bits).bit_length()), True, amount)


def _amount(word: Word, digits: str) -> tuple[str, int]:
    """What digits are written as, and their value."""
    if digits.isdigit():
        return "decimal", _decimal(word, digits)
    if MAC.fullmatch(digits):
        return "Ethernet", int(digits.replace(":", ""), 16)
    if digits[:2] in ("0x", "0X"):
        return "hexadecimal", _hexadecimal(word, digits[2:])
    try:
        address = ipaddress.ip_address(digits)
    except ValueError:
        raise word.error(f"{digits!r} is neither a number nor an address.") from None
    return f"IPv{address.version}", int(address)


def _decimal(word: Word, digits: str) -> int:
    if digits[0] == "0" and len(digits) > 1:
        raise word.error("a decimal number must not have leading zeros.")
    if int(digits) >= 2**64:
        raise word.error("this number is too large. Write it in hexadecimal.")
    return int(digits)


def _hexadecimal(word: Word, digits: str) -> int:
    if not re.fullmatch(r"[0-9A-Fa-f]+", digits) or int(digits, 16) >= 2**128:
        raise word.error("expected a hexadecimal number of at most 128 bits.")
    return int(digits, 16)
