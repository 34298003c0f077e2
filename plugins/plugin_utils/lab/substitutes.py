# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Replace the settings of one host that cannot work in a container, and describe what is therefore not tested. No I/O."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from functools import cached_property
from ipaddress import ip_address, ip_network
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.host.links.names import NETNS_NAME
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.nics import NOT_OF_NETWORK
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.places import instance_hosts
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.central import PORTS
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.lists import names

from ..contract.registry import feature
from ..features.bgp.keys import is_speaker
from ..settings.databases import CENTRAL_FILES, CREDENTIAL_FILES
from ..settings.distributions import DEBIAN
from ..settings.resources import Resource
from ..settings.site import RoleSettings
from ..settings.uplinks import Uplinks
from .underlay import Underlay, usable

UNDERLAY_INTERFACE, UNDERLAY_BRIDGE = "eth0", "br-underlay"
VLAN_OPTIONS = ("vlan", "vlan_tagged", "gvrp")
EXTERNAL_PORTS = ("tunnels", "bridge_external_interfaces")
# The values that apply to the lab's Debian hosts, for the variables that describe an installation.
INSTALLATION = {
    "ovn_distribution": "Debian",
    "ovn_manage_packages": True,
    "ovn_manage_services": True,
    "ovn_docker_firewall": False,
    "ovn_ovs_connection": ["unix:/var/run/openvswitch/db.sock"],
    "ovn_bgp_packages": ["frr"],
    "ovn_dns_packages": ["nsd"],
    "ovn_dns_configuration_dir": DEBIAN.nsd_folder,
    "ovn_pki_files": {},
    "ovn_pypi_libraries": False,
    **{
        f"ovn_{name}": getattr(DEBIAN, name)
        for name in (
            "central_packages",
            "chassis_packages",
            "ovs_service",
            "controller_service",
            "service_user",
            "central_units",
            "central_options_file",
            "central_options_variable",
        )
    },
}


@dataclass(frozen=True)
class Substitute:
    """What the lab does not test, the variables that it sets instead, and the health checks that it ignores."""

    untested: str
    variables: Mapping[str, Any] = field(default_factory=dict)
    ignored: tuple[str, ...] = ()


