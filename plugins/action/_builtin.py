# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Run a built-in module and record its outcome for the summary. The module of the same name has the documentation."""

from __future__ import annotations

from functools import partial
from typing import Any

from ansible import constants as C
from ansible.plugins.action import ActionBase

from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.package_manager import ENGLISH, run_unlocked
from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.subtask import run_subtask, subtask
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import PlanError, succeeded
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime.awx_output import display_long_result
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary.recorder import Recorder, Result


class ActionModule(ActionBase):
    """Passes the task on to the module's own action."""

    _VALID_ARGS = frozenset({"module", "args", "change"})

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> Result:
        super().run(tmp, task_vars)
        options, recorder = self._task.args, Recorder(self._task, task_vars)
        if (
            options["module"] == "gather_facts"
            and C.DEFAULT_GATHERING == "smart"
            and (task_vars or {}).get("ansible_facts", {}).get("module_setup")
        ):
            return {"changed": False}  # like a play's own fact gathering
        subsets = (options.get("args") or {}).get("gather_subset")
        if subsets and set(subsets) <= set(run_state.load(run_state.GATHERED.of(recorder.host), [])):
            return {"changed": False, "ansible_facts": {}}
        task = subtask(self, f"ansible.builtin.{options['module']}", dict(options.get("args") or {}))
        run = {"apt": self._run_apt, "lineinfile": self._run_with_directory}.get(options["module"], partial(run_subtask, self))
        result = recorder.run(lambda: run(task, task_vars or {}))
        recorder.builtin_finished(result, options.get("change", ""))
        display_long_result(self._task, recorder.host, result)
        return result

    def _run_with_directory(self, task: Any, task_vars: dict[str, Any]) -> Result:
        """With pipelining, a module that needs a temporary directory would create remote_tmp itself, and warn about that."""
        self._make_tmp_path()
        return run_subtask(self, task, task_vars)

    def _run_apt(self, task: Any, task_vars: dict[str, Any]) -> Result:
        def attempt(**arguments: Any) -> Result:
            task.args = arguments
            return succeeded(run_subtask(self, task, task_vars))

        task.environment = [*(task.environment or ()), ENGLISH]
        try:
            return run_unlocked(attempt, str(task.delegate_to or task_vars["inventory_hostname"]), task.args)
        except PlanError as exc:
            return exc.result
