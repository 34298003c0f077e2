# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Describe the service of a feature, so that upgrades can restart it."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from .processes import uses_replaced_library


@dataclass(frozen=True)
class Service:
    """A systemd service. `script` is its program, if an interpreter runs it."""

    unit: str
    pidfile: Path
    script: Path | None = None

    def needs_restart(self, ignore_libraries: bool) -> bool:
        """Return whether the service is running, and was started before its script or one of its libraries was replaced."""
        with suppress(FileNotFoundError):
            if self.script and self.pidfile.stat().st_mtime < self.script.stat().st_ctime:
                return True
        return not ignore_libraries and uses_replaced_library(self.pidfile)
