# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Make ovn-northd assign the health checks of moved and started ports to their chassis. See health/stale_monitors.py."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace
from typing import Any

from ..apply import TaskOptions
from ..errors import OvnError, first_few
from ..health.stale_monitors import stale_monitors
from ..northd import force_recompute

MIGRATION_SECONDS = 10


class MonitorRepair:
    """The repairs of one task. They never fail it."""

    def __init__(self, options: TaskOptions, is_enabled: bool) -> None:
        self._options, self._is_enabled = options, is_enabled
        self._ports: set[str] = set()

    def run(self) -> bool:
        """Force a recomputation if a chassis is blocked, and return whether one is.

        This does not increment nb_cfg, because later tasks would then wait for an ovn-northd that may be stopped.
        """
        connection, check_mode = self._options.connection, self._options.check_mode
        # The local socket can belong to a RAFT follower, and looking for its leader would delay every task.
        source = connection if connection.sb else replace(connection.with_local_southbound(), reader=lambda _session: None)
        # Without sb_connection, the task that completes a migration does not wait for its destination.
        timeout = min(MIGRATION_SECONDS, self._options.waiting.timeout) if connection.sb and not check_mode else 0
        if self._is_enabled and source.sb:
            with suppress(OvnError), connection.northbound() as northbound, source.optional_southbound() as southbound:
                ports = stale_monitors(northbound, southbound, timeout)
                if ports and not check_mode:
                    northbound.commit(force_recompute(northbound))
                self._ports.update(ports)
                return bool(ports)
        return False

    def finish(self, result: dict[str, Any]) -> dict[str, Any]:
        """Check once more, and return the task's `result` with all repairs."""
        self.run()
        if not (ports := sorted(self._ports)):
            return result
        action = {"prepared": f"Assign the health checks of {first_few(ports)} to their chassis.\n"}
        return {**result, "changed": True, "repaired_health_checks": ports, "diff": [*result.get("diff", ()), action]}
