# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The health checks of managed uplink bridges."""

from __future__ import annotations

from collections.abc import Mapping

from ansible_collections.overlay.ovn.plugins.module_utils.finding import WARNING, Finding

from ..contract.feature import Feature
from ..contract.step import Context, Result
from ..reports.drift import host_changes
from ..runtime.survey import Check, checks
from ..settings.uplinks import Uplinks


class ManagedBridges(Feature):
    """The uplink role creates and deletes the bridges."""

    name = "uplink"

    def enabled(self) -> bool:
        uplinks = self.variables.get("ovn_uplinks") if self.site.host.is_gateway else None
        return isinstance(uplinks, list) and any(isinstance(each, Mapping) and each.get("managed") for each in uplinks)

    def checks(self) -> list[Check]:
        host = self.site.host
        bridges = Uplinks(self.site).managed
        return [
            *checks([{"uplinks": bridges}], "managed_bridges"),
            *checks(bridges, "uplink", datapath_type=host.datapath_type or None, ovs_connection=host.ovs_connection),
        ]

    def health(self, context: Context) -> Result:
        bridges = Uplinks(self.site).managed
        reports = context.module("survey", {"checks": self.checks()})["checks"]
        findings = []
        for key, check in (("firewalls", "bridge-firewall"), ("advertisements", "bridge-host-ipv6")):
            for warning in reports[0]["result"].get(key, ()):
                problem, remedy = warning.split(". ", 1)
                findings.append(Finding(check, f"{problem}.", remedy, WARNING))
        for result in (each["result"] for each in reports if not (each["converged"] or each["result"].get("skipped"))):
            detail = result["msg"] if "msg" in result else host_changes(result)
            findings.append(Finding("bridge-drift", f"A managed bridge differs from the inventory. {detail}", "Run the overlay.ovn.site playbook.", WARNING))
        return {"lines": [f"managed bridge {each['parent']}" for each in bridges], "findings": [each._asdict() for each in findings]}
