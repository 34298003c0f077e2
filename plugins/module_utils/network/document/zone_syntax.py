# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Escape and validate text for DNS zone files (RFC 1035, section 5.1)."""

from __future__ import annotations

import re

MAX_STRING_BYTES = 255
# Long TXT values are split into strings of at most this many characters, including escapes.
CHUNK = 200
FIELD = r'"(?:[^"\\]|\\.)*"|(?:[^\s"\\;()]|\\.)+'


def escape_name(name: str) -> str:
    """Return a domain name with the characters that are zone file syntax written as decimal escapes."""
    return re.sub(r'[^!-~]|["$();@\\]', lambda found: "".join(f"\\{byte:03d}" for byte in found[0].encode()), name)


def quote_text(text: str) -> str:
    """Return text as quoted strings, never splitting an escape sequence or exceeding the size limit of a string."""
    chunks = [""]
    for character in text:
        escaped = f"\\{character}" if character in '"\\' else character
        longer = chunks[-1] + escaped
        if len(longer) > CHUNK or len(longer.encode()) > MAX_STRING_BYTES:
            chunks.append(escaped)
        else:
            chunks[-1] = longer
    return " ".join(f'"{chunk}"' for chunk in chunks)


def record_data(text: str) -> str:
    """Return record data that is already in zone file syntax. Raise ValueError if it would be truncated or continue into the next record."""
    structure = re.sub(FIELD, "x", text).partition(" ;")[0]
    if not re.fullmatch(r"[x ]*(\([x ]*\)[x ]*)*", structure):
        raise ValueError(
            f"{text!r} is not valid zone file syntax. Close all quotes and parentheses, put semicolons inside quotes, "
            "and write a backslash as two backslashes."
        )
    return text


def quoted_strings(text: str) -> str:
    """Return TXT data that is already quoted. Raise ValueError if its syntax is invalid or one of its strings is too long."""
    for field in re.findall(FIELD, record_data(text)):
        if len(re.sub(r"\\(\d{3}|.)", "x", field).strip('"').encode()) > MAX_STRING_BYTES:
            raise ValueError(
                f"{text!r} contains a string longer than {MAX_STRING_BYTES} bytes. Omit the quotes to have it split automatically."
            )
    return text
