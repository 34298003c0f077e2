# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The host's side of the forwards and load balancers that listen on a host's own address."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, WARNING, Finding

from ..contract.feature import Event, Feature
from ..contract.record import line_for
from ..contract.step import Context, PlanError, Result, StepResult
from ..inventory.booleans import is_enabled
from ..inventory.lists import host_listeners
from ..runtime import run_state
from ..runtime.survey import Check, checks
from ..settings.resources import Resource
from ..summary import journal

# The return value published_ports of the last read of the northbound database, or None if it is unknown.
DESIRED: run_state.Key[dict[str, list[dict[str, Any]]] | None] = run_state.Key("run/published-ports")


class PublishedPorts(Feature):
    """The rules follow the northbound database, so a forward that left the inventory keeps working until it is pruned."""

    name = "published_ports"
    enabled_by = "the option host of ovn_network_forwards or ovn_network_load_balancers"
    tags = ("networks",)
    events = {Event.ROLLED_BACK: "refresh"}
    network_results = ("published_ports",)

    @cached_property
    def listed(self) -> dict[str, Resource]:
        """The inventory's forwards and load balancers that publish ports, by their path."""
        listeners = {} if self.site.run.removing else self.site.resources.host_listeners
        return {path: each for path, each in listeners.items() if each.get("state") != "absent"}

    @property
    def unresolved(self) -> dict[str, Resource]:
        """This host's part of `listed` as module input, which lacks the addresses of the routers."""
        return {
            path: {
                "listen_address": each["listen_address"],
                "ports": [{key: port[key] for key in ("protocol", "listen_port")} for port in each.get("ports", ())],
            }
            for path, each in self.listed.items()
            if each["host"] == self.site.host.name
        }

    @property
    def forwards(self) -> list[Resource]:
        """The input of the published_ports module for this host."""
        desired = run_state.load(DESIRED)
        return list(self.unresolved.values()) if desired is None else desired.get(self.site.host.system_id, [])

    def hosts(self, among: Sequence[str]) -> list[str]:
        # The status and drift playbooks read the current state, and the site playbook predicts the next.
        current = self.site.stored.networks.get(self.name)
        desired = self.predicted(self.name) if current is None else current
        run_state.save(DESIRED, desired)
        listed = {each["host"] for each in self.listed.values()} if current is None else ()
        return [host for host in among if host in listed or desired and self.site.hosts.system_ids.get(host) in desired]

    def rollback_hosts(self) -> list[str]:
        """A rollback can restore a forward that the inventory lacks, so this selects every gateway that may have a managed bridge."""
        return [
            host
            for host in self.site.hosts.gateways
            for variables in [self.site.hostvars[host]]
            if not variables.is_resolved("ovn_uplinks") or _has_managed_bridge(variables.value("ovn_uplinks"))
        ]

    def event_hosts(self, event: Event, among: Sequence[str]) -> list[str]:
        return list(among) if self.rollback_hosts() else []

    def network_options(self) -> dict[str, Any]:
        used = self.listed or host_listeners(self.site.stored.document)
        return {"return_published_ports": True} if used else {}

    def reason_to_keep(self) -> str:
        unknown = run_state.load(DESIRED) is None and (not self.site.stored.document or self.network_options())
        return "the northbound database could not be read" if unknown else ""

    def checks(self) -> list[Check] | None:
        return None if run_state.load(DESIRED) is None else checks([{"forwards": self.forwards}], self.name)

    def health(self, context: Context) -> Result | None:
        if run_state.load(DESIRED) is None:
            return None
        result = context.module(self.name, {"forwards": self.forwards})
        findings = list(self._gateway_findings())
        if result["changed"]:
            findings.append(
                Finding(
                    "published-port-drift",
                    f"The rules for published ports are missing or outdated. {result['plan']['text']}",
                    "Run the overlay.ovn.site playbook.",
                    ERROR,
                )
            )
        for check, key in (("published-port-conflict", "conflicts"), ("published-port-firewall", "firewalls")):
            findings += [
                Finding(check, f"{problem}.", remedy, ERROR if text in result["blocking_firewalls"] else WARNING)
                for text in result[key]
                for problem, remedy in [text.split(". ", 1)]
            ]
        return {"lines": [f"published {each}" for each in result["published"]], "findings": [each._asdict() for each in findings]}

    def _gateway_findings(self) -> Iterator[Finding]:
        """Yield this host's networks whose active gateway publishes no ports."""
        stored, host = self.site.stored, self.site.host
        pairs = {(each["network"], each["host"]) for each in host_listeners(stored.document)}
        for name, active in ((each["name"], each["active_chassis"]) for each in stored.networks["networks"]):
            if active and (name, host.system_id) in pairs and (name, active) not in pairs:
                yield Finding(
                    "published-port-standby",
                    f"The published ports of network {name} are unreachable, because its active gateway is {active}.",
                    f"Make {host.name} the active gateway, or publish the ports on {active} too.",
                    ERROR,
                )

    def drift(self, context: Context) -> Iterator[str]:
        result = context.try_module(self.name, {"forwards": self.forwards})
        if result.get("failed") or result["changed"]:
            yield f"published ports: {result.get('msg') or 'the rules differ from the forwards in the northbound database'}"


def _has_managed_bridge(uplinks: Any) -> bool:
    """The list is not validated, because an error in the inventory must not prevent a rollback."""
    return isinstance(uplinks, list) and any(isinstance(each, Mapping) and is_enabled(each.get("managed")) for each in uplinks)


def validate(context: Context) -> None:
    """Fail if the host lacks a listen address or uses one of the ports itself."""
    forwards = PublishedPorts(context.site).unresolved
    result = context.try_module(PublishedPorts.name, {"forwards": list(forwards.values())}) if forwards else {}
    if result.get("failed"):
        raise PlanError(re.sub(r"\bforwards\[(\d+)\]", lambda found: list(forwards)[int(found[1])], result["msg"]))


def read(context: Context) -> None:
    """Save what each host must publish. In check mode, the changes of this run are not in the database."""
    site, name = context.site, PublishedPorts.name
    desired = PublishedPorts(site).predicted(name) if site.run.check_mode else None
    if desired is None and not site.db.missing:
        desired = context.module("networks", {"return_published_ports": True, "nb_connection": site.db.northbound, "wait": "none"})[name]
    run_state.save(DESIRED, desired)


class Refresh(StepResult):
    forwards: dict[str, list[Resource]]
    publishing: list[str]
    record: str


def plan_refresh(context: Context) -> Refresh:
    """Return the stored `forwards` of each gateway, the `publishing` gateways, and the line for their `record` of features."""
    site, feature = context.site, PublishedPorts(context.site)
    read(context)
    desired, hosts = run_state.load(DESIRED), feature.rollback_hosts()
    known = [host for host in hosts if site.hostvars[host].is_resolved("ovn_system_id")]
    for host in sorted(set(hosts) - set(known)):
        journal.warn(
            f"The published ports of {host} may be outdated, because its ovn_system_id cannot be evaluated. Run the site playbook."
        )
    forwards = {} if desired is None else {host: desired.get(name, []) for host, name in site.hosts.system_ids_of(known).items()}
    return {"forwards": forwards, "publishing": [host for host, own in forwards.items() if own], "record": line_for(feature)}
