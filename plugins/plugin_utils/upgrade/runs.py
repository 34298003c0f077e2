# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Identify a run of the upgrade playbook, and find out whether another one has ended.

A run ID has the form PID@CONTROLLER. Equal controllers share their process IDs, unlike two containers on one machine.
"""

from __future__ import annotations

import hashlib
import multiprocessing
import os
import re
import socket
import uuid
from collections.abc import Iterator, Mapping
from contextlib import suppress
from pathlib import Path

from ...module_utils.errors import first_few


def _controller() -> str:
    try:
        identity = Path("/proc/sys/kernel/random/boot_id").read_text(encoding="ascii") + os.readlink("/proc/self/ns/pid")
    except OSError:  # not Linux
        identity = str(uuid.getnode())
    return f"{socket.gethostname()}-{hashlib.sha256(identity.encode()).hexdigest()[:8]}"


def own_run_id() -> str:
    """Return the ID of this ansible-playbook process, which is the parent of the workers that run its tasks."""
    process = multiprocessing.parent_process() or multiprocessing.current_process()
    return f"{process.pid}@{_controller()}"


def _local_pid(run_id: str) -> int | None:
    """Return the process ID of a run, or None if the run belongs to another controller."""
    found = re.fullmatch(rf"([1-9]\d*)@{re.escape(_controller())}", run_id)
    return int(found[1]) if found else None


def _is_running(pid: int) -> bool:
    try:
        with suppress(PermissionError):
            os.kill(pid, 0)
    except ProcessLookupError:
        return False
    with suppress(OSError):
        return not Path(f"/proc/{pid}/stat").read_bytes().rpartition(b") ")[2].startswith(b"Z")
    return True


def overlap_errors(maintained_by: Mapping[str, str], confirmed: str, rollback: bool) -> Iterator[str]:
    """Yield an error for each other run that may still be running the user's tasks. `confirmed` has ended, according to the user."""
    for run_id in sorted(set(maintained_by.values()) - {"", confirmed, own_run_id()}):
        hosts = first_few([host for host, each in maintained_by.items() if each == run_id])
        problem = f"The run {run_id} of this playbook has {hosts} in maintenance, and a second run could take another host down meanwhile."
        pid = _local_pid(run_id)
        if pid and _is_running(pid):
            yield f"{problem} Let it finish, or stop the process {pid} on this controller."
        # A rollback must stay possible without a confirmation.
        elif not pid and not rollback:
            yield f"{problem} It was started on another controller. Let it finish. If it has ended, add -e ovn_upgrade_take_over={run_id}."
