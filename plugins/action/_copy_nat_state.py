# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
# GNU General Public License v3.0+ (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)

"""Pass conntrack entries between the hosts of a delegated loop. The module of the same name has the documentation."""

from __future__ import annotations

from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED
from ansible_collections.overlay.ovn.plugins.plugin_utils.actions.subtask import run_subtask, subtask
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.deployment import forget_unreachable
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.handover import FAILED, record_failure
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state

# The items of a loop share one process, so the entries pass from host to host without appearing in a task result.
ENTRIES: dict[str, str] = {}


class ActionModule(ActionBase):
    """Exports from, or imports to, the host of one loop item."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result = {**super().run(tmp, task_vars), "changed": False}
        arguments, host = dict(self._task.args), str(self._task.delegate_to)
        if arguments.pop("operation") == "import":
            routers = {each["name"] for each in arguments["routers"]}
            arguments["zones"] = {key: text for key, text in ENTRIES.items() if key.partition("/")[0] in routers}
        if host in run_state.items(FAILED) or arguments.get("zones") == {}:
            return result
        task = subtask(self, "overlay.ovn._nat_state", arguments)
        task.changed_when, task.ignore_errors = [False], True
        was_unreachable = host in run_state.items(run_state.UNREACHABLE)
        try:
            reply = run_subtask(self, task, task_vars or {})
        except AnsibleError as exc:
            reply = {"failed": True, "msg": str(exc)}
        if reply.get("connection_failed") and not was_unreachable:
            # The move does not need this host, so the failure must not affect its later tasks or the summary.
            forget_unreachable({host})
        if reply.get("failed"):
            reason = (
                "Ansible cannot connect to it." if reply.get("connection_failed") else str(reply.get("msg")).replace(UNTOUCHED, "").strip()
            )
            record_failure(host, f"{'to' if 'zones' in arguments else 'from'} {host}: {reason}")
        ENTRIES.update(reply.get("zones", {}))
        return result
