# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Derive the lab's hosts and their addresses from an inventory. No I/O."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import suppress
from functools import cached_property
from ipaddress import ip_address, ip_interface, ip_network
from typing import Any

from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.hosts import reached_by
from ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.lists import names

from ..plan.facts import Facts
from ..settings.site import RoleSettings, Site

ADDRESS_VARIABLES = ("ovn_encap_ip", "ovn_central_address")
# The addresses of hosts for which the inventory has none.
SPARE = ip_network("198.19.252.0/22")
# Geneve over IPv6 has the largest headers.
TUNNEL_OVERHEAD = 78


def usable(values: Iterable[Any]) -> Iterator[str]:
    """Yield those values that are unicast IP addresses of a network interface."""
    for value in values:
        with suppress(ValueError):
            address = ip_address(str(value).strip())
            if not (address.is_loopback or address.is_unspecified or address.is_multicast or address.is_link_local):
                yield str(address)


def with_prefix(address: str) -> str:
    """Return an address in CIDR notation. Inventories contain no prefix lengths, so the lab assumes the usual ones."""
    return f"{address}/{64 if ':' in address else 24}"


class Underlay(RoleSettings):
    """The hosts keep the addresses of the inventory, and share one link with the router. Use this before facts are gathered."""

    @cached_property
    def hosts(self) -> list[str]:
        groups, wanted = self.variables["groups"], names(self.variables.value("ovn_lab_groups", ["all"]))
        if unknown := [name for name in wanted if name not in groups]:
            raise InvalidInput([Fault("ovn_lab_groups", f"the inventory has no group {unknown[0]}. Correct the name, or remove it.")])
        ca_host = {self.variables.optional("ovn_pki_host")}.intersection(groups["all"])
        return sorted({*Facts(self.site).hosts, *ca_host, *(host for name in wanted for host in groups[name])})

    @cached_property
    def addresses(self) -> dict[str, list[str]]:
        """The addresses of each host. The first one is an IPv4 address and the source of the default route, which tunnels use."""
        hostvars = self.site.hostvars
        named = {host: [each for name in ADDRESS_VARIABLES for each in usable(names(hostvars[host].optional(name)))] for host in self.hosts}
        given = {host: list(dict.fromkeys([*own, *usable([reached_by(host, hostvars[host])])])) for host, own in named.items()}
        # Hosts behind one NAT address differ only in ansible_port.
        users = Counter(each for own in given.values() for each in own)
        spare = (str(each) for subnet in SPARE.subnets(new_prefix=24) for each in list(subnet)[1:250] if str(each) not in users)
        found = {}
        for host, candidates in given.items():
            own = sorted((each for each in candidates if users[each] == 1 or each in named[host]), key=lambda each: ":" in each)
            found[host] = own if own and ":" not in own[0] else [next(spare), *own]
        return found

    def pinned(self, host: str) -> dict[str, Any]:
        """Return literal values for the address variables of a host, because the containers lack the interfaces that templates name."""
        variables, first = self.site.hostvars[host], self.addresses[host][0]
        defaults = {
            **dict.fromkeys((*ADDRESS_VARIABLES, "ovn_bgp_router_id"), first),
            "ovn_bgp_source_addresses": [first],
            "ovn_dns_addresses": [first],
        }
        return {name: variables.optional(name, default) for name, default in defaults.items() if variables.is_set(name)}

    @cached_property
    def gateways(self) -> dict[str, str]:
        """The router's address for each address of a host. It is the highest free one in the subnet."""
        taken = {each for own in self.addresses.values() for each in own}
        subnets = {each: ip_interface(with_prefix(each)).network for each in sorted(taken)}
        return {
            each: next(str(subnet[index]) for index in range(254, 0, -1) if str(subnet[index]) not in taken)
            for each, subnet in subnets.items()
        }

    @cached_property
    def mtu(self) -> int:
        """The MTU is 1500, unless a network needs jumbo frames."""
        largest = 0
        with suppress(UndefinedError, InvalidInput):
            networks = Site(self.site.hostvars[self.site.hosts.some_chassis]).resources.networks
            largest = max((int(each.get("bridge_mtu", 0)) for each in networks), default=0)
        return largest + TUNNEL_OVERHEAD if largest > 1442 else 1500
