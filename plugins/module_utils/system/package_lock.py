# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Wait while another process, such as unattended-upgrades, holds a lock of the package manager."""

from __future__ import annotations

import re
import time
from collections.abc import Callable
from typing import TypeVar

MAX_SECONDS, PAUSE = 600, 10
# The messages of apt, dpkg, dnf and zypper. A lock file that only root may open has another one.
BUSY = re.compile(r"Could not get lock|is another process using it|(was|is) locked by|held by another process|obtain rpm transaction lock")
T = TypeVar("T")


def is_busy(error: Exception) -> bool:
    """Return whether a package manager failed because of another one."""
    return bool(BUSY.search(str(error)))


def when_unlocked(attempt: Callable[[], T], on_wait: Callable[[Exception], None] = lambda error: None, seconds: float = MAX_SECONDS) -> T:
    """Repeat a call while it fails because of a lock, and raise its last error after `seconds`. `on_wait` receives the first one."""
    deadline, has_waited = time.monotonic() + seconds, False
    while True:
        try:
            return attempt()
        except Exception as exc:
            if not is_busy(exc) or time.monotonic() >= deadline:
                raise
            if not has_waited:
                on_wait(exc)
        has_waited = True
        time.sleep(PAUSE)
