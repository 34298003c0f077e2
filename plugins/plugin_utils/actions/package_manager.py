# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run a package module from an action plugin, and wait while another process holds the package manager's lock."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from ansible.utils.display import Display

from ...module_utils.system import package_lock

# The package modules reset the locale, but LANGUAGE still translates the messages by which a lock is recognized.
ENGLISH = {"LANGUAGE": "C"}


def run_unlocked(module: Callable[..., dict[str, Any]], host: str, arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Call `module` with these arguments, which include the play's module_defaults, until it no longer raises an error about a lock.

    Ansible's own lock_timeout is short, and before ansible-core 2.19 it does not cover the lock of dpkg.
    """
    seconds = package_lock.MAX_SECONDS
    if arguments.get("policy_rc_d") is not None:
        # While apt itself waits, the policy would also forbid the service restarts of the process that holds the lock.
        seconds, arguments = max(seconds, int(arguments.get("lock_timeout") or 0)), {**arguments, "lock_timeout": 0}

    def announce(_error: Exception) -> None:
        Display().display(f"{host}: the package manager is busy. Waiting for up to {seconds // 60} minutes.")

    return package_lock.when_unlocked(lambda: module(**arguments), announce, seconds)
