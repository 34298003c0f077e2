# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The settings of the upgrade role, and each host's part of the upgrade plan."""

from __future__ import annotations

import os
from functools import cached_property
from typing import Any

from ..runtime import run_state
from .exports import exported
from .site import RoleSettings

PLAN: run_state.Key[dict[str, Any]] = run_state.Key("run/upgrade")


class Upgrade(RoleSettings):
    """The properties that are not exported also work in the keywords of a play."""

    @cached_property
    def plan(self) -> dict[str, Any]:
        """The result of upgrade_plan(). It is empty before planning and in check mode."""
        return run_state.load(PLAN, {})

    @property
    def hosts(self) -> list[str]:
        return self.plan.get("hosts") or ["!all"]

    @property
    def finishing(self) -> list[str]:
        """The hosts on which this run completes the upgrade."""
        return self.plan.get("finish") or ["!all"]

    @property
    def finishing_central(self) -> list[str]:
        return self.site.hosts.central if self.plan.get("finish") else ["!all"]

    @property
    def phase(self) -> dict[str, Any]:
        """The phase that the plan assigns to this play."""
        phase = self.plan["phases"][int(self.variables["__upgrade_position"])] if self.plan else {"label": "", "serial": 1}
        return {**phase, "hosts": phase.get("hosts") or ["!all"]}

    @exported
    def rollback(self) -> bool:
        return self.variables.flag("ovn_upgrade_rollback")

    @exported
    def tasks_file(self) -> str:
        """The absolute path of the user's task file, or an empty string if this run has none."""
        given = self.variables["ovn_upgrade_tasks"]
        return os.path.realpath(os.path.expanduser(given)) if given and not self.rollback else ""

    @exported
    def evacuates(self) -> bool:
        return self.site.host.name in self.plan.get("evacuate", ())

    @exported
    def arguments(self) -> dict[str, Any]:
        """The options of the upgrade_step module that describe this host."""
        host = self.site.host
        return {
            "central": host.is_central,
            "chassis": host.is_chassis,
            "rollback": self.rollback,
            "timeout": self.variables["ovn_upgrade_timeout"],
            "ovs_service": host.ovs_service,
            "controller_service": host.controller_services[-1],
            "run_id": self.plan.get("run_id"),
            "user_tasks": bool(self.tasks_file),
        }
