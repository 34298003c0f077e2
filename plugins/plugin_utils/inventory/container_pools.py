# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate ovn_container_pools, and expand each pool into instances with one NIC each."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from ipaddress import IPv4Address, IPv4Interface, IPv4Network
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput, first_few
from ansible_collections.overlay.ovn.plugins.module_utils.host.containers.records import DOCKER, PODMAN
from ansible_collections.overlay.ovn.plugins.module_utils.inventory.places import instance_hosts
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.filters import sets_filters
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.pool_names import DEVICE_PREFIX, dynamic_instance

Resource = dict[str, Any]
VARIABLE = "ovn_container_pools"
NAME = re.compile(r"[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?")
MAX_SIZE = 500
# A container's declared NICs precede its pools.
FIRST_ORDER = 100
NIC_OPTIONS = ("security_acls", "port_security", "ipv4_gateway", "ipv6_gateway")


@dataclass
class Pool:
    """One item of the variable, with the options of its network. The addresses are available once `faults()` yields nothing."""

    path: str
    options: Resource
    network: Resource
    order: int

    @property
    def name(self) -> str:
        return self.options["name"]

    @property
    def host(self) -> str:
        return self.options["host"]

    @property
    def present(self) -> bool:
        return self.options.get("state") != "absent"

    @property
    def runtime(self) -> str:
        return self.options.get("type", DOCKER)

    @property
    def runtime_network(self) -> str:
        """By default, the name sorts before all others, so that Docker treats every Compose project alike."""
        return self.options.get("runtime_network", f"0-{self.name}")

    @property
    def fixed(self) -> list[Resource]:
        return self.options.get("fixed_addresses", [])

    @cached_property
    def router(self) -> IPv4Interface:
        return IPv4Interface(self.network.get("ipv4_address"))

    @cached_property
    def block(self) -> IPv4Network:
        return IPv4Network(self.options["ipv4_range"])

    @cached_property
    def reserved(self) -> IPv4Address:
        """Docker requires a gateway that no other network has. Containers never use this one."""
        return max(self.block[0], self.router.network[1])

    @property
    def members(self) -> list[Resource]:
        """The fixed addresses, and the dynamic ones in the same format. Docker always assigns the lowest free address."""
        addresses = (self.reserved + 1 + offset for offset in range(self.options["size"]))
        return [*self.fixed, *({"name": dynamic_instance(self.name, each), "ipv4_address": str(each)} for each in addresses)]

    def instances(self) -> Iterator[Resource]:
        """Yield the items of ovn_instances that the pool stands for."""
        shared = {key: value for key, value in self.options.items() if key.startswith(NIC_OPTIONS)}
        for member in self.members:
            nic = {
                "network": self.options["network"],
                "type": self.runtime,
                "port_security": True,
                **shared,
                **member,
                "name": DEVICE_PREFIX + self.name,
            }
            filtered = sets_filters(nic, self.options, self.network)
            container = {
                "network": self.runtime_network,
                "pool": self.name,
                "order": self.order,
                "allow_published_ports": self.options.get("allow_published_ports", self.runtime == DOCKER and not filtered),
            }
            yield {
                "name": member["name"],
                "host": self.host,
                "state": self.options.get("state", "present"),
                "nics": [{**nic, "container": container}],
            }

    def driver_options(self) -> Resource:
        """Return an item of the option pools of the container_driver module."""
        return {
            "name": self.name,
            "runtime": self.runtime,
            "network": self.runtime_network,
            "subnet": str(self.router.network),
            "ip_range": str(self.block),
            "gateway": str(self.reserved),
            "addresses": {each["name"]: each["ipv4_address"] for each in self.members},
        }

    def fault(self, option: str, message: str) -> Fault:
        return Fault(f"{self.path}.{option}", message)

    def faults(self) -> Iterator[Fault]:
        """Yield the errors that do not depend on other pools or instances."""
        for option, name in (
            ("name", self.name),
            *((f"fixed_addresses[{index}].name", each["name"]) for index, each in enumerate(self.fixed)),
        ):
            if not NAME.fullmatch(name):
                yield self.fault(option, f"{name!r} is not valid in a DNS name. Use up to 40 lowercase letters, digits and inner hyphens.")
        if self.runtime == PODMAN and self.options.get("allow_published_ports"):
            yield self.fault("allow_published_ports", "true requires type: docker. Remove the option, and use ovn_network_forwards.")
        if not self.network:
            yield self.fault("network", f"{self.options['network']} is not defined. Add it to ovn_networks, or correct the name.")
        elif not _parsed(IPv4Interface, self.network.get("ipv4_address")):
            provider = self.network.get("provider")
            option = f"ipv4_gateway of {provider} in ovn_uplinks" if provider else "its ipv4_address in ovn_networks"
            yield self.fault("network", f"{self.network['name']} has no explicit IPv4 subnet. Set {option}.")
        elif (
            not _parsed(IPv4Network, self.options["ipv4_range"])
            or not self.block.subnet_of(self.router.network)
            or self.router.ip in self.block
        ):
            yield self.fault(
                "ipv4_range",
                f"{self.options['ipv4_range']} must be a CIDR block within {self.router.network} that does not contain "
                f"the router {self.router.ip}. Give the block's first address and its prefix length.",
            )
        else:
            yield from self._address_faults()

    def _address_faults(self) -> Iterator[Fault]:
        subnet = self.router.network
        capacity = min(MAX_SIZE, int(min(self.block[-1], subnet[-2])) - int(self.reserved))
        if not 0 <= self.options["size"] <= capacity:
            yield self.fault("size", f"{self.options['size']} is out of range. A pool in {self.block} can have 0 to {capacity} addresses.")
        for index, each in enumerate(self.fixed):
            address = _parsed(IPv4Address, each["ipv4_address"])
            if not address or not subnet[0] < address < subnet[-1] or address == self.router.ip:
                yield self.fault(
                    f"fixed_addresses[{index}].ipv4_address", f"{each['ipv4_address']} is not usable. Choose a free address in {subnet}."
                )


