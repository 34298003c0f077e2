# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""String constants in OVN's matches and actions, which have the syntax of JSON (ovn-sb(5), Logical_Flow)."""

from __future__ import annotations

import json
import re

# Python decodes escapes for these characters, and OVN rejects them.
UNSUPPORTED = re.compile(r"[\x00\ud800-\udfff]")
_encode = json.JSONEncoder(ensure_ascii=False).encode


def quote(text: str) -> str:
    """Return the constant that OVN reads as `text`."""
    return _encode(text)


def unescape(content: str) -> str | None:
    """Return what OVN reads if `content` stands between double quotes, or None if that is a syntax error."""
    try:
        text = json.loads(f'"{content}"', strict=False)
    except ValueError:
        return None
    return None if UNSUPPORTED.search(text) else text
