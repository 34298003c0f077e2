# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Combine what the features contribute to the core roles and playbooks. The class Feature describes each hook."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..runtime import run_state
from ..settings.contributions import northbound_clients
from ..settings.site import RoleSettings, Site
from .feature import PREDICTION, Event
from .registry import features


def record_prediction(site: Site, result: Mapping[str, Any]) -> None:
    """Keep what the features need from a result of the networks module in check mode."""
    run_state.save(PREDICTION, {key: result.get(key) for each in features(site) for key in each.network_results})


class Hooks(RoleSettings):
    """The hooks that playbooks and task files read directly."""

    @property
    def clients(self) -> list[str]:
        return northbound_clients(self.site)

    @property
    def delegates(self) -> list[dict[str, str]]:
        return [{"feature": each.name, "host": host} for each in features(self.site) for host in each.delegates()]

    @property
    def upgraded_hosts(self) -> list[str]:
        return [host for each in features(self.site) for host in each.upgraded_hosts()]

    @property
    def refreshed_hosts(self) -> list[str]:
        """With --list-hosts and --syntax-check, Ansible provides no host variables."""
        return [host for each in features(self.site) for host in each.refreshed_hosts()] if "hostvars" in self.variables.raw else []

    @property
    def rollback_hosts(self) -> list[str]:
        return [host for each in features(self.site) for host in each.rollback_hosts()] if "hostvars" in self.variables.raw else []

    @property
    def remaining(self) -> list[str]:
        """The features whose removal from this host is incomplete."""
        return [each.name for each in features(self.site) if each.remains()]

    @property
    def handlers(self) -> list[dict[str, str]]:
        """The task files that this host runs for the event in the variable common_event."""
        event = Event(self.variables["common_event"])
        return [
            {"role": each.name, "entry": each.events[event]}
            for each in features(self.site)
            if event in each.events and each.event_hosts(event, [self.site.host.name])
        ]
