# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The results that the tasks of the status playbook registered."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.finding import UNKNOWN, Finding
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import system_ids

Result = Mapping[str, Any]


class Site:
    """The hosts of a deployment and their results. C(info) is the result of the networks_info module."""

    def __init__(self, info: Result, hostvars: Mapping[str, Result], central: Iterable[str], chassis: Iterable[str], others: Iterable[str]):
        self.info, self.central = dict(info), list(central)
        self.system_ids = system_ids(hostvars, chassis)
        self.hostvars = {host: hostvars[host] for host in sorted({*self.central, *self.system_ids, *others})}
        self.is_readable = "networks" in info
        # The host of each chassis that is in service. The daemons of an evacuated chassis may be stopped on purpose.
        self.in_service = {name: host for host, name in self.system_ids.items() if name not in info.get("evacuated", ())}
        self.health = self.results("health")
        self.sync = self.shared("sync")

    def results(self, name: str) -> dict[str, Result]:
        """Return the variable __diagnostics_NAME of each host on which its task ran."""
        return {host: result for host, variables in self.hostvars.items() if (result := variables.get(f"__diagnostics_{name}")) and not result.get("skipped")}

    def shared(self, name: str) -> Result:
        """Return the result of a task that ran once for the whole deployment, or an empty dictionary."""
        return next(iter(self.results(name).values()), {})

    def subsets(self, name: str) -> dict[str, Any]:
        """Return one return value of the health_info module by host."""
        return {host: result[name] for host, result in self.health.items() if name in result}


def reason(result: Result) -> str:
    """Return the error message of a failed task on one line."""
    return " ".join(str(result.get("msg") or "unknown error").split())


def not_evaluated(check: str, subject: str, why: str, host: str = "") -> Finding:
    """Return the finding for a check whose data is missing."""
    return Finding(check, f"{f'host {host}: ' if host else ''}cannot check {subject}: {why}", severity=UNKNOWN, host=host)
