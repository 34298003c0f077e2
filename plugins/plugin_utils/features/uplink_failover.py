# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Gateway failover when an uplink loses its carrier."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover.damping import HOLD_TIMES

from ..contract.feature import Event, Feature
from ..contract.step import Context, Result
from ..runtime.survey import Check, checks
from ..settings.exports import exported

HOLD_TIME = "ovn_uplink_failover_hold_time"


class UplinkFailover(Feature):
    """The gateways watch their uplinks, and the central hosts change the priorities."""

    name = "uplink_failover"
    switch = "ovn_uplink_failover"
    # The central service follows changes of the cluster's members and transport.
    tags = ("central",)
    while_evacuated = True
    central_keeps_in = ("decommission",)
    events = {Event.CENTRAL_REMOVED: "central_removed"}
    offline_findings = ("failover-service",)

    @exported
    def arguments(self) -> dict[str, Any]:
        """The options of the _uplink_failover module. The central service connects to the databases as ovn-northd does."""
        host, db = self.site.host, self.site.db
        options = {"gateway": host.is_gateway, "central": host.is_central, "hold_time": self.setting(HOLD_TIME)}
        if host.ovs_connection:
            options["ovs_connection"] = host.ovs_connection
        if host.is_central:
            options.update(nb_connection=db.central["admin"]["northbound"], sb_connection=db.central["admin"]["southbound"])
            options.update({name.removeprefix("OVN_").lower(): path for name, path in db.admin_credentials.items() if db.tls})
        return options

    def enabled(self) -> bool:
        return self.switched_on and (self.site.host.is_central or self.site.host.is_gateway)

    def validate_offline(self) -> None:
        self.variables.flag(self.switch)
        value = self.setting(HOLD_TIME)
        if not (str(value).isdecimal() and int(value) in HOLD_TIMES):
            raise InvalidInput(
                [Fault(HOLD_TIME, f"{value!r} is not a number of seconds from {HOLD_TIMES[0]} to {HOLD_TIMES[-1]}. Correct the value.")]
            )
        for kind, hosts in (("central host", self.site.hosts.central), ("gateway", self.site.hosts.gateways)):
            if not self._is_enabled_on_any(hosts):
                raise InvalidInput(
                    [Fault(self.switch, f"true has no effect, because no {kind} sets it. Set it for all central hosts and gateways.")]
                )

    def checks(self) -> list[Check]:
        self.validate_offline()
        return checks([self.arguments], self.name)

    def health(self, context: Context) -> Result:
        result = context.module("_uplink_failover", self.arguments)
        lines = [
            f"uplink {name}: " + (f"watching the carrier of {', '.join(interfaces)}" if interfaces else "the carrier cannot be watched")
            for name, interfaces in result["uplinks"].items()
        ]
        return {"lines": lines, "findings": result["findings"]}

    def _is_enabled_on_any(self, hosts: Sequence[str]) -> bool:
        return self.site.host.name in hosts or any(self.on(host).switched_on for host in hosts)


def validate(context: Context) -> None:
    """Fail if the settings of this host are invalid."""
    UplinkFailover(context.site).validate_offline()
