# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Run another module from an action plugin, with the connection and keywords of the current task."""

from __future__ import annotations

from typing import Any

from ansible.executor import module_common

from .keepalive import keepalive


def subtask(action: Any, module: str, arguments: dict[str, Any]) -> Any:
    """Return a copy of the action's task that calls a module, given by its full name."""
    task = action._task.copy()
    task.action, task.args = module, _with_defaults(action, module, arguments)
    return task


def run_subtask(action: Any, task: Any, task_vars: dict[str, Any]) -> dict[str, Any]:
    """Run a task through the action plugin that Ansible would choose, and return its result."""
    loaders = action._shared_loader_obj
    name = loaders.module_loader.find_plugin_with_context(task.action).action_plugin
    plugin = loaders.action_loader.get(
        name or (task.action if loaders.action_loader.has_plugin(task.action) else "ansible.legacy.normal"),
        task=task,
        connection=action._connection,
        play_context=action._play_context,
        loader=action._loader,
        templar=action._templar,
        shared_loader_obj=loaders,
    )
    with keepalive(action._connection):
        return plugin.run(task_vars=task_vars)


def _with_defaults(action: Any, module: str, arguments: dict[str, Any]) -> dict[str, Any]:
    """Add the play's module_defaults, as Ansible's package action does."""
    task = action._task
    if not any(task.module_defaults or ()):
        return arguments
    if hasattr(module_common, "_apply_action_arg_defaults"):
        return module_common._apply_action_arg_defaults(module, task, arguments, action._templar)
    return module_common.get_action_args_with_defaults(
        module, arguments, task.module_defaults, action._templar, action_groups=task.get_play()._action_groups
    )
