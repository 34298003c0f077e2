# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The health checks of managed uplink bridges."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, WARNING, Finding

from ..contract.feature import Feature
from ..contract.step import Context, Result
from ..reports.drift import host_changes
from ..reports.health.forwarding import required_uplinks
from ..reports.health.locations import egress_location
from ..runtime.survey import Check, checks
from ..settings.uplinks import Uplinks

RUN_SITE = "Run the overlay.ovn.site playbook."
RETURN = "The host is evacuated. After its maintenance, run overlay.ovn.return_to_service with -e ovn_hosts={host}."
EFFECTS = {"all": "all outside traffic", "DNS": "DNS for outside names", "IPv4": "outbound IPv4 traffic", "IPv6": "outbound IPv6 traffic"}


class ManagedBridges(Feature):
    """The uplink role creates and deletes the bridges."""

    name = "uplink"

    def enabled(self) -> bool:
        uplinks = self.variables.get("ovn_uplinks") if self.site.host.is_gateway else None
        return isinstance(uplinks, list) and any(isinstance(each, Mapping) and each.get("managed") for each in uplinks)

    def checks(self) -> list[Check]:
        return self._checks()

    def _checks(self, **options: bool) -> list[Check]:
        uplinks = Uplinks(self.site)
        return [
            *checks([{"uplinks": uplinks.managed}], "managed_bridges", **options),
            *checks((each for each in uplinks.arguments if "managed_bridge" in each), "uplink"),
        ]

    def health(self, context: Context) -> Result:
        bridges = Uplinks(self.site).managed
        reports = context.module("survey", {"checks": self._checks(outages=True)})["checks"]
        findings = bridge_findings(reports, self.site.host.system_id, self.site.stored.networks)
        return {"lines": [f"managed bridge {each['parent']}" for each in bridges], "findings": [each._asdict() for each in findings]}


def bridge_findings(reports: Sequence[Result], chassis: str, info: Result) -> Iterator[Finding]:
    """Evaluate the survey of a host. An outage is an error if a network depends on that bridge, or would after a failover."""
    evacuated = chassis in info.get("evacuated", ())
    needed = {} if evacuated else required_uplinks(info).get(chassis, {})
    outages = [
        (uplink, each)
        for uplink, found in reports[0]["result"].get("outages", {}).items()
        for each in found
        if uplink in needed or "networks" not in info
    ]
    for uplink, each in outages:
        effect = " and ".join(EFFECTS[lost] for lost in each["lost"])
        yield Finding(
            "bridge-firewall" if each["warning"] else "bridge-drift",
            f"managed bridge of uplink {uplink}: {each['problem']}, so networks lose {effect} while this host is their gateway",
            each["remedy"] or RUN_SITE,
            ERROR,
            related=tuple(chassis if lost == "all" else egress_location(chassis, uplink, lost) for lost in each["lost"]),
        )
    for key, check in (("firewalls", "bridge-firewall"), ("advertisements", "bridge-host-ipv6")):
        for warning in reports[0]["result"].get(key, ()):
            if all(warning != each["warning"] for _uplink, each in outages):
                problem, remedy = warning.split(". ", 1)
                yield Finding(check, f"{problem}.", remedy, WARNING)
    for uplink, conflicts in reports[0]["result"].get("routes", {}).items():
        for each in conflicts:
            yield Finding(
                "bridge-drift",
                f"managed bridge of uplink {uplink}: {each['problem']}, so "
                + ("replies to its networks go the wrong way" if each["diverted"] else "some of these addresses can be unreachable"),
                "Exclude the bridge's subnet from that route or VPN, or choose a subnet that the host does not use.",
                WARNING,
                related=tuple(egress_location(chassis, uplink, lost) for lost in (each["family"], "DNS") if each["diverted"]),
            )
    reported = {uplink for uplink, each in outages if not each["remedy"]}
    for report in reports:
        result = report["result"]
        if result.get("failed") or result.get("changed") and report["item"]["name"] not in reported:
            detail = result["msg"] if "msg" in result else host_changes(result)
            yield Finding(
                "bridge-drift", f"A managed bridge differs from the inventory. {detail}", RETURN if evacuated else RUN_SITE, WARNING
            )
