# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _listeners module: apply planned changes to the Connection rows of the local databases."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from typing import Any

from ..run import Task
from ..runtime.nested import perform_nested
from .connection import NB_TASK, SB_TASK, await_listener, write_nb_connection, write_sb_connection

ARGUMENTS = {"listeners": {"type": "list", "elements": "dict", "required": True}}
TASKS = {"OVN_Northbound": replace(NB_TASK, work=write_nb_connection), "OVN_Southbound": replace(SB_TASK, work=write_sb_connection)}


def run_listeners(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the module and return its result. Check mode does not connect, because the databases may not exist yet."""
    steps = [] if check_mode else params["listeners"]
    warnings = [text for step in steps for text in _perform(TASKS[step["name"]], step)]
    # A server reports the status of all its listeners together, every few seconds, so all rows are written before the first wait.
    for step in _last_steps(steps):
        warnings += _perform(replace(TASKS[step["name"]], work=partial(await_listener, step["name"] == "OVN_Northbound")), step)
    changes = list(_describe(params["listeners"]))
    return {"changed": bool(changes), "changes": changes, "diff": [{"prepared": f"{change}\n"} for change in changes], "warnings": warnings}


def _perform(task: Task, step: dict[str, Any]) -> list[str]:
    """Run a task with the options of a step, and return its warnings."""
    arguments = {key: step[key] for key in ("target", "role", "inactivity_probe", "owner", "state") if key in task.argument_spec}
    return perform_nested(task, arguments, check_mode=False).get("warnings", [])


def _last_steps(steps: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return one step for each listener. A listener is deleted and recreated to change its role."""
    return list({(each["name"], each["target"]): each for each in steps}.values())


def _describe(steps: list[dict[str, Any]]) -> Iterator[str]:
    for step in _last_steps(steps):
        listener, before = f"{step['name']} listener {step['target']}", step["before"]
        if step["state"] == "absent" or not before:
            yield f"{'delete' if before else 'add'} {listener}" + (f" with RBAC role {step['role']}" if step["role"] else "")
            continue
        for key, setting in (("role", "RBAC role"), ("inactivity_probe", "inactivity probe")):
            if before[key] != step[key]:
                yield f"change the {setting} of {listener} from {before[key] or 'none'} to {step[key] or 'none'}"
