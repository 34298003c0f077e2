# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The work that the site or instances playbook planned, and the results that are available so far."""

from __future__ import annotations

from collections import ChainMap
from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass, field
from functools import cached_property
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput, OvnError

from ..runtime import run_state
from ..summary import journal, progress
from .site import RoleSettings

# The variable in which each role registers its main result.
REGISTERS = {"chassis": "__chassis_registered", "uplink": "__uplink_wired", "instance_nic": "__instance_nic_attached"}
NOT_PLANNED = Fault(
    "playbook",
    "the tasks that plan the changes were skipped, by --start-at-task or by a condition that excludes the first chassis. "
    "Run the whole playbook, which repeats no finished work, and select hosts with --limit.",
)
SCOPE: run_state.Key[dict[str, Any]] = run_state.Key("run/scope")
SURVEY_RESULTS: run_state.Key[dict[str, dict[str, Any]]] = run_state.Key("run/surveyed")
PLAN: run_state.Key[dict[str, Any]] = run_state.Key("run/plan")
REGISTERED: run_state.Key[bool] = run_state.Key("run/registered")


@dataclass(frozen=True)
class Step:
    """One task file of a role. Its tasks can read `options` as __common_step.options."""

    role: str
    entry: str = "main"
    # None selects all hosts that take part in the play.
    hosts: list[str] | None = None
    options: dict[str, Any] = field(default_factory=dict)


@dataclass(frozen=True)
class Play:
    """The host pattern and the steps of one play.

    The pattern names whole groups, because Ansible ends the playbook when all hosts of a play fail, and because the steps must know which
    hosts have failed. Only the `participants` include the steps.
    """

    pattern: list[str]
    steps: list[Step]
    skips_evacuated: bool = False
    # None selects all hosts.
    participants: list[str] | None = None


@dataclass(frozen=True)
class SitePlan:
    """What a playbook does after its survey. Plays without work are omitted."""

    plays: dict[str, Play]
    # The hosts that --limit selects, including failed and evacuated ones.
    selected: list[str]
    # The hosts on which each role must run.
    work: dict[str, list[str]]
    # Whether the network configuration that was read for planning is still valid when the networks are applied.
    stored_is_current: bool
    # The batch sizes of the plays that can interrupt traffic.
    serial: list[str] = field(default_factory=list)

    def save(self) -> None:
        run_state.save(PLAN, asdict(self))

    @classmethod
    def load(cls) -> SitePlan | None:
        if not (saved := run_state.load(PLAN)):
            return None
        plays = {name: Play(**{**play, "steps": [Step(**step) for step in play["steps"]]}) for name, play in saved["plays"].items()}
        return cls(**{**saved, "plays": plays})


def surveyed_results(host: str) -> dict[str, Any]:
    """Return the results that the survey found for the roles without work on a host, by the names in REGISTERS."""
    return run_state.load(SURVEY_RESULTS.of(host), {})


