# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Scheduled database backups on the central hosts."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ansible.module_utils.parsing.convert_bool import BOOLEANS_TRUE

from ..contract.feature import Event, Feature
from ..contract.step import Context, Result
from ..runtime.survey import Check, checks
from ..settings.exports import export, exported


class BackupSchedule(Feature):
    """The exported properties are the options of the backup_timer module."""

    name = "backup_schedule"
    switch = "ovn_central_backup_schedule"
    on_by_default = True
    while_evacuated = True
    checks_offline = True
    central_keeps_in = ("decommission", "teardown")
    events = {Event.CENTRAL_REMOVED: "central_removed"}

    @exported
    def schedule(self) -> str | None:
        """The requested schedule. Without one, the timer keeps its own."""
        given = str(self.variables.value(self.switch)).strip() if self.switched_on else ""
        return "daily" if given.lower() in BOOLEANS_TRUE else given or None

    @exported
    def folder(self) -> str | None:
        """The requested directory. By default, a timer that another playbook installed keeps its own."""
        return self.site.run.backup_dir if self.schedule or self.variables.is_set("ovn_central_backup_dir") else None

    @exported
    def keep(self) -> Any:
        return self.variables.value("ovn_central_backup_keep")

    def enabled(self) -> bool:
        if not self.is_in("ovn_central"):
            return False
        return self.switched_on if self.variables.is_set(self.switch) else self.site.host.manages_services

    def event_hosts(self, event: Event, among: Sequence[str]) -> list[str]:
        """The timer cannot work without databases, whichever inventory or playbook installed it."""
        return list(among)

    def checks(self) -> list[Check]:
        return checks([export(self)], "backup_timer")

    def health(self, context: Context) -> Result:
        return context.module("backup_timer", export(self))


def validate(context: Context) -> None:
    """Fail if the host rejects the settings of the timer."""
    context.module("backup_timer", export(BackupSchedule(context.site)))
