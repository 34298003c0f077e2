# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare the planned work with the plays that each host finished."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import asdict, dataclass, field, replace
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few

from ..runtime import run_state

PLANNED: run_state.Key[dict[str, Any]] = run_state.Key("run/progress.planned")
FINISHED: run_state.Log[tuple[str, str]] = run_state.Log("run/progress.finished")
# The hosts that the `when` of an import excluded before they were inspected. Their work need not finish.
SKIPPED: run_state.Key[list[str]] = run_state.Key("run/progress.skipped")
MAX_HOSTS = 20


@dataclass(frozen=True)
class Planned:
    """The changes that a run intends to make."""

    # The hosts of each role, by play.
    roles: dict[str, dict[str, list[str]]] = field(default_factory=dict)
    # Phrases such as "change ACL web", for the network transaction and for the play that removes gateways and uplinks.
    networks: list[str] = field(default_factory=list)
    removals: list[str] = field(default_factory=list)
    check_mode: bool = False

    def tracks(self, play: str) -> bool:
        """Return whether the hosts must record the end of a play."""
        return bool(self.removals if play == "removal" else self.roles.get(play))

    def save(self) -> None:
        run_state.save(PLANNED, asdict(self))

    @classmethod
    def load(cls) -> Planned:
        return cls(**run_state.load(PLANNED, {}))


def finish(play: str, host: str) -> None:
    """Record that a host has run all its steps of a play."""
    run_state.append(FINISHED, (play, host))


def withdraw(play: str, hosts: Collection[str]) -> None:
    """Remove hosts from the planned work of a play."""
    planned = Planned.load()
    kept = {role: [host for host in members if host not in hosts] for role, members in planned.roles.get(play, {}).items()}
    replace(planned, roles={**planned.roles, play: kept}).save()


def not_applied(networks_applied: bool, excused: Collection[str] = ()) -> list[str]:
    """Return the planned work that did not run to its end, such as "host3 (chassis)", without what may have depended on `excused` hosts."""
    planned, finished = Planned.load(), set(map(tuple, run_state.items(FINISHED)))
    exempt = {*excused, *run_state.load(SKIPPED, [])}
    roles: dict[str, dict[str, None]] = {}
    for play, work in planned.roles.items():
        for role, hosts in work.items():
            for host in hosts:
                if (play, host) not in finished and host not in exempt:
                    roles.setdefault(host, {})[role] = None
    grouped: dict[str, list[str]] = {}
    for host in sorted(roles):
        grouped.setdefault(", ".join(roles[host]), []).append(host)
    return [
        *(f"{first_few(hosts, MAX_HOSTS)} ({names})" for names, hosts in grouped.items()),
        *(() if excused or networks_applied else planned.networks),
        *(() if excused or any(play == "removal" for play, _host in finished) else planned.removals),
    ]


def provisional_artifact() -> dict[str, Any]:
    """Return the custom statistics that publish the planned work as ovn_plan. The summary replaces it, unless the run ends early."""
    planned = not_applied(networks_applied=False)
    plan = {
        "incomplete": True,
        "changed": bool(planned),
        "planned": planned,
        "lines": ["The end of the job output lists which of the planned changes were applied."],
    }
    return {"data": {"ovn_plan": plan}, "per_host": False, "aggregate": False}
