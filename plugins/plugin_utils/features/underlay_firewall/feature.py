# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The firewall that keeps masqueraded and forged traffic from the tunnel and database ports of all OVN hosts."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict
from functools import cached_property
from ipaddress import ip_address, ip_network
from typing import Any

from ansible.errors import AnsibleError
from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput, first_few
from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, WARNING, Finding

from ...contract import surveyed
from ...contract.feature import Event, Feature
from ...contract.step import Context, Result, succeeded
from ...inventory.lists import names
from ...runtime import run_state
from ...runtime.survey import Check, checks
from ...settings.site import Site
from ...settings.uplinks import Uplinks
from ...summary import journal
from ..managed_bridges import ManagedBridges
from .layout import Layout, Observed, read_layout

LAYOUT: run_state.Key[dict[str, Any]] = run_state.Key("run/underlay.layout")
# The site, the name and the addresses of each inspected host, and whether its own rules lack one of these addresses.
INSPECTED: run_state.Log[tuple[str, str, list[str], bool]] = run_state.Log("run/underlay.inspected")
LISTS = {"hosts": "ovn_underlay_firewall_hosts", "clients": "ovn_underlay_firewall_clients", "bridges": "ovn_underlay_firewall_bridges"}
EXPOSURE = "masqueraded traffic of instances and containers can reach the tunnel and database ports of OVN"


