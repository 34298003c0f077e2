# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The _listeners module: apply planned changes to the Connection rows of the local databases."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ..nested import perform_nested
from .connection import NB_TASK, SB_TASK

ARGUMENTS = {"listeners": {"type": "list", "elements": "dict", "required": True}}
TASKS = {"OVN_Northbound": NB_TASK, "OVN_Southbound": SB_TASK}


def run_listeners(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Run the module and return its result. Check mode does not connect, because the databases may not exist yet."""
    warnings = []
    for step in () if check_mode else params["listeners"]:
        task = TASKS[step["name"]]
        arguments = {key: step[key] for key in ("target", "role", "inactivity_probe", "owner", "state") if key in task.argument_spec}
        warnings += perform_nested(task, arguments, check_mode).get("warnings", [])
    changes = list(_describe(params["listeners"]))
    return {"changed": bool(changes), "changes": changes, "diff": [{"prepared": f"{change}\n"} for change in changes], "warnings": warnings}


def _describe(steps: list[dict[str, Any]]) -> Iterator[str]:
    """A listener is deleted and recreated to change its role. That counts as one change."""
    for step in {(each["name"], each["target"]): each for each in steps}.values():
        listener, before = f"{step['name']} listener {step['target']}", step["before"]
        if step["state"] == "absent" or not before:
            yield f"{'delete' if before else 'add'} {listener}" + (f" with RBAC role {step['role']}" if step["role"] else "")
            continue
        for key, setting in (("role", "RBAC role"), ("inactivity_probe", "inactivity probe")):
            if before[key] != step[key]:
                yield f"change the {setting} of {listener} from {before[key] or 'none'} to {step[key] or 'none'}"
