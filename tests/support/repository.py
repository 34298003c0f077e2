# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A temporary Git repository for the tests of the release tools."""

from __future__ import annotations

import subprocess
from pathlib import Path


class Repository:
    def __init__(self, tree: Path) -> None:
        self.tree = tree
        tree.mkdir()
        self.git("init")

    def git(self, *arguments: str) -> str:
        settings = ["-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"]
        return subprocess.check_output(["git", *settings, *arguments], cwd=self.tree, text=True)

    def append(self, name: str, text: str) -> None:
        (self.tree / name).parent.mkdir(parents=True, exist_ok=True)
        with (self.tree / name).open("a") as file:
            file.write(text)

    def commit(self, name: str = "source", text: str = "change") -> str:
        """Append to a file, commit all changes, and return the short commit ID."""
        self.append(name, text)
        self.git("add", "--all")
        self.git("commit", "--message=change")
        return self.git("rev-parse", "HEAD")[:8]