class UnderlayFirewall(Feature):
    """The rules of every host list the addresses of all hosts, so the role inspects all of them before it changes one."""

    name = "underlay_firewall"
    switch = "ovn_underlay_firewall"
    tags = ("central", "chassis", "uplinks", "ovn_interconnect")
    # A new host behind a bridge must be admitted before it joins, and any other must be protected before it has tunnels.
    first = True
    while_evacuated = True
    site_wide = True
    coordinated = True
    outlasts_networks = True
    central_keeps_in = ("decommission",)
    events = {Event.CHASSIS_ROLE: "chassis", Event.UPLINK_ROLE: "chassis", Event.CENTRAL_REMOVED: "remove"}
    offline_findings = ("underlay-firewall",)

    @cached_property
    def layout(self) -> Layout:
        return Layout(**run_state.require(LAYOUT))

    @cached_property
    def observed(self) -> Observed:
        return {host: addresses for site, host, addresses, _new in run_state.items(INSPECTED) if site == self.site.hosts.site_id}

    def lists(self) -> dict[str, list[str]]:
        """Return the LISTS in the variables of this host, or raise InvalidInput."""
        return {
            key: [
                (_interface if key == "bridges" else _subnet)(f"{variable}[{index}]", each)
                for index, each in enumerate(names(self.setting(variable)))
            ]
            for key, variable in LISTS.items()
        }

    def arguments(self, hosts: Collection[str] = (), keep_hosts: bool = True) -> dict[str, Any]:
        """Return the options of the module. By default, they accept the addresses that are installed."""
        own = self.lists()
        return {
            "hosts": sorted({*hosts, *own["hosts"]}),
            "keep_hosts": keep_hosts,
            "clients": [*self.layout.clients, *own["clients"]],
            "ports": self.layout.ports,
            "bridges": own["bridges"],
            "optional": not self.site.host.manages_packages,
        }

    @property
    def planned(self) -> dict[str, Any]:
        """A dry run assumes that nftables can be installed."""
        arguments = self.arguments(self.layout.protected(self.observed), not self.layout.is_complete(self.observed))
        return arguments if self.is_required or self.site.run.check_mode else {**arguments, "optional": True, "best_effort": True}

    @property
    def is_required(self) -> bool:
        """Whether the inventory asks for the firewall. As a mere default, it must not stop a host that cannot have it."""
        return self.variables.flag(self.switch)

    @property
    def package_warning(self) -> str:
        """A managed bridge needs nftables too. If only its own installation succeeded, it would masquerade without the firewall."""
        if self.is_required or self._gets_managed_bridge:
            return ""
        return f"The underlay firewall needs the package nftables. Install it, or set {self.switch}: false."

    @property
    def _gets_managed_bridge(self) -> bool:
        """A play without the uplink role need not be able to resolve the uplinks."""
        try:
            return ManagedBridges(self.site).enabled() and bool(Uplinks(self.site).managed)
        except (AnsibleError, InvalidInput, UndefinedError):
            return True

    @property
    def forwards(self) -> bool:
        """Whether this host forwarded packets when it was inspected, so that another program may masquerade them."""
        host = self.site.host.name
        return bool(surveyed.check_results(self.name, [host])[host].get(self.name, {}).get("forwards"))

    @property
    def is_wanted(self) -> bool:
        return self.variables.flag(self.switch, True) and not self.site.run.removing

    @property
    def is_default(self) -> bool:
        """A host on which another tool runs OVN gets the firewall only together with a managed bridge."""
        return self.site.host.manages_services or ManagedBridges(self.site).enabled()

    def enabled(self) -> bool:
        return (self.is_in("ovn_central") or self.is_in("ovn_chassis")) and self.variables.flag(self.switch, self.is_default)

    def hosts(self, among: Sequence[str]) -> list[str]:
        if members := super().hosts(self.site.hosts.certified):
            self.save_layout(members)
        return list(filter(set(members).__contains__, among))

    def save_layout(self, members: list[str]) -> None:
        run_state.save(LAYOUT, asdict(read_layout(self.site, members)))

    def event_hosts(self, event: Event, among: Sequence[str]) -> list[str]:
        """The roles maintain the firewall only in plays that do not plan their features, as site, teardown and decommission do."""
        site, variables = self.site, self.variables
        if event is Event.CENTRAL_REMOVED:
            needed = not self.is_in("ovn_chassis")
        elif variables.is_set("__common_play") or site.run.removing and variables.is_set("__common_removals"):
            needed = False
        elif event is Event.UPLINK_ROLE:
            needed = self.is_wanted and ManagedBridges(site).enabled() and site.host.name not in self.observed
        else:
            needed = self.is_default or variables.is_set(self.switch)
        return list(among) if needed else []

    def reason_to_keep(self) -> str:
        """The managed bridge that turned the firewall on may belong to another inventory, or may not have been pruned."""
        keeps = self.is_in("ovn_chassis") and not self.variables.is_set(self.switch)
        return f"the host may still have a managed bridge. Set {self.switch} to true or false" if keeps else ""

    def missing_input(self) -> str:
        return ""

    def repeats_after(self, busy_features: Collection[str]) -> bool:
        """The interconnection imports the gateways of other sites, and TLS opens the database ports."""
        return "interconnect" in busy_features or self.site.db.tls and not self.site.db.current.tls

    def validate_offline(self) -> None:
        for host in self.layout.members:
            UnderlayFirewall(Site(self.site.hostvars[host])).lists()

    def packages(self) -> list[str]:
        return ["nftables"] if self.is_required else []

    def checks(self) -> list[Check]:
        return checks([self.arguments()], self.name)

    def hosts_agree(self, results: Mapping[str, Mapping[str, Result]]) -> bool:
        reports = {host: each[self.name] for host, each in results.items()}
        observed = {host: report["addresses"] for host, report in reports.items()}
        protected, exact = self.layout.protected(observed), self.layout.is_complete(observed)
        # In a partial run, a host's own new address needs the role, which warns that the other hosts do not protect it.
        is_partial = not reports.keys() >= set(self.layout.members)
        for host, report in reports.items():
            wanted = {*protected, *UnderlayFirewall(Site(self.site.hostvars[host])).lists()["hosts"]}
            installed = set(report.get("hosts", wanted))
            implied = set() if is_partial else self._local(report)
            if wanted - installed - implied or exact and installed - wanted:
                return False
        return True

    def _local(self, result: Result) -> set[str]:
        """Return the addresses that a host's own rules protect without listing them."""
        return set(result["addresses"]) - self.layout.used

    def status_check(self) -> dict[str, Any]:
        return self.arguments() if self.is_required else {**self.arguments(), "optional": True}

    def record_check(self, result: Result) -> None:
        super().record_check(result)
        if "addresses" in result:
            is_new = "hosts" in result and any(map(self.layout.uses_family_of, _unprotected(result["addresses"], result["hosts"])))
            run_state.append(INSPECTED, (self.site.hosts.site_id, self.site.host.name, result["addresses"], is_new))

    def inspect(self, context: Context, arguments: dict[str, Any]) -> Result:
        """Compare this host's rules with its settings, and record its addresses."""
        result = succeeded(context.module("survey", {"checks": checks([arguments], self.name), "keep_going": True})["checks"][0]["result"])
        self.record_check(result)
        return result

    def health(self, context: Context) -> Result:
        host = self.site.host.name
        result = succeeded(surveyed.check_results(self.name, [host])[host].get(self.name) or self.inspect(context, self.status_check()))
        return {"findings": [each._asdict() for each in self._findings(result, self.observed)]}

    def drift(self, context: Context) -> Iterator[str]:
        result = self.inspect(context, self.status_check())
        if "hosts" in result and any(self._findings(result, {self.site.host.name: result["addresses"]})):
            yield "underlay firewall: the rules are missing or outdated"

    def _findings(self, result: Result, observed: Observed) -> Iterator[Finding]:
        """Only a host that forwards packets can masquerade them."""
        exposed, remedy = result["forwards"], ""
        missing: list[str] = []
        if "hosts" not in result:
            problem, remedy = "is missing" if exposed else "", "Install the package nftables, and run the overlay.ovn.site playbook."
        elif result["changed"]:
            problem = "is missing or differs from the inventory"
        else:
            missing = _unprotected(self.layout.protected(observed) - self._local(result), result["hosts"])
            problem = f"does not protect {first_few(missing)}" if missing else ""
            exposed = exposed and not self.layout.used.isdisjoint(missing)
        if problem:
            yield Finding(
                "underlay-firewall",
                f"The underlay firewall {problem}{f', so {EXPOSURE}' if exposed else ''}.",
                remedy,
                ERROR if exposed else WARNING,
                related=tuple(host for host, own in observed.items() if set(own) & set(missing)),
            )


