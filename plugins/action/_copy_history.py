# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Merge the undo histories of several hosts. The module of the same name has the documentation."""

from __future__ import annotations

from pathlib import PurePosixPath
from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase

from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.subtask import run_subtask, subtask
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

# The items of a loop share one process, so the records pass from host to host without appearing in a task result.
RECORDS: dict[str, str] = {}
STORED: dict[str, set[str]] = {}
FAILED: set[str] = set()


class ActionModule(ActionBase):
    """Exchanges records with the host of one loop item."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result = {**super().run(tmp, task_vars), "changed": False}
        host = self._task.delegate_to
        newest = {name: RECORDS[name] for name in sorted(RECORDS)[-int(self._task.args["keep"]) :]}
        if host in FAILED or host in STORED and STORED[host].issuperset(newest):
            return result
        task = subtask(self, "overlay.ovn.undo_history", {**self._task.args, "records": newest, "export": True})
        task.changed_when, task.ignore_errors = [False], True
        try:
            history = run_subtask(self, task, task_vars or {})
        except AnsibleError as exc:
            history = {"failed": True, "msg": str(exc)}
        if history.get("failed"):
            FAILED.add(host)
            warning = f"The undo history of {host} is not synchronized until the next network change: {history.get('msg')}"
            journal.notice(warning)
            return {**result, "warnings": [warning]}
        RECORDS.update(history["records"])
        STORED[host] = {PurePosixPath(each["path"]).name for each in history["files"]}
        return result