class Work(RoleSettings):
    """The plan as the current play sees it. Only plays that set __common_play follow a plan; elsewhere, roles do all of their work."""

    @cached_property
    def play_name(self) -> str:
        return self.variables.value("__common_play", "")

    @cached_property
    def plan(self) -> SitePlan | None:
        return SitePlan.load() if self.play_name else None

    def require_plan(self) -> SitePlan:
        if not self.plan:
            raise InvalidInput([NOT_PLANNED])
        return self.plan

    @property
    def pattern(self) -> list[str]:
        """The hosts of the play. --list-hosts has no plan, and shows all OVN hosts."""
        if not self.plan:
            return [self.site.hosts.central_group, self.site.hosts.chassis_group]
        if not (play := self.plan.plays.get(self.play_name)):
            return ["!all"]
        return [*play.pattern, *(f"!{host}" for host in self.site.stored.evacuated if play.skips_evacuated)]

    @cached_property
    def participants(self) -> list[str]:
        """The hosts of the current batch that run the steps. The first host always does, because it runs the tasks that run once."""
        batch = list(self.variables.get("ansible_play_batch", ()))
        play = self.plan.plays.get(self.play_name) if self.plan else None
        planned = {*batch[:1], *(play.participants if play and play.participants is not None else batch)}
        return [host for host in batch if host in planned]

    @property
    def serial(self) -> list[str]:
        return self.plan.serial if self.plan and self.plan.serial else ["100%"]

    @property
    def configures_databases(self) -> bool:
        return bool(self.plan and self.plan.work["central"])

    @property
    def steps(self) -> list[dict[str, Any]]:
        """The task files that the host includes in this play. Ansible also reads them for an import whose `when` is false."""
        host, finish = self.site.host.name, self._include(Step("common", "record_progress"))
        if not self.plan:
            # This step fails without a plan, unless it is skipped too.
            return [finish]
        if self.play_name == "summary":
            # A condition that skipped the work could also skip a task that checks it.
            self.require_finished()
        if host not in self.participants:
            return []
        includes = self._includes(self.plan.plays[self.play_name].steps, host)
        return [*includes, finish] if includes and progress.Planned.load().tracks(self.play_name) else includes

    def require_finished(self) -> None:
        """Raise OvnError for planned work that did not run, unless a failed host explains it and already makes the run fail."""
        # If the survey could not read the databases, the plan includes evacuated hosts.
        if self.plan and (evacuated := self.site.stored.evacuated):
            for name in (name for name, play in self.plan.plays.items() if play.skips_evacuated):
                progress.withdraw(name, evacuated)
        failed = set(self.site.hosts.selected) - set(self.site.hosts.active)
        if skipped := progress.not_applied(self.networks_applied, excused=failed):
            raise OvnError(
                f"Planned work did not run: {'; '.join(skipped)}. Run the playbook again. If you import it with a condition, "
                "the condition must keep its value throughout the run. To select hosts, use --limit."
            )

    @property
    def networks_applied(self) -> bool:
        return run_state.load(journal.NETWORKS_CHECKED, False) or not progress.Planned.load().networks or self.site.db.missing

    def _includes(self, steps: list[Step], host: str) -> list[dict[str, Any]]:
        if len(steps) == 1:
            return [self._include(step) for step in steps if step.hosts is None or host in step.hosts]
        # Ansible keeps the order of included files only if all hosts include the same ones.
        return [
            self._include(step)
            if step.hosts is None or set(self.participants) <= set(step.hosts)
            else {**self._include(step), "include": {"role": "common", "entry": "step"}, "hosts": step.hosts}
            for step in steps
        ]

    @staticmethod
    def _include(step: Step) -> dict[str, Any]:
        return {"role": step.role, "entry": step.entry, "options": step.options, "include": {"role": step.role, "entry": step.entry}}

    @cached_property
    def selected(self) -> set[str]:
        return set(self.plan.selected if self.plan else self.site.hosts.selected)

    def has_work(self, role: str, host: str) -> bool:
        return not self.play_name or bool(self.plan and host in self.plan.work.get(role, ()))

    def result(self, role: str, host: str) -> dict[str, Any]:
        """Return what a role registered on a host in this playbook, or what the survey found if the role had no work there."""
        name = REGISTERS[role]
        if not self.has_work(role, host):
            return surveyed_results(host).get(name, {})
        return self.site.hostvars[host].value(name) or ({} if self.plan else surveyed_results(host).get(name, {}))

    def replaced_chassis(self) -> list[str]:
        """Return the former names of the chassis whose system ID this run changes."""
        return [name for host in self.site.hosts.chassis for name in self.result("chassis", host).get("replaced", ())]

    def hostvars(self, role: str, hosts: Iterable[str]) -> dict[str, Mapping[str, Any]]:
        """Return the variables of hosts, with result() in place of the role's registered variable."""
        variables: Mapping[str, Any] = self.site.hostvars
        return {host: ChainMap({REGISTERS[role]: self.result(role, host)}, variables[host]) for host in hosts}

    def expect(self, register: str) -> None:
        """Note that the next task registers a variable, so that a value from an earlier playbook is not mistaken for its result."""
        run_state.save(REGISTERED.of(register), True)

    def registered(self, register: str) -> dict[str, Any]:
        """Return a result that expect() announced in this playbook, or an empty dictionary."""
        return self.variables.value(register, {}) if run_state.load(REGISTERED.of(register)) else {}
