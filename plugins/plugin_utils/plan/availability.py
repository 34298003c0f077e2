# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Describe the planned or the deployed site for the report of what one failure would cost."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any

from ansible.errors import AnsibleError
from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import OvnError
from ansible_collections.overlay.ovn.plugins.module_utils.network.gateway.groups import listed, ranked
from ansible_collections.overlay.ovn.plugins.module_utils.network.gateway.priorities import priorities, standby_priorities

from ..inventory.distributions import manages
from ..inventory.networks import network_entries
from ..reports.failure_impact import NetworkLayout, SiteLayout
from ..settings.gateway_layout import GatewayLayout
from ..settings.resources import Resource
from ..settings.site import Site
from ..summary import journal

# A remote_probe_interval above this number of milliseconds, or 0, is reported. OVN's default is 5000.
SLOW_PROBE = 15000


def warn(site: Site) -> None:
    """Warn if the site will look redundant after the run, and is not."""
    for impact in () if site.run.removing else planned(site).impacts():
        if impact.unexpected:
            journal.warn(impact.text)


def lines(layout: SiteLayout, is_faulty: bool = False) -> list[str]:
    """Return the section of a report. The layout does not reflect faults, so a site that `is_faulty` gets no reassurance."""
    texts = [f"  {each.text}" for each in layout.impacts() if not (is_faulty and each.harmless)]
    return ["If one host fails:", *texts] if texts else []


def planned(site: Site) -> SiteLayout:
    """Return the site as the inventory describes it, with all hosts in service."""
    layout = GatewayLayout(site)
    layout.usable = set(layout.hosts)
    return _site_layout(layout, list(_planned_networks(layout)), layout.hosts)


def deployed(site: Site, info: Mapping[str, Any], down: Collection[str]) -> SiteLayout:
    """Return the site in a result of networks_info, without the evacuated chassis and the hosts that are `down`."""
    layout = GatewayLayout(site)
    chassis = {each["name"] for each in info["chassis"] if layout.hosts.get(each["name"]) not in down} - set(info["evacuated"])
    bound: dict[str, set[str]] = {}
    for nic in info["nics"]:
        bound.setdefault(nic["network"], set()).add(nic["chassis"])
    networks = []
    for each in info["networks"]:
        members = sorted(
            ranked({member["name"]: member["priority"] for member in each["chassis"]}), key=lambda name: name != each["active_chassis"]
        )
        demoted = [member["name"] for member in each["chassis"] if member.get("demoted") and member["name"] != each["active_chassis"]]
        roles = (
            [name for name in members if name not in demoted],
            [name for name in each.get("standby", ()) if name not in members],
            [each.get("witness"), *bound.get(each["name"], ()), *demoted],
            demoted,
        )
        networks.append(NetworkLayout(each["name"], *(_hosts(layout, filter(chassis.__contains__, names)) for names in roles)))
    return replace(_site_layout(layout, networks, chassis), evacuated=_hosts(layout, info["evacuated"]), down=sorted(down))


def before_failure(site: Site, info: Mapping[str, Any]) -> SiteLayout:
    """Return the site including its unreachable hosts. If networks_info has failed, the inventory is the only source."""
    if "networks" in info:
        # A clean shutdown unregisters a chassis. It then matters only to the networks that it has left without a gateway.
        registered = deployed(site, info, ())
        complete = deployed(site, {**info, "chassis": [*info["chassis"], *({"name": each} for each in site.hosts.system_ids.values())]}, ())
        networks = [current if current.gateways else former for current, former in zip(registered.networks, complete.networks)]
        return replace(registered, networks=networks)
    try:
        return planned(site.on_chassis)
    # The status playbook does not validate the networks, and their templates may need the facts of a host that is down.
    except (AnsibleError, OvnError, UndefinedError, LookupError, TypeError):
        return _site_layout(GatewayLayout(site), [], ())


def _planned_networks(layout: GatewayLayout) -> Iterator[NetworkLayout]:
    """Instances do not count as witnesses here, because they may be stopped."""
    networks = layout.site.resources.networks
    for given, entry in zip(networks, layout.complete(network_entries(networks, layout.scale.gateways, {}))):
        roles = _ranked_gateways(layout, entry, given), listed(entry, "chassis_standby"), listed(entry, "chassis_witnesses")
        yield NetworkLayout(entry["name"], *(_hosts(layout, names) for names in roles))


def _ranked_gateways(layout: GatewayLayout, entry: Resource, given: Resource) -> list[str]:
    """Return a network's gateways in the order that the networks module gives them."""
    gateways, order = layout.gateways(entry, given), tuple(listed(entry, "chassis_order"))
    members = {name: number for name, number in layout.groups.members(entry).items() if name in gateways}
    managed = any(each.get("managed") for each in layout.site.resources.uplinks if each["name"] == entry.get("network"))
    last = tuple(listed(entry, "chassis_last") or listed(layout.groups.of(entry), "last"))
    assign = standby_priorities if managed else priorities
    numbers = assign(layout.groups.name(entry), sorted(gateways - set(members)), members, order, last)
    publishers = () if order else layout.scale.publishers.get(entry["name"], ())
    return sorted(ranked(numbers), key=lambda name: name not in publishers)


def _site_layout(layout: GatewayLayout, networks: list[NetworkLayout], chassis: Collection[str]) -> SiteLayout:
    site = layout.site
    managed = all(manages(site.hostvars[host], "services") for host in site.hosts.central)
    intervals = (
        {name: str(layout.chassis_settings(name).get("remote_probe_interval")) for name in chassis} if len(site.hosts.central) > 2 else {}
    )
    slow = [name for name, value in intervals.items() if value.isdecimal() and not 0 < int(value) <= SLOW_PROBE]
    return SiteLayout(networks, _hosts(layout, chassis), site.hosts.central if managed else [], layout.uses_witness, _hosts(layout, slow))


def _hosts(layout: GatewayLayout, chassis: Iterable[str]) -> list[str]:
    return [layout.hosts.get(name, name) for name in chassis]
