# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Enter the namespaces of a lab container.

extensions/lab/pytest_plugin.py and the tests of older releases load this file by its path, so it imports nothing from the collection.
"""

from __future__ import annotations

DOCUMENTATION = """
name: lab
short_description: Run tasks in the containers of a test lab
version_added: 0.3.0
description:
  - Runs commands as root with C(nsenter), in the container that the collection's Molecule scenario created for a host.
  - The plugin opens no network connection and ignores the host's address. A host without a container is unreachable.
  - The controller's environment is not passed on.
  - If the environment variable C(LAB_MODULE_CACHE) names a directory, each module is packed only once. Empty it when a module changes.
author:
  - overlay.ovn contributors (@overlay-ovn)
options:
  pidfile:
    description: The file with the ID of the container's first process. The playbook C(overlay.ovn.lab.enter) sets this option.
    type: path
    vars:
      - name: lab_pidfile
  netns:
    description: The network namespace of an instance in that container. The inventory that the scenario writes for testinfra sets this option.
    type: str
    version_added: 0.7.0
    vars:
      - name: lab_netns
"""

import os
import subprocess
import time
from contextlib import suppress
from typing import Any

from ansible import constants
from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.connection import ConnectionBase
from ansible.release import __version__

PATIENCE = 10
MODULE_CACHE = os.environ.get("LAB_MODULE_CACHE")
ENVIRONMENT = (
    "HOME=/root",
    "USER=root",
    "LANG=C.UTF-8",
    "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
    *(["PYTHONPATH=/usr/local/lib/lab/bytecode"] if MODULE_CACHE else []),
)

if MODULE_CACHE:
    # A packed module works only with the ansible-core that packed it.
    os.makedirs(_cache := os.path.join(MODULE_CACHE, __version__), exist_ok=True)
    with suppress(FileExistsError):
        os.symlink(_cache, os.path.join(constants.DEFAULT_LOCAL_TMP, "ansiballz_cache"))


def _is_systemd(pid: int) -> bool:
    """A host that has just been started is the container's runtime, then init, before it calls itself systemd."""
    until = time.monotonic() + PATIENCE
    while True:
        with open(f"/proc/{pid}/comm", encoding="ascii") as file:
            if file.read().strip() == "systemd":
                return True
        if time.monotonic() > until:
            return False
        time.sleep(0.1)


def container_pid(pidfile: str) -> int:
    """Return the ID of a container's first process. Raise AnsibleConnectionFailure if the container is not running."""
    with suppress(OSError, ValueError), open(pidfile, encoding="ascii") as file:
        pid = int(file.read())
        # The ID in a stale file may now belong to one of the controller's own systemd processes.
        if not os.path.samefile(f"/proc/{pid}/ns/pid", "/proc/self/ns/pid") and _is_systemd(pid):
            return pid
    raise AnsibleConnectionFailure(f"{pidfile} names no running container. Destroy the lab and create it again.")


def command_line(pidfile: str, netns: str | None, command: str) -> list[str]:
    """Return the arguments that run a shell command in a container, or in its network namespace `netns`."""
    namespaces = ["--mount", "--uts", "--ipc", "--net", "--pid"]
    instance = ["ip", "netns", "exec", netns] if netns else []
    return [
        "nsenter", f"--target={container_pid(pidfile)}", *namespaces, "--",
        "env", "-i", *ENVIRONMENT, *instance, "/bin/sh", "-c", f"cd /root && {command}",
    ]  # fmt: skip


class Connection(ConnectionBase):
    transport = "lab"
    has_pipelining = True
    # Ansible then skips privilege escalation to root, whatever ansible_user and ansible_become_method are.
    default_user = "root"

    def _connect(self) -> Connection:
        return self

    def _enter(self, command: str) -> list[str]:
        """The command line for a shell command in the host; its process is looked up each time, so restarts are seen."""
        pidfile = self.get_option("pidfile")
        if not pidfile:
            raise AnsibleConnectionFailure(
                "This host has no container in the lab, and the real host is never contacted. "
                "Import overlay.ovn.lab.enter first, and check that the inventory and ovn_lab_groups include the host."
            )
        return command_line(pidfile, self.get_option("netns"), command)

    def exec_command(self, cmd: str, in_data: bytes | None = None, sudoable: bool = True) -> tuple[int, bytes, bytes]:
        super().exec_command(cmd, in_data=in_data, sudoable=sudoable)
        done = subprocess.run(self._enter(cmd), input=in_data or b"", capture_output=True, check=False)
        return done.returncode, done.stdout, done.stderr

    def _copy(self, command: str, what: str, **streams: Any) -> None:
        done = subprocess.run(self._enter(command), stderr=subprocess.PIPE, check=False, **streams)
        if done.returncode:
            raise AnsibleConnectionFailure(f"{what}: {done.stderr.decode(errors='replace').strip()}")

    def put_file(self, in_path: str, out_path: str) -> None:
        super().put_file(in_path, out_path)
        with open(in_path, "rb") as source:
            self._copy(f"cat > {self._shell.quote(out_path)}", f"cannot write {out_path}", stdin=source)

    def fetch_file(self, in_path: str, out_path: str) -> None:
        super().fetch_file(in_path, out_path)
        os.makedirs(os.path.dirname(out_path) or ".", exist_ok=True)
        with open(out_path, "wb") as target:
            self._copy(f"cat {self._shell.quote(in_path)}", f"cannot read {in_path}", stdout=target)

    def close(self) -> None:
        """Nothing stays open."""
