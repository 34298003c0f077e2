# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A user's directory with an inventory whose only host is a socket of the test."""

from __future__ import annotations

import os
import select
import socket
import subprocess
import sys
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path


@dataclass
class UserProject:
    path: Path
    decoy: socket.socket

    def write(self, name, text):
        (self.path / name).parent.mkdir(parents=True, exist_ok=True)
        (self.path / name).write_text(text)

    def play(self, *arguments):
        done = subprocess.run(
            [sys.executable, "-m", "ansible", "playbook", "--timeout=1", "-i", "hosts", *arguments],
            cwd=self.path,
            env={**os.environ, "ANSIBLE_ROLES_PATH": str(self.path / "roles")},
            input="",
            capture_output=True,
            text=True,
            check=False,
        )
        return done.returncode, done.stdout + done.stderr

    def was_contacted(self):
        return bool(select.select([self.decoy], [], [], 0)[0])


@contextmanager
def user_project(path):
    with socket.create_server(("127.0.0.1", 0)) as decoy:
        project = UserProject(path, decoy)
        project.write(
            "hosts",
            f"[ovn_central]\nhost1 ansible_connection=ssh ansible_host=127.0.0.1 ansible_port={decoy.getsockname()[1]}\n"
            "[ovn_chassis]\nhost1\n",
        )
        yield project
