# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Stand in for Mitogen: a host with mitogen_via is reachable only with this strategy."""

from __future__ import annotations

from typing import Any

from ansible.plugins.strategy import linear


class StrategyModule(linear.StrategyModule):
    def _queue_task(self, host: Any, task: Any, task_vars: dict[str, Any], play_context: Any) -> None:
        connection = {"ansible_connection": "local"} if task_vars.get("mitogen_via") else {}
        super()._queue_task(host, task, {**task_vars, **connection}, play_context)