def _unprotected(addresses: Collection[str], installed: Collection[str]) -> list[str]:
    subnets = [ip_network(each) for each in installed if "/" in each]
    return sorted(each for each in set(addresses) - set(installed) if not any(ip_address(each) in subnet for subnet in subnets))


def _subnet(path: str, text: str) -> str:
    try:
        return str(ip_network(text if "%" not in text else ""))
    except ValueError:
        raise InvalidInput(
            [Fault(path, f"{text!r} is not an IP address or subnet. Use a value such as 198.18.0.5 or 198.18.0.0/28.")]
        ) from None


def _interface(path: str, text: str) -> str:
    if not re.fullmatch(r"[A-Za-z0-9_.-]{1,15}", text):
        raise InvalidInput(
            [Fault(path, f"{text!r} is not an interface name. Use at most 15 letters, digits, hyphens, underscores and dots.")]
        )
    return text


def validate(context: Context) -> None:
    """Fail if the lists of this host are invalid."""
    UnderlayFirewall(context.site).lists()


def read_chassis(context: Context) -> None:
    """Read the registered chassis. If the databases do not answer, the hosts keep the addresses that they protect."""
    site = context.site
    if site.db.missing or not site.db.host:
        return
    with suppress(AnsibleError):
        if "chassis" in (result := context.try_module("chassis_membership_info", {**site.db.connections, "timeout": 10})):
            site.stored.save_membership(result)


def prepare(context: Context) -> None:
    """Save the addresses and ports that the inventory and the southbound database show."""
    feature = UnderlayFirewall(context.site)
    feature.save_layout(Feature.hosts(feature, context.site.hosts.certified))


def inspect(context: Context) -> None:
    """Record the addresses of this host."""
    feature = UnderlayFirewall(context.site)
    feature.inspect(context, feature.arguments())


def warn_about_others(context: Context) -> None:
    """Warn if a host has addresses that the hosts outside this run cannot know."""
    feature = UnderlayFirewall(context.site)
    new = sorted({host for _site, host, _addresses, is_new in run_state.items(INSPECTED) if is_new and host in feature.observed})
    if new and (others := [host for host in feature.layout.members if host not in feature.observed]):
        journal.warn(
            f"This run does not update the underlay firewall of {first_few(others)}, where {EXPOSURE} on {first_few(new)}. "
            "Run the site playbook on all hosts together. The tag ovn_underlay_firewall updates only the firewall."
        )
