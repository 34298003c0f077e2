# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Write files and run commands on a host, with check mode and diff."""

from __future__ import annotations

from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ..errors import REST
from ..system.commands import run
from ..system.files import create_directory, write_file
from ..system.units import Systemd


@dataclass
class Host:
    """Applies changes to this host, unless in check mode, and collects their diff."""

    check_mode: bool
    timeout: int
    diff: list[dict[str, str]] = field(default_factory=list)

    @property
    def systemd(self) -> Systemd:
        """The service manager, with the timeout of this task."""
        return Systemd(self.timeout, left=REST)

    def announce(self, change: str) -> bool:
        """Record a change, and return whether to carry it out."""
        self.diff.append({"prepared": f"{change}\n"})
        return not self.check_mode

    def write(self, path: Path, text: str) -> bool:
        """Replace a file atomically, and return whether its content changes."""
        before = read(path)
        if before == text:
            return False
        self.diff.append({"before_header": str(path), "after_header": str(path), "before": before, "after": text})
        if not self.check_mode:
            create_directory(path.parent)
            write_file(path, text, 0o644)
        return True

    def run(self, *command: str, check: bool = True) -> str:
        """Run a command and return its output. Raises Refused."""
        return run(*command, check=check, timeout=self.timeout, left=REST)

    def result(self) -> dict[str, Any]:
        """Return the module result."""
        return {"changed": bool(self.diff), "diff": self.diff}


def read(path: Path) -> str:
    """Return the content of a file, or an empty string if it does not exist."""
    return path.read_text(encoding="utf-8", errors="replace") if path.exists() else ""
