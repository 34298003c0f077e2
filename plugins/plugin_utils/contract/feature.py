# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The contract between an optional feature and the shared playbooks."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Collection, Iterable, Mapping, Sequence
from enum import Enum
from functools import cache
from pathlib import Path
from typing import Any, ClassVar

import yaml

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.booleans import is_enabled

from ..runtime import run_state
from ..runtime.survey import Check
from ..settings.contributions import Contributor
from ..settings.site import Site
from ..settings.variables import require_resolved
from . import surveyed
from .step import Context, Result

ROLES = Path(__file__).parents[3] / "roles"
PREDICTION: run_state.Key[dict[str, Any]] = run_state.Key("run/features.prediction")
# The result of the sync_info module in the status playbook, which does not fill site.stored.
SYNC: run_state.Key[dict[str, Any]] = run_state.Key("run/features.sync")


class Event(Enum):
    """A point at which a playbook or role runs task files of the features. The comments name the hosts on which they run."""

    # Any hosts, after networks, NICs or gateways may have changed
    NETWORKS_CHANGED = "networks_changed"
    # All hosts, before Feature.health() is called
    STATUS = "status"
    # Hosts with certificates
    CERTIFICATES_CHANGED = "certificates_changed"
    CERTIFICATES_ROTATED = "certificates_rotated"
    # The central hosts
    BACKUP = "backup"
    RESTORED = "restored"
    # The networks have returned to an earlier state, which the inventory may not describe
    ROLLED_BACK = "rolled_back"
    BEFORE_ROTATION = "before_rotation"
    AFTER_ROTATION = "after_rotation"
    UPGRADED = "upgraded"
    # The chassis, at the end of the chassis role and before the changes of the uplink role
    CHASSIS_ROLE = "chassis_role"
    UPLINK_ROLE = "uplink_role"
    # The chassis, after the site playbook detached their obsolete uplinks
    UPLINKS_DETACHED = "uplinks_detached"
    # The hosts that join or leave
    HOST_RETURNING = "host_returning"
    BEFORE_DECOMMISSION = "before_decommission"
    CENTRAL_STOPPING = "central_stopping"
    CENTRAL_REMOVED = "central_removed"


@cache
def role_defaults(role: str) -> dict[str, Any]:
    """Return the defaults of a role, which the tasks of other roles do not see."""
    file = ROLES / role / "defaults/main.yml"
    return file.exists() and yaml.safe_load(file.read_bytes()) or {}


