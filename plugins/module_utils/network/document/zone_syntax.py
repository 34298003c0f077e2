# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Escape and validate text for DNS zone files (RFC 1035, section 5.1)."""

from __future__ import annotations

import re

MAX_STRING_BYTES = 255
MAX_LABEL_BYTES, MAX_NAME_BYTES = 63, 253
# The data of a record must fit into a DNS message of 65,535 bytes.
MAX_DATA_BYTES = 64000
# The number of hexadecimal digits for each digest type of SSHFP (RFC 6594) and matching type of TLSA (RFC 6698).
DIGEST_DIGITS = {"SSHFP": {1: 40, 2: 64}, "TLSA": {1: 64, 2: 128}}
DIGEST_NUMBERS = {"SSHFP": ("algorithm", "fingerprint type"), "TLSA": ("usage", "selector", "matching type")}
# Long TXT values are split into strings of at most this many characters, including escapes.
CHUNK = 200
FIELD = r'"(?:[^"\\]|\\.)*"|(?:[^\s"\\;()]|\\.)+'


def escape_name(name: str) -> str:
    """Return a domain name with the characters that are zone file syntax written as decimal escapes."""
    return re.sub(r'[^!-~]|["$();@\\]', lambda found: "".join(f"\\{byte:03d}" for byte in found[0].encode()), name)


def is_valid_name(name: str) -> bool:
    """Return whether DNS can represent a name that is written with escapes and without a final dot."""
    characters = re.sub(r"\\(\d{3}|.)", "x", name)
    return len(characters) <= MAX_NAME_BYTES and all(0 < len(label) <= MAX_LABEL_BYTES for label in characters.split("."))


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
    for field in _fields(text):
        if field.startswith(("$", "@", ".", "\\#")):
            raise ValueError(f"{text!r} contains {field}, which begins with zone file syntax. Put that part in double quotes.")
        if any(code and not _is_byte(code) for code in re.findall(r"\\(?:([0-9]{3})|.)", field)):
            raise ValueError(f"{text!r} contains a decimal escape above 255. Write a backslash as two backslashes.")
    return text


def digest_data(kind: str, text: str) -> str:
    """Return the data of an SSHFP or TLSA record. Raise ValueError unless it has the type's numbers and a complete digest."""
    names, fields = DIGEST_NUMBERS[kind], _fields(record_data(text))
    numbers, digest = fields[: len(names)], "".join(fields[len(names) :])
    if not all(map(_is_byte, numbers)) or not re.fullmatch(r"([0-9a-fA-F]{2})+", digest):
        raise ValueError(
            f"{text!r} is not valid {kind} data. Write numbers from 0 to 255 for the {', '.join(names[:-1])} and {names[-1]}, "
            "followed by an even number of hexadecimal digits."
        )
    digits = DIGEST_DIGITS[kind].get(int(numbers[-1]), len(digest))
    if len(digest) != digits:
        raise ValueError(
            f"{text!r} has {len(digest)} hexadecimal digits, but {names[-1]} {numbers[-1]} needs {digits}. Copy the whole digest."
        )
    return text


def caa_data(text: str) -> str:
    """Return the data of a CAA record. Raise ValueError unless it has flags, a tag and one value (RFC 8659)."""
    fields = _fields(record_data(text))
    if len(fields) != 3 or not re.match(r'[( ]*[0-9]+[ ()]+"?[a-z0-9]{1,15}"?[ ()]', text) or not _is_byte(fields[0]):
        raise ValueError(
            f'{text!r} is not valid CAA data. Write flags from 0 to 255, a lowercase tag and a quoted value, such as 0 issue "ca.example".'
        )
    return text


def _fields(text: str) -> list[str]:
    """Return the fields of record data, without parentheses and a comment."""
    return [field for field in re.findall(rf"{FIELD}|;.*", text) if not field.startswith(";")]


def _is_byte(field: str) -> bool:
    return bool(re.fullmatch(r"[0-9]{1,3}", field)) and int(field) <= 255


def quoted_strings(text: str) -> str:
    """Return TXT data that is already quoted. Raise ValueError if its syntax is invalid or one of its strings is too long."""
    for field in re.findall(FIELD, record_data(text)):
        if len(re.sub(r"\\(\d{3}|.)", "x", field).strip('"').encode()) > MAX_STRING_BYTES:
            raise ValueError(
                f"{text!r} contains a string longer than {MAX_STRING_BYTES} bytes. Omit the quotes to have it split automatically."
            )
    return text
