# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn about the roles that a user's playbook needed but did not run. Any later play could run them, so this waits until Ansible exits."""

from __future__ import annotations

import multiprocessing
from dataclasses import asdict, dataclass
from typing import Any

from ansible.utils.display import Display

from . import run_state

# The play, the role and the host of each call of a role.
CALLS: run_state.Log[tuple[str, str, str]] = run_state.Log("roles/calls")
NEEDS: run_state.Log[dict[str, Any]] = run_state.Log("roles/needs")
# The sites for which the site playbook ran.
SITE_RUNS: run_state.Log[str] = run_state.Log("roles/site-runs")


@dataclass(frozen=True)
class Need:
    """A role that must run, on at least these hosts."""

    site_id: str
    role: str
    hosts: list[str]
    warning: str
    # The databases were found to contradict the setting, whatever ran before.
    urgent: bool = False

    def record(self) -> None:
        run_state.append(NEEDS, {**asdict(self), "ignored_runs": len(run_state.items(SITE_RUNS)) if self.urgent else 0})


def hosts_of(role: str) -> set[str]:
    """Return the hosts that have run a role in the user's plays."""
    return {host for _play, name, host in run_state.items(CALLS) if name == role}


def site_ran(site_id: str) -> bool:
    return site_id in run_state.items(SITE_RUNS)


def warnings() -> list[str]:
    """Return one warning for each missing role. The urgent ones come last."""
    found: dict[tuple[str, str], Need] = {}
    for saved in sorted(run_state.items(NEEDS), key=lambda each: each["urgent"]):
        site_runs = run_state.items(SITE_RUNS)[saved.pop("ignored_runs") :]
        need = Need(**saved)
        hosts = hosts_of(need.role)
        if need.site_id not in site_runs and not (hosts and hosts.issuperset(need.hosts)):
            found[need.site_id, need.role] = need
    return [need.warning for need in sorted(found.values(), key=lambda each: each.urgent)]


def print_missing_roles() -> None:
    """Show the warnings in Ansible's main process."""
    if multiprocessing.parent_process() is None:
        for warning in warnings():
            Display().warning(warning)
