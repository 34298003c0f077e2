# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Equivalent spellings of single values: MAC addresses, choices and option names."""

from __future__ import annotations

import re
from collections.abc import Collection
from typing import Any

MAC_OCTETS = re.compile(r"[0-9a-f]{1,2}([:-])[0-9a-f]{1,2}(\1[0-9a-f]{1,2}){4}")
MAC_GROUPS = re.compile(r"[0-9a-f]{4}([.-]?)[0-9a-f]{4}\1[0-9a-f]{4}")


def canonical_mac(text: str) -> str | None:
    """Return a MAC address in lower case with colons, or None if the text is not a MAC address.

    Accepts 00:16:3E:01:02:03, 0:16:3e:1:2:3, 00-16-3e-01-02-03, 0016.3e01.0203, 0016-3e01-0203 and 00163e010203.
    """
    text = text.strip().lower()
    if found := MAC_OCTETS.fullmatch(text):
        return ":".join(octet.zfill(2) for octet in text.split(found[1]))
    # Twelve decimal digits may be a number that YAML has already converted.
    if MAC_GROUPS.fullmatch(text) and not text.isdigit():
        return ":".join(re.findall("[0-9a-f]{2}", text))
    return None


def fold(word: object) -> str:
    """Return a word without surrounding whitespace, in lower case, and with underscores for dots and hyphens."""
    return str(word).strip().lower().replace(".", "_").replace("-", "_")


def canonical_choice(value: Any, choices: Collection[Any]) -> Any:
    """Return the only choice that differs from a value in spelling alone, or the value itself if there is no such choice."""
    if isinstance(value, bool):
        # YAML reads the unquoted words on, off, yes and no as booleans.
        words = ("on", "yes", "true") if value else ("off", "no", "false")
        matches = [choice for choice in choices if choice in words]
    else:
        word = fold(value)
        matches = [choice for choice in choices if fold(choice) == word]
    return matches[0] if len(matches) == 1 else value