class Feature(Contributor, ABC):
    """A role that runs only on the hosts for which the inventory enables it. An instance sees the variables of one task or host.

    The role has the task files main.yml and absent.yml. Its validate.yml, if any, runs before the site playbook changes anything.
    """

    # The name of the role. The tag of the feature is ovn_NAME.
    name: ClassVar[str]
    # The variable that turns the feature on, if there is one.
    switch: ClassVar[str] = ""
    # The feature can be on while its switch is unset. The status playbook then checks it only on hosts that have recorded it.
    on_by_default: ClassVar[bool] = False
    # Names the settings that turn on a feature without a switch, for messages.
    enabled_by: ClassVar[str] = "the settings of an optional feature"
    # The list of the resources that the feature serves. The feature is not removed while that variable is undefined.
    resource_list: ClassVar[str] = ""
    # Other tags of the site playbook that select the feature, and those that only validate it.
    tags: ClassVar[Collection[str]] = ()
    validation_tags: ClassVar[Collection[str]] = ()
    # The role runs before the central and chassis roles, so it must work without OVN.
    first: ClassVar[bool] = False
    # The role runs directly after the chassis role, instead of after networks and NICs.
    early: ClassVar[bool] = False
    # The role also runs on evacuated hosts that are reachable.
    while_evacuated: ClassVar[bool] = False
    # The feature belongs to the whole site instead of the inventory that applied it.
    site_wide: ClassVar[bool] = False
    # The playbooks, of decommission and teardown, that leave the feature on a host whose databases keep running.
    central_keeps_in: ClassVar[Collection[str]] = ()
    # The feature is removed first and for all inventories, because its removal fails while the site is in use.
    blocks_removal: ClassVar[bool] = False
    # A teardown removes the feature after the networks instead of before them.
    outlasts_networks: ClassVar[bool] = False
    # The role runs on all of its hosts if one of them differs, because its tasks compare or coordinate them.
    coordinated: ClassVar[bool] = False
    # The role runs whenever one of these core roles has work, because that work can outdate the result of checks().
    depends_on: ClassVar[Collection[str]] = ()
    # checks() needs only the inventory, so the validate playbook validates its arguments.
    checks_offline: ClassVar[bool] = False
    # The module that the survey runs on delegates().
    delegate_module: ClassVar[str] = ""
    # The task file that handles each event.
    events: ClassVar[Mapping[Event, str]] = {}
    # The return values of the networks module that predicted() provides.
    network_results: ClassVar[Collection[str]] = ()
    # For the ID of one of the feature's findings, glob patterns for the findings that it can cause on the same host.
    causes: ClassVar[Mapping[str, str]] = {}
    # The findings that the feature reports when its host loses all connections.
    offline_findings: ClassVar[Collection[str]] = ()

    @staticmethod
    def core_uplink(uplink: Any) -> Any:
        """Return an item of ovn_uplinks without the options that only this feature may read."""
        return uplink

    def enabled(self) -> bool:
        """Return whether the inventory enables the feature on this host."""
        return self.switched_on

    def hosts(self, among: Sequence[str]) -> list[str]:
        """Return the hosts that use the feature. This is called once before checks(), health() and drift() are called for each of them."""
        return [host for host in among if self.on(host).enabled()]

    def event_hosts(self, event: Event, among: Sequence[str]) -> list[str]:
        """Return the hosts that run the task file of an event."""
        return self.hosts(among)

    def delegates(self) -> list[str]:
        """Return the hosts that the role reaches only by delegation. This is called even if the feature is off."""
        return []

    def validate_offline(self) -> None:
        """Raise InvalidInput for the errors in the settings of this host that the inventory alone shows."""

    def packages(self) -> list[str]:
        """Return the packages that the role installs on this host. The survey verifies that they are available."""
        return []

    def read_host(self, context: Context) -> None:
        """Save what prepare_survey() needs from this host. This is called on every host, even if the feature is off."""

    def prepare_survey(self) -> None:
        """Compute once what checks() needs to know about all hosts."""

    @abstractmethod
    def checks(self) -> list[Check] | None:
        """Return the desired state of this host for the survey, without secrets. None means that it is unknown in this run, so the role runs."""

    def differences(self, results: Mapping[str, Result]) -> Iterable[str]:
        """Return the differences that only the controller can see. `results` are those of this host's passed checks, by type."""
        return ()

    def hosts_agree(self, results: Mapping[str, Mapping[str, Result]]) -> bool:
        """Return whether a coordinated role can be skipped, given the results of all its hosts, each of which matches the inventory."""
        return True

    def repeats_after(self, busy_features: Collection[str]) -> bool:
        """Return whether the role's refresh.yml must follow the other features, given those that have work."""
        return False

    def status_check(self) -> dict[str, Any] | None:
        """Return the arguments of the survey check named after the feature, if the status playbook runs it on all hosts before health()."""
        return None

    def record_check(self, result: Result) -> None:
        """Keep this host's result of status_check()."""
        surveyed.save_checks(self.name, self.site.host.name, {self.name: result})

    @abstractmethod
    def health(self, context: Context) -> Result | None:
        """Return this host's `lines` and `findings` for the status report, or the result of a module that failed."""

    def drift(self, context: Context) -> Iterable[str]:
        """Return the differences between this chassis and the inventory."""
        return ()

    def reason_to_keep(self) -> str:
        """Return why the feature stays on this host although it is not enabled, or an empty string."""
        return ""

    def remains(self) -> bool:
        """Return whether absent.yml had to leave a part of the feature on this host. The next run then tries again."""
        return False

    def missing_input(self) -> str:
        """Describe the missing input that turns the feature off on this host. Return an empty string if it was turned off explicitly."""
        is_missing = self.switch and not self.on_by_default and not self.variables.is_set(self.switch)
        return f"{self.switch} is no longer defined" if is_missing else ""

    def risk_without_role(self, membership: Mapping[str, Any]) -> str:
        """Describe the harm if a user's playbook omits the role. `membership` is a result of chassis_membership_info, or empty."""
        return ""

    def refreshed_hosts(self) -> list[str]:
        """Return the hosts that the tasks for Event.NETWORKS_CHANGED modify even if they are outside the play."""
        return []

    def rollback_hosts(self) -> list[str]:
        """Return the hosts that the tasks for Event.ROLLED_BACK modify."""
        return []

    def upgraded_hosts(self) -> list[str]:
        """Return the additional hosts whose OVN packages the upgrade playbook updates."""
        return []

    @property
    def switched_on(self) -> bool:
        """Whether the switch is set and not false. An invalid value counts as on, so that the role's validation rejects it."""
        unused = not self.variables.is_resolved(self.switch) and not any(map(self.is_in, ("ovn_central", "ovn_chassis")))
        return not unused and is_enabled(self.variables.value(self.switch))

    @property
    def step_options(self) -> dict[str, Any]:
        """The options of the planned step that runs this task, if any."""
        return self.variables.value("__common_step", {}).get("options", {})

    def is_selected(self, tags: Collection[str]) -> bool:
        return not {f"ovn_{self.name}", *self.tags}.isdisjoint(tags)

    def on(self, host: str) -> Feature:
        """Return the feature with the variables of another host."""
        return type(self)(Site(self.site.hostvars[host]))

    def is_in(self, group: str) -> bool:
        """Return whether this host is in a group such as ovn_chassis, without reading the group's other members."""
        return self.site.hosts.group_name(group) in ("all", *self.variables.raw["group_names"])

    def setting(self, name: str) -> Any:
        """Return a variable, or its default in the feature's role. A template that cannot be evaluated is an error."""
        value = require_resolved(self.variables.get(name))
        return role_defaults(self.name).get(name) if value is None else value

    def predicted(self, key: str) -> Any:
        """Return one of `network_results` from the last run of the networks module in check mode, or None."""
        return run_state.load(PREDICTION, {}).get(key)
