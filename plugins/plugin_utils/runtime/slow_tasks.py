# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Name the tasks that run for long, for a callback that otherwise prints a task only when it has a result."""

from __future__ import annotations

import sys
import threading
import time
from dataclasses import dataclass
from typing import Any

from ansible.utils.display import Display

SLOW_SECONDS = 5
POLL_SECONDS = 0.5


@dataclass
class _Task:
    name: str
    started: float
    needs_name: bool


class SlowTasks:
    """Watches the running tasks from a thread, because Ansible calls no callback while it waits.

    Ansible forks its workers meanwhile. The thread has no lock of its own that a worker could inherit, and Ansible holds the lock of
    Display and standard output while it forks.
    """

    def __init__(self) -> None:
        self._latest = _Task("", 0, needs_name=False)
        self._by_host: dict[str, _Task] = {}
        self._stopped: threading.Event | None = None

    def begin(self, task: Any) -> None:
        """Record the task that the next hosts start."""
        # A pause announces itself, and its prompt must remain the last line.
        self._latest = _Task(task.get_name().strip(), time.monotonic(), needs_name=task.action.rpartition(".")[2] != "pause")
        if self._stopped is None:
            self._stopped = threading.Event()
            threading.Thread(target=self._watch, args=(self._stopped,), daemon=True).start()

    def add_host(self, host: str) -> None:
        self._by_host[host] = self._latest

    def remove_host(self, host: str) -> None:
        self._by_host.pop(host, None)

    def stop(self) -> None:
        """End the thread. The first task of a further playbook starts another."""
        self._by_host.clear()
        if self._stopped:
            self._stopped.set()
        self._stopped = None

    def _watch(self, stopped: threading.Event) -> None:
        while not stopped.wait(POLL_SECONDS):
            running = list(self._by_host.copy().values())
            slow = {task.name for task in running if task.needs_name and time.monotonic() - task.started >= SLOW_SECONDS}
            # With the free strategy, each host begins the task separately.
            for task in running:
                task.needs_name = task.needs_name and task.name not in slow
            for name in sorted(slow):
                Display().display(f"RUNNING [{name}] ...")
                sys.stdout.flush()