class Substitutes(RoleSettings):
    """The differences between a host and its container."""

    @cached_property
    def all(self) -> list[Substitute]:
        if self.site.host.name not in (*self.site.hosts.certified, *self.site.hosts.dns):
            return []
        return [
            each
            for part in (self._datapath, self._installation, self._uplinks, self._resolvers, self._instances, self._features)
            for each in part()
        ]

    @property
    def overrides(self) -> dict[str, Any]:
        found = {name: value for each in self.all for name, value in each.variables.items()}
        if ignored := [check for each in self.all for check in each.ignored]:
            found["ovn_status_ignore"] = [*names(self.variables.value("ovn_status_ignore")), *ignored]
        return found

    @property
    def of_wrapper(self) -> dict[str, Any]:
        """The settings that come from a wrapper role, which the plays of the status playbook would not see."""
        inventory, variables = self.site.hostvars.of_inventory(self.site.host.name), self.variables
        return {
            name: variables[name]
            for name in variables
            if name.startswith("ovn_") and variables.raw[name] != inventory.get(name) and variables.is_resolved(name)
        }

    @cached_property
    def parents(self) -> dict[str, str]:
        """The interface that the container needs for each uplink, except for managed bridges."""
        taken = {UNDERLAY_INTERFACE, UNDERLAY_BRIDGE, *(each["name"] for each in self.variables.value("ovn_ovs_bridges", ()))}
        found = {}
        for index, each in enumerate(Uplinks(self.site).wanted if self.site.host.is_gateway else ()):
            if "managed_bridge" not in each and each.get("parent"):
                is_plain = each["parent"] not in taken and not any(map(each.get, (*VLAN_OPTIONS, "type")))
                found[each["name"]] = each["parent"] if is_plain else f"uplink{index}"
                taken.add(found[each["name"]])
        return found

    @cached_property
    def resolvers(self) -> dict[str, bool]:
        """Whether the lab's router can play each configured DNS server. It cannot if the address belongs to a host or to a managed subnet."""
        resources = [*self.site.resources.uplinks, *self.site.resources.networks]
        servers = list(usable(server for each in resources for server in names(each.get("dns_nameservers"))))
        inside = [
            ip_network(prefix, strict=False)
            for each in resources
            for option in ("ipv4_address", "ipv6_address", "ipv4_routes", "ipv6_routes")
            for prefix in names(each.get(option))
            if "/" in prefix and any(usable([prefix.partition("/")[0]]))
        ]
        hosts = {each for own in Underlay(self.site).addresses.values() for each in own} if servers else set()
        return {each: each not in hosts and not any(ip_address(each) in prefix for prefix in inside) for each in servers}

    def _resolvers(self) -> Iterator[Substitute]:
        """The lab's router has no route to the private bridges of the hosts."""
        uplinks = self.site.resources.uplinks
        if not all(self.resolvers.values()) or any(
            each.get("type") == "bridge" and not (each.get("managed") and each.get("ipv4_nat")) for each in uplinks
        ):
            yield Substitute(
                "DNS servers on hosts, in instances or behind a bridge without managed NAT",
                ignored=("resolver-down", "resolver-unconfirmed"),
            )

    def _datapath(self) -> Iterator[Substitute]:
        value = self.variables.value if self.site.host.is_chassis else self.variables.optional
        bridges = [{**each, "datapath_type": "netdev"} for each in value("ovn_ovs_bridges", ())]
        yield Substitute(
            "the kernel datapath, reboots, and your hosts' own facts, interfaces, firewalls and distribution",
            {"ovn_bridge_datapath_type": "netdev", **({"ovn_ovs_bridges": bridges} if bridges else {})},
        )
        if value("ovn_ovs_bonds"):
            yield Substitute("ovn_ovs_bonds", {"ovn_ovs_bonds": []})
        settings = value("ovn_chassis_settings", {})
        if hardware := sorted({"hw_offload", "other_config"}.intersection(settings)):
            yield Substitute(f"{' and '.join(hardware)} in ovn_chassis_settings", {"ovn_chassis_settings": _without(settings, *hardware)})

    def _installation(self) -> Iterator[Substitute]:
        """The lab deploys its own databases on the central hosts, with its own CA."""
        db, variables = self.site.db, self.variables
        values = {
            **INSTALLATION,
            **{f"ovn_{name}_connection": db.central[name] for name in PORTS},
            "ovn_northbound_host": db.central_host,
            **{name.lower(): CENTRAL_FILES + file if db.tls else "" for name, file in CREDENTIAL_FILES.items()},
            "ovn_ovs_ssl": None if db.tls else {},
        }
        for name, value in values.items():
            if variables.is_set(name) and variables.optional(name) != value:
                yield Substitute(f"your value of {name}", {name: value})

    def _uplinks(self) -> Iterator[Substitute]:
        replaced = {
            each["name"]: {"parent": self.parents[each["name"]], "mtu": each.get("mtu"), **dict.fromkeys(VLAN_OPTIONS)}
            for each in Uplinks(self.site).wanted
            if each["name"] in self.parents and self.parents[each["name"]] != each["parent"]
        }
        if self.parents:
            yield Substitute("your upstream routers, their routes and your DNS servers")
        if replaced:
            yield Substitute(
                f"the VLAN, bridge or shared parent of uplink {', '.join(replaced)}, which gets an interface of its own",
                {"ovn_uplink_parents": {**self.site.host.uplink_parents, **replaced}},
            )

    def _instances(self) -> Iterator[Substitute]:
        resources = self.site.resources
        instances = list(resources.canonical("ovn_instances"))
        for pool in resources.pools:
            members, fixed = list(pool.instances()), {each["name"] for each in pool.fixed}
            chosen = [*(each for each in members if each["name"] in fixed), *[each for each in members if each["name"] not in fixed][:1]]
            instances += [{**each, "nics": [{**nic, "name": "eth0"} for nic in each["nics"]]} for each in chosen]
        if resources.pools:
            yield Substitute("container pools beyond their fixed addresses and one dynamic address", {"ovn_container_pools": []})
        if instances:
            yield Substitute(
                "container runtimes, hypervisors, DHCP clients and services, because instances are empty network namespaces",
                {"ovn_instances": list(map(as_namespace, instances))},
                ("backend-offline",),
            )

    def _features(self) -> Iterator[Substitute]:
        site = self.site
        if feature(site, "ipsec").switched_on:
            yield Substitute("IPsec", {"ovn_ipsec": False})
        if feature(site, "interconnect").switched_on:
            yield Substitute("the interconnection with other sites", {"ovn_interconnect_site": ""})
        if site.hosts.group("ovn_lxd"):
            yield Substitute("LXD and Incus", {"ovn_lxd_group": "no_lab_hosts"})
        if any(is_speaker(site.hostvars[host]) for host in site.hosts.gateways):
            yield Substitute("BGP sessions, because the lab has no peers", ignored=("bgp-session-down", "bgp-family-missing"))
        if any(each.get(option) for each in site.resources.networks for option in EXTERNAL_PORTS):
            yield Substitute(
                "the external interfaces and tunnels of networks",
                {"ovn_networks": [_without(each, *EXTERNAL_PORTS) for each in site.resources.networks]},
            )
        if self.variables.value("ovn_central_backup_schedule") or self.variables.value("ovn_status_backup_max_age"):
            yield Substitute("the age of backups", ignored=("backup-age",))


def as_namespace(instance: Resource) -> Resource:
    """Return an instance whose NICs are in a network namespace that the collection creates and configures."""
    name = re.sub(r"[^\w.-]", "_", str(instance.get("id", instance["name"])), flags=re.ASCII)
    nics = [
        nic
        if "nested" in nic
        else {
            **_without(nic, *NOT_OF_NETWORK - {"state"}),
            "configure_netns": True,
            "netns": next(filter(NETNS_NAME.fullmatch, (str(nic.get("netns", "")), name, f"ns{name}"))),
        }
        for nic in instance["nics"]
    ]
    return {**_without(instance, "migrate_to"), "host": instance_hosts(instance)[0], "nics": nics}


def _without(options: Mapping[str, Any], *keys: str) -> dict[str, Any]:
    return {key: value for key, value in options.items() if key not in keys}
