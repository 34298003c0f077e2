# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Prometheus metrics of the central hosts and chassis."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ..contract.feature import Event, Feature
from ..contract.step import Context, Result
from ..runtime.survey import Check, checks
from ..settings.exports import export, exported
from .backup_schedule import BackupSchedule


class Metrics(Feature):
    """The exported properties are the options of the metrics_timer module."""

    name = "metrics"
    switch = "ovn_metrics"
    while_evacuated = True
    checks_offline = True
    central_keeps_in = ("decommission", "teardown")
    events = {Event.CENTRAL_REMOVED: "central_removed"}

    @exported
    def folder(self) -> str:
        return self.setting("ovn_metrics_dir")

    @exported
    def interval(self) -> Any:
        return self.setting("ovn_metrics_interval")

    @exported
    def central(self) -> bool:
        return self.is_in("ovn_central")

    @exported
    def chassis(self) -> bool:
        return self.is_in("ovn_chassis")

    @exported
    def backup_folder(self) -> str:
        return self.site.run.backup_dir

    @exported
    def backup_schedule(self) -> str | None:
        return BackupSchedule(self.site).schedule

    def arguments(self) -> dict[str, Any]:
        """Return the options of the module, or raise InvalidInput if the switch is not a boolean."""
        self.variables.flag(self.switch)
        return export(self)

    def enabled(self) -> bool:
        return self.switched_on and (self.central or self.chassis)

    def event_hosts(self, event: Event, among: Sequence[str]) -> list[str]:
        """A host with nothing left to measure loses the timer, whichever inventory or playbook installed it."""
        return [host for host in among if self.switched_on or not self.on(host).is_in("ovn_chassis")]

    def checks(self) -> list[Check]:
        return checks([self.arguments()], "metrics_timer")

    def health(self, context: Context) -> Result:
        return context.module("metrics_timer", export(self))


def validate(context: Context) -> None:
    """Fail if the host rejects the settings of the timer."""
    context.module("metrics_timer", Metrics(context.site).arguments())
