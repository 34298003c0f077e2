# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare the planned work with the plays that each host reached. Nothing marks the end of a play, so the start of the next one does."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import asdict, dataclass, field
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few

from ..runtime import run_state

PLANNED: run_state.Key[dict[str, Any]] = run_state.Key("run/progress.planned")
STARTED: run_state.Log[tuple[str, str, str, list[str]]] = run_state.Log("run/progress.started")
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

    def save(self) -> None:
        run_state.save(PLANNED, asdict(self))

    @classmethod
    def load(cls) -> Planned:
        return cls(**run_state.load(PLANNED, {}))


def start(play: str, batch: str, host: str, lost: Collection[str]) -> None:
    """Record that a host begins a play. `batch` identifies its batch, and `lost` are the hosts that have left the run so far."""
    run_state.append(STARTED, (play, batch, host, list(lost)))


def not_applied(lost: Collection[str], networks_applied: bool) -> list[str]:
    """Return the planned work that did not run to its end, such as "host3 (chassis)"."""
    planned, finished = Planned.load(), set(_finished(lost))
    roles: dict[str, dict[str, None]] = {}
    for play, work in planned.roles.items():
        for role, hosts in work.items():
            for host in hosts:
                if (play, host) not in finished:
                    roles.setdefault(host, {})[role] = None
    grouped: dict[str, list[str]] = {}
    for host in sorted(roles):
        grouped.setdefault(", ".join(roles[host]), []).append(host)
    return [*(f"{first_few(hosts, MAX_HOSTS)} ({names})" for names, hosts in grouped.items()), *(() if networks_applied else planned.networks),
            *(() if any(play == "removal" for play, _host in finished) else planned.removals)]


def provisional_artifact() -> dict[str, Any]:
    """Return the custom statistics that publish the planned work as ovn_plan. The summary replaces it, unless the run ends early."""
    planned = not_applied((), networks_applied=False)
    plan = {"incomplete": True, "changed": bool(planned), "planned": planned,
            "lines": ["The end of the job output lists which of the planned changes were applied."]}
    return {"data": {"ovn_plan": plan}, "per_host": False, "aggregate": False}


def _finished(lost: Collection[str]) -> Iterator[tuple[str, str]]:
    """Yield the play and the host if the host began another play, or was still in the run when another batch began."""
    started = run_state.items(STARTED)
    failed = set(lost).union(*(each[3] for each in started))
    last = {host: play for play, _batch, host, _lost in started}
    for play, batch, host, _lost in started:
        if play != last[host] or host not in failed and [play, batch] != started[-1][:2]:
            yield play, host
