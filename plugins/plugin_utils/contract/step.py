# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The interface between the action plugin _plan and the planning steps, which are functions that take a Context."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, TypedDict

from ..settings.site import Site
from ..sources.messages import Messages
from ..summary.failures import module_error

# The result of a module.
Result = dict[str, Any]
ERROR_DETAILS = ("faults", "failures", "rc", "stdout", "stderr", "module_stdout", "module_stderr")


class StepResult(TypedDict, total=False):
    """The keys of a step's result that Ansible interprets. A step declares the keys that task files read in a subclass."""

    changed: bool
    msg: Any
    ansible_facts: dict[str, Any]
    ansible_stats: dict[str, Any]
    _ansible_verbose_always: bool
    _ansible_verbose_override: bool


class PlanError(Exception):
    """Fails the task with exactly this message. `details` become keys of the task's result."""

    def __init__(self, message: str | list[str], **details: Any) -> None:
        super().__init__(message)
        self.result = {**details, "failed": True, "msg": message}


@dataclass
class Context:
    """What a planning step can use. A step never changes a host or a database."""

    site: Site
    # Runs one of the collection's modules in check mode on the host of the task, and returns its result even if it failed.
    try_module: Callable[[str, Mapping[str, Any]], Result]
    # The arguments of the task besides `step`.
    options: Mapping[str, Any] = field(default_factory=dict)
    # Lines to print below the name of the task.
    lines: list[str] = field(default_factory=list)
    # The tags of the task, including inherited ones.
    tags: Sequence[str] = ()
    # Whether the task has a `when`, including an inherited one.
    has_condition: bool = False
    # Returns the arguments for a module without null values, and with the module_defaults of the play.
    with_defaults: Callable[[str, Mapping[str, Any]], Result] = field(default=lambda _module, arguments: dict(arguments))
    # The `vars` of the play and of its import, before templating.
    play_variables: Mapping[str, Any] = field(default_factory=dict)
    # The `hosts` of the play.
    play_patterns: Sequence[str] = ()
    # The name of the play's strategy if it lets hosts run different tasks at the same time, and otherwise an empty string.
    concurrent_strategy: str = ""
    # Identifies a play that the user wrote. It is empty in the collection's playbooks.
    user_play: str = ""
    # The names of the variables that were passed with -e.
    extra_variables: Collection[str] = ()
    # Adds inventory locations to a text. The action applies it to errors and warnings.
    messages: Messages | None = None

    def require_linear(self, action: str, hosts: Collection[str]) -> None:
        """Fail if several of `hosts` could perform `action` independently, because the strategy ignores run_once and the order of tasks."""
        if self.concurrent_strategy and len(set(hosts).intersection(self.site.hosts.selected)) > 1:
            raise PlanError(
                f"Cannot {action} with the strategy {self.concurrent_strategy}, because the hosts would not wait for each other. "
                "Add 'strategy: linear' to this play, and run it again."
            )

    def module(self, name: str, arguments: Mapping[str, Any]) -> Result:
        """Run a module in check mode and return its result, or fail the task with its error. Null arguments are omitted."""
        return succeeded(self.try_module(name, arguments))


def succeeded(result: Result) -> Result:
    """Return a module result, or raise its error."""
    if result.get("failed"):
        raise PlanError(module_error(result), **{key: result[key] for key in ERROR_DETAILS if key in result})
    return result
