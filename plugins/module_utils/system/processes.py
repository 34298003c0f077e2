# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect running daemons, and those that still run code which a package update has replaced."""

from __future__ import annotations

import re
from contextlib import suppress
from pathlib import Path

# An executable mapping of a deleted shared library in /proc/PID/maps. Deleted data files, such as huge pages, do not count.
REPLACED_LIBRARY = re.compile(rb"^\S+ ..x. .* /(?!memfd:).*\.so\b.* \(deleted\)$", re.MULTILINE)


def uses_replaced_library(pidfile: Path) -> bool:
    """Return whether a daemon is running and has loaded a library that was replaced or deleted since."""
    try:
        return bool(REPLACED_LIBRARY.search(Path("/proc", pidfile.read_text(encoding="ascii").strip(), "maps").read_bytes()))
    except (FileNotFoundError, ProcessLookupError):
        return False


def has_process(program: str) -> bool:
    """Return whether a program runs on this host, also in a container or without a PID file."""
    for path in Path("/proc").glob("[0-9]*/comm"):
        with suppress(OSError):
            if path.read_bytes().rstrip() == program.encode():
                return True
    return False
