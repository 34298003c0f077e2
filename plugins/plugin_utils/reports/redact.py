# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Redact secrets from database dumps, logs, JSON and command lines. No I/O."""

from __future__ import annotations

import re

PLACEHOLDER = "[blanked]"

# Match private keys, including truncated ones without a BEGIN or END line.
_BEGIN, _END = (rf"-----{word} [A-Z0-9 ]*PRIVATE KEY[A-Z ]*-----" for word in ("BEGIN", "END"))
KEY = re.compile(rf"{_BEGIN}.*?(?:{_END}|\Z)", re.DOTALL)
REST_OF_KEY = re.compile(rf"\A.*{_END}", re.DOTALL)
BGP_PASSWORD = re.compile(r"\bneighbor \S+ password .*")
URL = re.compile(r"(?<=://)[^\s\"']+(?=@)")

# Substrings that identify the name of a secret. Names that contain "key" are only candidates.
SECRET = re.compile(r"pass(?:w|[ _-]?phrase|(?![a-z]))|pwd|psk|secret|token|credential|authorization", re.IGNORECASE)
# Match the name and separator that precede a possibly secret value.
NAMED = re.compile(
    rf"""
    (?<![\w.-]) (?P<pair>\[")? (?P<name>[\w.-]*?(?:{SECRET.pattern}|key)[\w.-]*)
    (?(pair)",                                                      # ["psk","..."], as OVSDB sends it
      | (?P<mark>(?:[^"'=:,{{}}]*["'])?\s*[=:])(?!=)\s*)
""",
    re.IGNORECASE | re.VERBOSE,
)
VALUE = re.compile(
    r"""
      "(?:[^"\\]|\\.)*"?                          # in quotes
    | \\"(?:.*?[^\\])??\\"                        # in quotes, inside of quotes
    | [\w.+-]+(?=[]}] | ,\s?" | ,\s[\w.-]+=)      # a word in a map
    | .*                                          # else nobody knows where it ends
""",
    re.VERBOSE,
)

NOTHING = {"", "[]", "{}", "true", "false", "none", "null", PLACEHOLDER}
# These are not secret: the locations of key files, and the numeric keys of tunnels, datapaths and flows.
PLACE = re.compile(r"/(?:etc|home|opt|root|run|snap|srv|usr|var)/|db:\w+,")
TUNNEL = re.compile(r"(?:requested-)?(?:(?:tunnel|tnl|dp|port|in|out)[_-]|[io])?keys?")
NUMBER = re.compile(r"(?:flow|0x[0-9a-f]{1,16}|\d[\d.]{0,14})(?!\w)")


def redact(text: str) -> tuple[str, list[str]]:
    """Return the redacted text and the names of the secrets that were removed."""
    found: list[str] = []
    for pattern, name in (
        (KEY, "private key"),
        (REST_OF_KEY, "private key"),
        (URL, "credentials in a URL"),
        (BGP_PASSWORD, "BGP password"),
    ):
        text, count = pattern.subn(PLACEHOLDER, text)
        found += [name] * count
    return "\n".join(_line(line, found) for line in text.split("\n")), found


def _line(line: str, found: list[str]) -> str:
    done, place = "", 0
    while named := NAMED.search(line, place):
        done += line[place : named.end()]
        place = named.end()
        value = VALUE.match(line, place)
        if value and _is_secret(named["name"], named["mark"], value[0]):
            done += PLACEHOLDER
            place = value.end()
            found.append(named["name"].strip("-"))
    return done + line[place:]


def _is_secret(name: str, mark: str | None, value: str) -> bool:
    plain = value.strip("\\\"', ")
    if plain.lower() in NOTHING:
        return False
    if SECRET.search(name):
        return True
    if PLACE.match(plain) or (TUNNEL.fullmatch(name) and NUMBER.match(plain)):
        return False
    # Several words after a colon are a message about a key, not its value.
    return not (mark and mark.strip() == ":" and " " in plain)
