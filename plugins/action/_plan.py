# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Run one planning step on the controller. The module of the same name has the documentation."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from importlib import import_module
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.vars import load_extra_vars
from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.run import failure
from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.subtask import run_subtask, subtask
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError, Result
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.validation import require_started
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime.awx_output import display_long_result
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime.strategies import is_linear
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime.survey import without_nulls
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.site import Site
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.variables import Variables, plain, require_resolved
from ansible_collections.overlay.ovn.plugins.plugin_utils.sources.messages import Messages
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary.recorder import Recorder

STEPS = "ansible_collections.overlay.ovn.plugins.plugin_utils"


class ActionModule(ActionBase):
    """Resolves the variables of the task into typed settings, and passes them to a function."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> Result:
        result = {**super().run(tmp, task_vars), "changed": False}
        options = plain(self._task.args)
        file, _dot, function = options.pop("step").rpartition(".")
        context = Context(
            Site(Variables(task_vars or {}, self._templar)),
            partial(self._run_module, task_vars or {}, result),
            options,
            tags=list(self._task.tags),
            has_condition=bool(self._task.when),
            with_defaults=lambda name, arguments: self._subtask(name, arguments).args,
            play_variables=self._task.get_play().vars,
            play_patterns=self._task.get_play().hosts,
            concurrent_strategy=self._concurrent_strategy(),
            user_play=Recorder(self._task, task_vars).user_play,
            extra_variables=list(load_extra_vars(self._loader)),
        )
        messages = context.messages = Messages(context.site, self._loader, self._task)
        try:
            require_started(context.site)
            with journal.formatting(messages.annotate):
                result.update(require_resolved(getattr(import_module(f"{STEPS}.{file}"), function)(context) or {}))
        except PlanError as exc:
            result.update(exc.result)
        except OvnError as exc:
            result.update(failure(exc), failed=True)
        except UndefinedError as exc:
            result.update(msg=str(exc), failed=True)
        if result.get("failed"):
            recorder = Recorder(self._task, task_vars)
            recorder.correct_outcome(result)
            messages.annotate_failure(result)
            recorder.failed(result.get("msg", ""), not_started=result.get("not_started", False))
        elif context.lines:
            result.update(msg=context.lines, _ansible_verbose_always=True)
        display_long_result(self._task, (task_vars or {}).get("inventory_hostname", ""), result)
        return result

    def _concurrent_strategy(self) -> str:
        """Return the play's strategy, unless it is known to keep the hosts in step or each batch has only one host."""
        play = self._task.get_play()
        name = str(self._templar.template(play.strategy))
        return "" if is_linear(name) or plain(self._templar.template(play.serial)) in (1, "1", [1], ["1"]) else name

    def _run_module(self, task_vars: dict[str, Any], own_result: Result, name: str, arguments: Mapping[str, Any]) -> Result:
        """Run a module in check mode, and pass its warnings and the discovered Python interpreter on to `own_result`."""
        task = self._subtask(name, arguments)
        task.check_mode, task.diff, task.changed_when = True, False, [False]
        # The step decides whether a failure counts, and a connection error ends the step.
        task.ignore_errors = task.ignore_unreachable = True
        result = run_subtask(self, task, task_vars)
        if warnings := result.pop("warnings", None):
            own_result.setdefault("warnings", []).extend(warnings)
        if facts := result.get("ansible_facts"):
            own_result.setdefault("ansible_facts", {}).update(facts)
        return plain({key: value for key, value in result.items() if key not in ("invocation", "exception", "deprecations")})

    def _subtask(self, name: str, arguments: Mapping[str, Any]) -> Any:
        return subtask(self, f"overlay.ovn.{name}", require_resolved(without_nulls(arguments)))
