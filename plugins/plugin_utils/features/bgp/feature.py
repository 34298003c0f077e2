# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""BGP announcements from the gateway hosts."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.features.bgp.settings import Speaker
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import system_id, told

from ...contract.feature import Event, Feature
from ...contract.step import Context, Result, StepResult
from ...inventory.addresses import tunnel_addresses
from ...reports.health.causes import ROUTERS
from ...runtime.survey import Check, checks
from ...summary import journal
from .keys import OPTION, bgp_keys, is_speaker, without_bgp
from .settings import peer_addresses, speaker_settings
from .status import status_report


class Bgp(Feature):
    """A gateway uses BGP if one of the uplinks has peers."""

    name = "bgp"
    enabled_by = "the option bgp_peers of ovn_uplinks"
    resource_list = "ovn_uplinks"
    tags = ("uplinks", "networks", "nics")
    while_evacuated = True
    events = {Event.NETWORKS_CHANGED: "refresh", Event.STATUS: "status"}
    network_results = ("bgp_routes",)
    causes = {"bgp-service-down": f"bgp-* {ROUTERS}", "bgp-session-down": f"bgp-family-missing {ROUTERS}"}
    offline_findings = ("bgp-session-down",)
    core_uplink = staticmethod(without_bgp)

    @property
    def speakers(self) -> list[str]:
        """All hosts of the site that use BGP, including those outside the play."""
        return self.hosts(self.site.hosts.gateways)

    def speaker(self) -> Speaker:
        """Return the settings of this host, or raise InvalidInput."""
        site, host = self.site, self.site.host
        gateways = site.hosts.gateways if any(each.get("managed") for each in site.resources.uplinks) else ()
        defaults = [host.facts.get(f"default_ipv{version}", {}).get("address", "") for version in (4, 6)]
        return speaker_settings(
            site.resources.given("ovn_uplinks") or [],
            {
                **{option: self.variables.value(f"ovn_bgp_{option}") for option in ("asn", "router_id")},
                "source_addresses": self.setting("ovn_bgp_source_addresses"),
                "addresses": [*tunnel_addresses(host.name, site.hostvars[host.name]), *defaults],
                "parents": host.uplink_parents,
                "gateway_parents": [told(site.hostvars[each], "ovn_uplink_parents") or {} for each in gateways],
            },
        )

    @property
    def arguments(self) -> dict[str, Any]:
        """The options of the bgp_speaker module. They contain the passwords, so never store or print them."""
        return {**asdict(self.speaker()), "routes": self.routes(self.site.host.system_id)}

    @property
    def database(self) -> Result:
        """The result of the bgp_info module."""
        return self.variables.value("__bgp_database", {})

    def routes(self, chassis: str) -> dict[str, Any]:
        """Return what a chassis announces. In check mode, the changes of this run are not in the database."""
        if chassis in self.database.get("evacuated", ()):
            return {}
        predicted = self.predicted("bgp_routes") if self.site.run.check_mode else None
        return self.database.get("routes", {}) if predicted is None else predicted

    def hosts(self, among: Sequence[str]) -> list[str]:
        gateways = set(self.site.hosts.gateways)
        return [host for host in among if host in gateways and is_speaker(self.site.hostvars[host])]

    def event_hosts(self, event: Event, among: Sequence[str]) -> list[str]:
        """Any host can update the prefixes, because it delegates to the gateways."""
        if event is Event.NETWORKS_CHANGED:
            return list(among) if self.speakers else []
        return self.hosts(among)

    def refreshed_hosts(self) -> list[str]:
        return self.speakers

    def bridge_options(self) -> dict[str, Any]:
        addresses = peer_addresses(self.site.resources.given("ovn_uplinks") or [], self.site.host.uplink_parents)
        return {"bgp_peer_addresses": addresses} if addresses else {}

    def network_options(self) -> dict[str, Any]:
        return {"return_bgp_routes": True} if self.speakers else {}

    def validate_offline(self) -> None:
        self.speaker()

    def packages(self) -> list[str]:
        return self.setting("ovn_bgp_packages")

    def checks(self) -> list[Check]:
        speaker, host = self.speaker(), self.site.host
        routes = {} if host.name in self.site.stored.evacuated else self.predicted("bgp_routes")
        # Without known routes, the check fails and the role runs.
        (check,) = checks([asdict(speaker.with_passwords({}))], "bgp_speaker", routes=routes)
        packages = [{"names": self.packages()}] if host.manages_packages else []
        return [{**check, "secret_digest": speaker.password_digest()}, *checks(packages, "packages")]

    def health(self, context: Context) -> Result:
        if "routes" not in self.database:
            return self.database
        result = context.try_module("bgp_speaker", {"routes": self.routes(self.site.host.system_id)})
        return status_report(result) if "sessions" in result else result

    def missing_input(self) -> str:
        uplinks = self.variables.value("ovn_uplinks", ())
        return (
            ""
            if any(any(bgp_keys(each, OPTION)) for each in uplinks if isinstance(each, Mapping))
            else f"no uplink has the option {OPTION}"
        )


def validate(context: Context) -> None:
    """Fail if the BGP settings of the host are invalid."""
    Bgp(context.site).speaker()


class Refresh(StepResult):
    delegator: str
    routes: dict[str, Any]


def plan_refresh(context: Context) -> Refresh:
    """Return the `routes` of each gateway, and the `delegator` that sends them."""
    site, bgp = context.site, Bgp(context.site)
    hosts = bgp.step_options.get("outdated") or bgp.speakers
    return {"delegator": site.host.name, "routes": {host: bgp.routes(system_id(host, site.hostvars[host])) for host in hosts}}


def report_unreachable(context: Context) -> None:
    """Warn about the `hosts` that could not be updated."""
    if hosts := context.options["hosts"]:
        text = (
            f"Cannot reach {', '.join(hosts)}, which may announce outdated BGP prefixes. "
            "Once the connection works again, run the site playbook with --tags ovn_bgp."
        )
        context.lines.append(text)
        journal.notice(text)
