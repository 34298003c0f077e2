# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Write files and run commands on a host, with check mode and diff."""

from __future__ import annotations

import subprocess
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from .errors import REST, Refused
from .pki.generations import create_directory


@dataclass
class Host:
    """Applies changes to this host, unless in check mode, and collects their diff."""

    check_mode: bool
    timeout: int
    diff: list[dict[str, str]] = field(default_factory=list)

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
            new = path.with_name(f".{path.name}.new")
            new.write_text(text, encoding="utf-8")
            new.chmod(0o644)
            new.replace(path)
        return True

    def run(self, *command: str, check: bool = True) -> str:
        """Run a command and return its output. Raises Refused."""
        try:
            done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=self.timeout)
        except subprocess.TimeoutExpired as exc:
            raise Refused(f"{' '.join(command)} did not finish within {self.timeout} s.", REST) from exc
        if check and done.returncode:
            raise Refused(f"{' '.join(command)} failed: {done.stderr.strip()[-300:]}", REST)
        return done.stdout

    def result(self) -> dict[str, Any]:
        """Return the module result."""
        return {"changed": bool(self.diff), "diff": self.diff}


def read(path: Path) -> str:
    """Return the content of a file, or an empty string if it does not exist."""
    return path.read_text(encoding="utf-8") if path.exists() else ""
