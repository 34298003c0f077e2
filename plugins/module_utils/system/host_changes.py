# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Write files and run commands on a host, with check mode and diff."""

from __future__ import annotations

import shutil
import stat
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from ..errors import REST
from .commands import run
from .files import create_directory, write_file
from .units import Systemd

MODE = 0o644


@dataclass
class Host:
    """Applies changes to this host, unless in check mode, and collects their diff."""

    check_mode: bool
    timeout: int
    diff: list[dict[str, str]] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)

    @property
    def systemd(self) -> Systemd:
        """The service manager, with the timeout of this task."""
        return Systemd(self.timeout, left=REST)

    def announce(self, change: str) -> bool:
        """Record a change, and return whether to carry it out."""
        self.diff.append({"prepared": f"{change}\n"})
        return not self.check_mode

    def write(self, path: Path, content: str | bytes) -> bool:
        """Replace a file atomically, and return whether its content changes. Bytes are a program, which the diff does not show."""
        if has_content(path, content):
            return False
        if isinstance(content, bytes):
            self.announce(f"Write {path}.")
        else:
            self.diff.append({"before_header": str(path), "after_header": str(path), "before": read(path), "after": content})
        if not self.check_mode:
            create_directory(path.parent)
            write_file(path, content, 0o755 if isinstance(content, bytes) and content.startswith(b"#!") else MODE)
        return True

    def run(self, *command: str, check: bool = True) -> str:
        """Run a command and return its output. Raises Refused."""
        return run(*command, check=check, timeout=self.timeout, left=REST)

    def result(self) -> dict[str, Any]:
        """Return the module result."""
        return {"changed": bool(self.diff), "diff": self.diff, **({"warnings": self.warnings} if self.warnings else {})}


@dataclass(frozen=True)
class File:
    """A file to write. Without content, the file or directory is deleted."""

    path: str
    content: str | None = None
    # Comment lines before the content. A different header alone is no reason to rewrite the file, which could restart a service.
    header: str = ""
    # Whether an existing file stays as it is.
    keep: bool = False

    def is_current(self) -> bool:
        """Return whether the existing content can stay."""
        existing = read(Path(self.path))
        if not self.header:
            return existing == self.content
        header, found, rest = existing.rpartition(self.content or "")
        return bool(found) and not rest and all(line.startswith("#") and line.endswith("\n") for line in header.splitlines(keepends=True))


def update_file(host: Host, file: File) -> bool:
    """Return whether the content changes."""
    path = Path(file.path)
    if file.content is None:
        exists = path.exists() or path.is_symlink()
        if exists and host.announce(f"Delete {path}."):
            if path.is_dir() and not path.is_symlink():
                shutil.rmtree(path)
            else:
                path.unlink()
        return exists
    if not (path.exists() and (file.keep or file.is_current())):
        return host.write(path, file.header + file.content)
    if stat.S_IMODE(path.stat().st_mode) != MODE and host.announce(f"Set the mode of {path} to {MODE:04o}."):
        path.chmod(MODE)
    return False


def has_content(path: Path, content: str | bytes) -> bool:
    return read(path) == content if isinstance(content, str) else path.exists() and path.read_bytes() == content


def read(path: Path) -> str:
    """Return the content of a file, or an empty string if it does not exist."""
    return path.read_text(encoding="utf-8", errors="replace") if path.exists() else ""
