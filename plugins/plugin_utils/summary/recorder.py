# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Write the outcome of a task to the journal, and keep tasks away from hosts that were unreachable."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from textwrap import shorten
from typing import Any

from ansible.errors import AnsibleConnectionFailure, AnsibleError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED

from ..runtime import run_state
from . import journal
from .failures import connection_error, module_error
from .results import describe, phrase

Result = dict[str, Any]
MAX_ERROR = 400
PARTLY_APPLIED = "This task changed nothing, but the earlier changes of this run remain in place."


def is_ours(task_or_play: Any) -> bool:
    """Return whether a role or playbook of this collection defines it. AWX takes playbooks and plugins from different copies."""
    return any(
        each.name in ("roles", "playbooks") and (each.parent / "plugins/action/northbound.py").is_file()
        for each in Path(task_or_play.get_path() or "").parents
    )


def with_unreachable(results: list[Result]) -> list[Result]:
    """Return the results of a delegated loop as if it had used ignore_unreachable. See Recorder.run()."""
    return [{**each, "failed": False, "unreachable": True} if each.get("connection_failed") else each for each in results]


class Recorder:
    """Observes one task, or one item of a loop, on one host."""

    def __init__(self, task: Any, task_vars: Mapping[str, Any] | None) -> None:
        self._task = task
        self._variables = task_vars or {}
        self._play_host = str(self._variables.get("inventory_hostname", ""))
        self.host = str(task.delegate_to or self._play_host) if self._play_host else ""
        # False for the user's own tasks, which are neither recorded nor skipped.
        self.active = bool(self.host) and is_ours(task)

    @property
    def user_play(self) -> str:
        """The location of the task's play, or an empty string in the collection's playbooks."""
        play = self._task.get_play()
        return "" if is_ours(play) else f"{play.get_path()} {play.get_name()}"

    def run(self, action: Callable[[], Result]) -> Result:
        """Call a function that connects to the host, and record its failure.

        In a delegated task with only ignore_errors, an unreachable host is an ordinary failure. With ignore_unreachable, Ansible would
        print the results of all items of a loop, under the name of the healthy host that delegates.
        """
        try:
            with self._connecting():
                result = action()
        except AnsibleError as exc:
            task = self._task
            if (
                isinstance(exc, AnsibleConnectionFailure)
                and self.active
                and task.delegate_to
                and task.ignore_errors
                and not task.ignore_unreachable
            ):
                return {"failed": True, "connection_failed": True, "msg": connection_error(exc)}
            self.failed(connection_error(exc))
            raise
        if result.get("failed"):
            self.correct_outcome(result)
            self.failed(module_error(result))
        return result

    @contextmanager
    def _connecting(self) -> Iterator[None]:
        """Raise AnsibleConnectionFailure at once if the host was unreachable earlier in one of the collection's playbooks."""
        tracks_unreachable = self.active and is_ours(self._task.get_play())
        if self.active and not tracks_unreachable:
            # The user's play may have started the host in the meantime.
            run_state.discard(run_state.UNREACHABLE)
        if tracks_unreachable and self.host in run_state.items(run_state.UNREACHABLE):
            raise AnsibleConnectionFailure(
                f"{self.host} was unreachable earlier in this run. {journal.connection_errors().get(self.host, '')}".strip()
            )
        try:
            yield
        except AnsibleConnectionFailure as exc:
            if tracks_unreachable:
                reason = "The error is hidden by no_log." if self._task.no_log else connection_error(exc)
                # SSH prints the reason last, after any banner or debug output.
                journal.connection_failed(self.host, reason if len(reason) <= MAX_ERROR else f"... {reason[-MAX_ERROR:]}")
                run_state.append(run_state.UNREACHABLE, self.host)
            raise

    def correct_outcome(self, result: Result) -> None:
        """Keep an error from claiming that nothing was changed if earlier tasks made changes."""
        if self.active and not self._task.ignore_errors and isinstance(result.get("msg"), str) and run_state.load(journal.APPLIED):
            result["msg"] = result["msg"].replace(UNTOUCHED, PARTLY_APPLIED).replace("Nothing was changed on this host.", PARTLY_APPLIED)

    def failed(self, message: str | list[str], not_started: bool = False) -> None:
        """Record the error of the task, unless the task ignores errors."""
        if self.active and not self._task.ignore_errors and self._task.failed_when != [False]:
            text = (
                "the error is hidden by no_log."
                if self._task.no_log
                else " ".join(map(str, message))
                if isinstance(message, list)
                else str(message)
            )
            where = "" if self.host == self._play_host else f" (on {self.host})"
            journal.failure(self._play_host, shorten(f"{self._task.name}{where}: {text}", MAX_ERROR, placeholder=" ..."), not_started)

    def module_finished(self, result: Result, warnings: list[str]) -> None:
        """Record the changes and warnings of one of the collection's modules."""
        if not self.active:
            return
        of_networks = "entries" in (result.get("plan") or ())
        for text in () if self._task.no_log else warnings:
            journal.warning(journal.NETWORKS if of_networks else self.host, text)
        if of_networks and self._applies():
            journal.networks_checked()
        if self._changed(result):
            self._add(describe(self.host, self._task.action.rpartition(".")[2], self._task.args, result))

    def builtin_finished(self, result: Result, change: str) -> None:
        """Record the change of a built-in module. Its result is not read further, because it can contain file contents."""
        if self.active and self._changed(result):
            self._add([journal.Change(self.host, [change])] if change else [])

    def _applies(self) -> bool:
        """Return false for a task that only compares."""
        return self._task.changed_when != [False] and bool(
            self._variables.get("ansible_check_mode") or not self._task.check_mode or journal.is_preview()
        )

    def _changed(self, result: Result) -> bool:
        return (
            self._applies()
            and not (result.get("failed") or result.get("skipped"))
            and bool(result.get("changed") or self._task.changed_when == [True])
        )

    def _add(self, changes: list[journal.Change]) -> None:
        for change in changes if changes and not self._task.no_log else [journal.Change(self.host, [phrase(self._task.name)])]:
            journal.add(change)
        if not self._task.check_mode:
            run_state.save(journal.APPLIED, True)
        if not self._task.check_mode and is_ours(self._task.get_play()):
            run_state.save(journal.UNREPORTED, True)
