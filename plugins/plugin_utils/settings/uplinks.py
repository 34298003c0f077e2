# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The desired state of the uplink role on one host."""

from __future__ import annotations

from functools import cached_property
from typing import Any

from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.uplinks import SHARED, host_uplinks, warm_up_pings

from ..runtime.survey import Check, checks, without_nulls
from . import contributions
from .networks import Networks
from .site import RoleSettings
from .work import Work

OPTIONS = (*SHARED, "type", "bridge", "managed_bridge", "docker_firewall", "force")


class Uplinks(RoleSettings):
    """The uplinks as this host has them."""

    @cached_property
    def wanted(self) -> list[dict[str, Any]]:
        uplinks = host_uplinks(self.site.resources.uplinks, self.site.host.uplink_parents, self.site.run.removing)
        for uplink in uplinks:
            if self.variables.is_set("ovn_docker_firewall"):
                uplink["docker_firewall"] = self.variables.flag("ovn_docker_firewall")
        return uplinks

    @cached_property
    def managed(self) -> list[dict[str, Any]]:
        return [each for each in self.wanted if "managed_bridge" in each] if self.site.host.is_gateway else []

    @property
    def packages(self) -> list[str]:
        """The packages for managed bridges. Debian's package dnsmasq would also start a DNS server on all interfaces."""
        host = self.site.host
        dnsmasq = "dnsmasq-base" if host.distribution.package_manager == "apt" else "dnsmasq"
        return ["nftables", dnsmasq, *(["ethtool"] if host.datapath_type == "netdev" else [])] if self.managed else []

    @cached_property
    def arguments(self) -> list[dict[str, Any]]:
        """The arguments of the uplink module for each uplink. A teardown includes other hosts, which may have been gateways."""
        host = self.site.host
        return [
            without_nulls(
                {
                    **{name: each.get(name) for name in OPTIONS},
                    **{name: each.get(name) or None for name in ("vlan", "vlan_tagged", "mtu")},
                    **(contributions.bridge_options(self.site) if "managed_bridge" in each else {}),
                    "datapath_type": host.datapath_type or None,
                    "ovs_connection": host.ovs_connection,
                }
            )
            for each in self.wanted
            if host.is_gateway or self.site.run.removing
        ]

    @cached_property
    def unwanted(self) -> list[str]:
        """The uplinks of the inventory that are absent, or that have no parent on this gateway."""
        wanted = {each["name"] for each in self.wanted}
        return [each["name"] for each in self.site.resources.uplinks if each["name"] not in wanted and self.site.host.is_gateway]

    @property
    def removals(self) -> list[dict[str, Any]]:
        """The uplinks to detach after the networks are applied. An `optional` removal may fail, because the uplink has another use."""
        site = self.site
        pruned = [each["name"] for each in Networks(site).pruned if each["type"] == "uplinks"]
        # Networks remain on an uplink that only this host loses. In check mode, all networks remain.
        found = [
            {"name": name, "force": site.run.check_mode or name not in (*site.resources.absent_uplinks, *pruned), "optional": False}
            for name in (*self.unwanted, *pruned)
        ]
        member = site.host.system_id in site.stored.gateway_chassis
        # Only the host itself knows the uplinks that an interrupted run left behind.
        if not site.host.is_gateway and (member or Work(site).result("chassis", site.host.name).get("uplinks")):
            found += [
                {**each, "force": site.run.check_mode or member, "optional": not member}
                for each in host_uplinks(site.resources.uplinks, site.host.uplink_parents, all_go=True)
            ]
        return [] if site.host.missing else found

    @property
    def pings(self) -> list[dict[str, Any]]:
        """The router addresses to ping. The managed bridge of a standby gateway has no router, so an answer is `optional` there."""
        site = self.site
        if not site.host.is_gateway or site.run.installs_nothing:
            return []
        bridges = {each["parent"] for each in self.managed if len(site.hosts.gateways) > 1}
        return [
            {**each, "optional": bool(bridges.intersection(each["through"]))}
            for each in warm_up_pings(Work(site).result("uplink", site.host.name), Networks(site).applied)
        ]

    def checks(self) -> list[Check]:
        """Return the checks that the survey runs. The site playbook skips the role on a host that passes them."""
        host = self.site.host
        return [
            *checks([{"names": self.packages}] if self.packages and host.manages_packages else [], "packages"),
            *checks(self.arguments, "uplink"),
            *checks([{"name": name} for name in self.unwanted], "uplink", state="absent", force=True, ovs_connection=host.ovs_connection),
        ]
