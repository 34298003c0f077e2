# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""DNS zones that the site playbook deploys and that follow the networks."""

from __future__ import annotations

from collections.abc import Sequence

from jinja2 import Template

from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, WARNING, Finding
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.dns_zones import configuration_digest

from ...contract.feature import ROLES, Event, Feature
from ...contract.step import Context, Result
from ...runtime.survey import Check, checks
from ...settings.variables import require_resolved
from .settings import DnsZone


class DnsZones(Feature):
    """Turning the feature off only stops the updates, because the dns playbook can go on managing the server."""

    name = "dns_zone"
    switch = "ovn_dns_auto_update"
    on_by_default = True
    tags = ("networks", "nics")
    while_evacuated = True
    depends_on = ("network",)
    events = {Event.NETWORKS_CHANGED: "refresh"}

    def enabled(self) -> bool:
        return self.site.host.name in self.site.hosts.updated_dns

    def hosts(self, among: Sequence[str]) -> list[str]:
        return [host for host in among if host in self.site.hosts.updated_dns]

    def missing_input(self) -> str:
        is_missing = not (self.variables.is_set(self.switch) or self.variables.is_set("ovn_dns_zones"))
        return "ovn_dns_zones is no longer defined" if is_missing else ""

    def northbound_clients(self) -> list[str]:
        return self.site.hosts.updated_dns

    def event_hosts(self, event: Event, among: Sequence[str]) -> list[str]:
        """Any host can delegate to the servers. Check mode skips them, because its changes are not in the database."""
        return list(among) if self.site.hosts.updated_dns and not self.site.run.check_mode else []

    def packages(self) -> list[str]:
        return DnsZone(self.site).packages

    def checks(self) -> list[Check] | None:
        dns = DnsZone(self.site)
        template = Template((ROLES / self.name / "templates/nsd.conf.j2").read_text(encoding="utf-8"), trim_blocks=True)
        try:
            text = template.render(dns_zone_zones=require_resolved(dns.zones), ovn_dns_addresses=self.variables.value("ovn_dns_addresses"))
        except (KeyError, TypeError):  # The role's validation reports malformed zones.
            return None
        (zones,) = checks([{"configuration": dns.configuration}], "dns_zones")
        # The item makes the plan ID depend on the zones, but not on their keys.
        item = [dns.zone_arguments, [line for line in text.splitlines() if "provide-xfr:" in line]]
        return [
            *checks([{"config": {"files": [dns.manifest], "units": [{"name": "nsd", "enabled": True}]}}], "host_config"),
            {**zones, "secret_digest": configuration_digest(text), "item": item},
        ]

    def health(self, context: Context) -> Result:
        result, remedy = context.module("_dns_zones", {}), "Run the overlay.ovn.site playbook."
        findings = [
            Finding("dns-zone-outdated", f"the DNS zone {name} differs from the networks", remedy, WARNING) for name in result["outdated"]
        ]
        if not result["running"]:
            findings.append(Finding("dns-server-down", "NSD is not running", remedy, ERROR))
        return {"lines": [f"DNS zone {name}" for name in result["zones"]], "findings": [each._asdict() for each in findings]}
