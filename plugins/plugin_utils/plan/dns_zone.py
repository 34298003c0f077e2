# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planning steps of the dns_zone role."""

from __future__ import annotations

from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED, InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.zones import anonymous_peers

from ..contract.step import Context, PlanError, StepResult
from ..inventory.template_values import template_value_errors
from ..settings.dns_zone import DnsZone
from ..settings.variables import require_resolved
from ..summary import journal

KEPT = "ovn_dns_zones is not defined, so the existing DNS zones are kept but not updated. To delete them, set ovn_dns_zones: []."


def validate(context: Context) -> None:
    """Validate the values that are written to the NSD configuration."""
    zones = require_resolved(DnsZone(context.site).zones)
    if anonymous := anonymous_peers(zones):
        raise PlanError(f"ovn_dns_zones: {', '.join(anonymous)}: the peer has neither address nor key, so anyone could transfer the zone. "
                        f"Set address, key or both. {UNTOUCHED}")
    if errors := list(template_value_errors({"ovn_dns_zones": zones, "ovn_dns_addresses": context.site.variables.value("ovn_dns_addresses")})):
        raise InvalidInput(errors)


class ZoneWork(StepResult, total=False):
    apply: bool
    zones: list[dict[str, Any]]
    obsolete: list[dict[str, str]]


def plan(context: Context) -> ZoneWork:
    """Return whether to `apply` the `zones`, which have no keys, and which of the `existing` zone files are `obsolete`."""
    site, dns, existing = context.site, DnsZone(context.site), {each["path"] for each in context.options["existing"]}
    if existing and not dns.may_delete:
        context.lines.append(f"WARNING: {KEPT}")
        journal.notice(KEPT)
        return {"apply": False}
    if site.run.check_mode and dns.lacks_nsd:
        for path in (*(zone["path"] for zone in dns.zones), dns.configuration):
            journal.predict(site.host.name, f"write {path}")
        return {"apply": False, "changed": True}
    return {"apply": True, "zones": [{key: value for key, value in zone.items() if key != "peers"} for zone in dns.zones],
            "obsolete": [{"path": path} for path in sorted(existing - {zone["path"] for zone in dns.zones})]}
