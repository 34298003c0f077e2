# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Limit the size of C(diff) and C(commands) in a task result."""

from __future__ import annotations

import sys

from .errors import Fault, InvalidInput

# By default, a change of up to this many rows is returned in full.
DEFAULT_LIMIT = 1000
# The default length of the diff of a larger change, and of a diff that is printed.
PREVIEW = 100
UNLIMITED = -1
HINT = f"set report_rows: {UNLIMITED} or OVN_REPORT_ROWS={UNLIMITED} to return everything"


def limit(asked: int | None) -> int:
    """Return the row limit for a value of the report_rows option. Raises InvalidInput."""
    if asked is None:
        return DEFAULT_LIMIT
    if asked < UNLIMITED:
        raise InvalidInput([Fault("report_rows", f"{asked} is not valid. Use a number of rows, 0 for none, or {UNLIMITED} for all.")])
    return sys.maxsize if asked == UNLIMITED else asked


def report(result: dict, asked: int | None, diff_mode: bool = False) -> dict:
    """Return C(result) limited as report_rows (C(asked)) requires. The diff lists resources first, then rows."""
    rows, entries, commands = (result.get(key, []) for key in ("diff", "entries", "commands"))
    number, most = len(rows) + result.get("untold", 0), limit(asked)
    shown = PREVIEW if asked is None and (diff_mode or number > most) else most
    told = {key: value for key, value in result.items() if key not in ("diff", "entries", "commands", "untold")}
    if "diff" in result and most:
        told["diff"] = _some(entries, len(entries), shown, "resources") + _some(rows, number, shown, "rows")
    if "commands" in result and most:
        told["commands"] = commands if number <= most else _instead(number)
    return told


def _some(parts: list[dict], number: int, most: int, what: str) -> list[dict]:
    if number <= most:
        return parts
    return [*parts[:most], {"prepared": f"... and {number - most} more {what} ({HINT})\n"}]


def _instead(rows: int) -> list[str]:
    """Return a script that fails: a truncated one would apply part of the change, and an empty one would appear to succeed."""
    return [f"# The commands for {rows} rows are omitted ({HINT})", "false"]
