# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Holds that keep apt from upgrading OVN and Open vSwitch outside the upgrade playbook."""

from __future__ import annotations

from collections.abc import Collection, Sequence

from ..contract.feature import Event, Feature
from ..contract.step import Context
from ..runtime.survey import Check, checks


class PackageHolds(Feature):
    """The role follows every role that can install an OVN package."""

    name = "package_holds"
    switch = "ovn_package_holds"
    tags = ("central", "chassis", "ovn_interconnect", "ovn_ipsec")
    while_evacuated = True
    depends_on = ("central", "chassis")
    central_keeps_in = ("decommission",)
    events = {Event.CENTRAL_REMOVED: "central_removed"}

    def enabled(self) -> bool:
        return (self.is_in("ovn_central") or self.is_in("ovn_chassis")) and self.variables.flag(self.switch)

    def event_hosts(self, event: Event, among: Sequence[str]) -> list[str]:
        return list(among) if self.variables.is_set(self.switch) and not self.is_in("ovn_chassis") else []

    def repeats_after(self, busy_features: Collection[str]) -> bool:
        return "ipsec" in busy_features or "interconnect" in busy_features

    def checks(self) -> list[Check]:
        return checks([{}], self.name)

    def health(self, context: Context) -> None:
        """A missing hold does not affect traffic."""