def _parsed(kind: type, text: str | None) -> Any:
    try:
        return kind(text)
    except ValueError:
        return None


def read_pools(
    items: Sequence[Resource], networks: Sequence[Resource], instances: Sequence[Resource] = (), uplinks: Sequence[Resource] = ()
) -> list[Pool]:
    """Return the pools of the canonical lists, or raise InvalidInput."""
    by_name = {each["name"]: _with_provider_subnet(each, uplinks) for each in networks}
    pools = [
        Pool(
            f"{VARIABLE}[{index}]",
            each,
            by_name.get(each["network"], {}),
            FIRST_ORDER + sum(its["host"] == each["host"] for its in items[:index]),
        )
        for index, each in enumerate(items)
    ]
    present = [each for each in pools if each.present]
    if faults := [fault for each in pools for fault in each.faults()] or [*_pool_conflicts(present), *_nic_conflicts(present, instances)]:
        raise InvalidInput(faults)
    return pools


def _with_provider_subnet(network: Resource, uplinks: Sequence[Resource]) -> Resource:
    """Return a network's options. A provider network gets the IPv4 subnet of its uplink as ipv4_address."""
    if not network.get("provider"):
        return network
    uplink = next((each for each in uplinks if each["name"] == network["provider"]), {})
    return {**network, "ipv4_address": uplink.get("ipv4_subnet") or uplink.get("ipv4_gateway") or uplink.get("ipv4_address")}


def _pool_conflicts(pools: Sequence[Pool]) -> Iterator[Fault]:
    for pool, other in ((pool, other) for index, pool in enumerate(pools) for other in pools[:index]):
        same_runtime = (pool.host, pool.runtime) == (other.host, other.runtime)
        if (pool.host, pool.name) == (other.host, other.name):
            yield pool.fault("name", f"{pool.host} already has a pool {pool.name} ({other.path}). Choose another name.")
        elif same_runtime and pool.runtime_network == other.runtime_network:
            yield pool.fault("runtime_network", f"{pool.runtime_network} is also used by {other.path}. Choose another name.")
        elif (same_runtime or pool.network is other.network) and pool.block.overlaps(other.block):
            yield pool.fault("ipv4_range", f"{pool.block} overlaps {other.block} of {other.path}. Give each pool its own block.")


def _nic_conflicts(pools: Sequence[Pool], instances: Sequence[Resource]) -> Iterator[Fault]:
    declared = [
        (f"ovn_instances[{index}].nics[{position}]", each, nic)
        for index, each in enumerate(instances)
        for position, nic in enumerate(each["nics"])
        if nic.get("state", each.get("state")) != "absent"
    ]
    fixed = [
        (f"{pool.path}.fixed_addresses[{index}]", each, {**each, "network": pool.network["name"]})
        for pool in pools
        for index, each in enumerate(pool.fixed)
    ]
    by_network: dict[str, list[Pool]] = {}
    for pool in pools:
        by_network.setdefault(pool.network["name"], []).append(pool)
    for path, _instance, nic in (*declared, *fixed):
        address = nic["network"] in by_network and _parsed(IPv4Address, nic.get("ipv4_address"))
        yield from (
            Fault(
                f"{path}.ipv4_address", f"{address} is in {pool.block}, the ipv4_range of pool {pool.name}. Choose an address outside it."
            )
            for pool in (by_network[nic["network"]] if address else ())
            if address in pool.block
        )
    owners = {(nic["network"], value): path for path, each, nic in declared for value in (each["name"], nic.get("ipv4_address"))}
    for path, _instance, nic in fixed:
        yield from (
            Fault(f"{path}.{option}", f"{nic[option]} is also used by {owner}. Choose another value.")
            for option in ("name", "ipv4_address")
            if (owner := owners.setdefault((nic["network"], nic[option]), path)) != path
        )
    taken = {(host, nic.get("type"), nic["network"]) for _path, each, nic in declared for host in instance_hosts(each)}
    yield from (
        pool.fault("runtime_network", f"{pool.runtime_network} is the network of NICs in ovn_instances. Choose another name.")
        for pool in pools
        if (pool.host, pool.runtime, pool.runtime_network) in taken
    )


def host_faults(pools: Sequence[Pool], chassis: Collection[str]) -> list[Fault]:
    """Return an error for each pool whose host is not a chassis."""
    return [
        each.fault("host", f"{each.host} is not in the chassis group. Use a chassis ({first_few(chassis)}), or set state: absent.")
        for each in pools
        if each.present and each.host not in chassis
    ]


def former_instances(pools: Sequence[Pool], stored: Sequence[Resource], system_ids: Mapping[str, str]) -> list[Resource]:
    """Return an absent instance for each `stored` NIC that its pool no longer has."""
    owners = {(DEVICE_PREFIX + each.name, system_ids.get(each.host, each.host)): each for each in pools}
    listed = {(DEVICE_PREFIX + pool.name, each["name"]) for pool in pools for each in pool.members}
    return [
        {"name": nic["instance"], "host": pool.host, "state": "absent", "nics": [{"name": nic["name"], "network": nic["network"]}]}
        for nic in stored
        if (pool := owners.get((nic.get("name", ""), nic.get("requested_chassis", "")))) and (nic["name"], nic["instance"]) not in listed
    ]
