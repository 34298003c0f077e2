# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect transactions of an OVN daemon that a database server rejects, for example because of RBAC."""

from __future__ import annotations

import calendar
import re
import time
from pathlib import Path
from typing import Any

from .daemons import Daemon

# Daemons update their coverage counters once per second.
SAMPLE_SECONDS = 1.2
# A daemon logs a repeated error once per minute.
RECENT_SECONDS = 300
# A daemon that retries a transaction can write many megabytes of other messages in that minute.
BLOCK, LOG_TAIL, LONGEST_LINE = 1 << 20, 128 << 20, 1 << 14
ERROR_LINE = re.compile(rb"^([\d-]{10}T[\d:]{8})\S*\|WARN\|transaction error: (.*)\n", re.MULTILINE)


def read_rejections(daemon: Daemon, log: Path) -> dict[str, Any]:
    """Return whether transactions are being rejected now, and the last error if the daemon logged it recently."""
    before = daemon.counter("txn_error")
    if not before:
        return {"rejected": False, "last_error": ""}
    time.sleep(SAMPLE_SECONDS)
    daemon.ask("version")  # wakes an idle daemon, which then updates its counters
    return {"rejected": daemon.counter("txn_error") > before, "last_error": last_error(log)}


def last_error(log: Path) -> str | None:
    """Return the most recent transaction error in a log, an empty string if there is no recent one, or None if the log is unreadable."""
    try:
        with log.open("rb") as file:
            size = log.stat().st_size
            for end in range(size, max(0, size - LOG_TAIL), -BLOCK):
                file.seek(max(0, end - BLOCK))
                block = file.read(BLOCK + LONGEST_LINE)
                if b"transaction error" in block and (lines := ERROR_LINE.findall(block)):
                    stamp, text = (part.decode(errors="replace") for part in lines[-1])
                    age = time.time() - calendar.timegm(time.strptime(stamp, "%Y-%m-%dT%H:%M:%S"))
                    return _details(text) if age < RECENT_SECONDS else ""
    except OSError:
        return None
    return ""


def _details(error: str) -> str:
    """Return the explanation in an OVSDB error object, which may be truncated."""
    details = re.search(r'"details":"((?:[^"\\]|\\.)*)', error)
    return (details[1].replace('\\"', '"') if details else error)[:300]
