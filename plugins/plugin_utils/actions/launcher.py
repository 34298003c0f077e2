# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Send the collection's modules to hosts through the module _launcher, so that Ansible packs only one module per run."""

from __future__ import annotations

from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import normal

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.model.stored_format import update_warnings
from ansible_collections.overlay.ovn.plugins.module_utils.run import OWN_WARNINGS
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.booleans import to_bool

from ..runtime import predicted_acls
from ..runtime.awx_output import display_long_result
from ..settings.inventory_paths import with_inventory_paths
from ..settings.site import Site
from ..settings.variables import Variables, plain
from ..sources.messages import Messages
from ..summary.recorder import Recorder, Result
from .keepalive import keepalive
from .payload import PLUGINS, pack

SWITCH = "ovn_module_launcher"


class LauncherAction(normal.ActionModule):
    """Runs a module like Ansible's default action, but with the launcher as its payload."""

    _is_recorded = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> Result:
        module = self._task.action.rpartition(".")[2]
        recorder = Recorder(self._task, task_vars)
        self._is_recorded = recorder.active
        with keepalive(self._connection):
            result = recorder.run(lambda: self._annotated(self._perform(tmp, task_vars), task_vars or {}))
        update = self._format_update(result, task_vars or {})
        if update:
            result["warnings"] = [*result.get("warnings", ()), *update]
        recorder.module_finished(result, [*result.pop(OWN_WARNINGS, []), *update])
        if self._task.check_mode and result.get("changed") and module in predicted_acls.KINDS:
            predicted_acls.record(module, plain(self._task.args))
        # A user's playbook may read the diff of a registered result.
        display_long_result(self._task, recorder.host, result, keep_diff=not recorder.active and bool(self._task.register))
        return result

    def _format_update(self, result: Result, task_vars: dict[str, Any]) -> list[str]:
        """Return the list of the format update for a dry run. The planning steps of a real run report it as an error instead."""
        is_planning = self._task.changed_when == [False] and not task_vars.get("ansible_check_mode")
        return update_warnings(result.get("format_changes", ())) if self._task.check_mode and not is_planning else []

    def _annotated(self, result: Result, task_vars: dict[str, Any]) -> Result:
        """Point the error of a role's task at the inventory, unless the role evaluates that error itself."""
        task = self._task
        if self._is_recorded and result.get("failed") and not (task.ignore_errors or task.failed_when or task.until):
            site = Site(Variables(task_vars, self._templar))
            result = with_inventory_paths(site, task.action.rpartition(".")[2], task.args, result)
            Messages(site, self._loader, task).annotate_failure(result)
        return result

    def _perform(self, tmp: str | None, task_vars: dict[str, Any] | None) -> Result:
        """Run the module and return its result."""
        return super().run(tmp, task_vars)

    def _configure_module(self, module_name: str, module_args: dict[str, Any], task_vars: dict[str, Any], **options: Any) -> Any:
        """Replace the payload. If a later ansible-core stops calling this private method, it packs the module itself."""
        name = module_name.removeprefix("overlay.ovn.")
        file = PLUGINS / "modules" / f"{name}.py"
        if self._is_recorded and file.is_file():
            module_args = {**module_args, OWN_WARNINGS: True}
        if name != "_launcher" and file.is_file() and self._uses_launcher(task_vars):
            sources = {"name": name, "archive": pack(name, module_args)}
            module_name, module_args = "overlay.ovn._launcher", {**module_args, "_ovn_sources": sources}
        return super()._configure_module(module_name=module_name, module_args=module_args, task_vars=task_vars, **options)

    def _uses_launcher(self, task_vars: dict[str, Any]) -> bool:
        try:
            return to_bool(self._templar.template(task_vars.get(SWITCH, True)), SWITCH)
        except InvalidInput as exc:
            raise AnsibleActionFail(exc.reason) from None
