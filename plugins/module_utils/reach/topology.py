# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The logical topology of the northbound database: ports, addresses, routers, routes and listeners. No I/O."""

from __future__ import annotations

import ipaddress
import json
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from ..model.marks import ACL_MARK, ACL_NETWORK_MARK, BFD_OWNER, CONFIG_MARK, FORWARD_MARK, KIND_MARK, LISTENER_MARK, NIC_MARK, OWNER_MARK
from ..network.base.addresses import Address, Interface, Prefix, address_and_port, eui64, parse_interface
from ..network.base.dns_names import extra_labels, qualified_name
from ..network.base.filters import sets_filters
from ..network.base.memory import recalled
from ..network.base.names import WITNESS_PORT
from .trace import LOCALNET

# The northbound columns to read, by table.
COLUMNS = {
    "Logical_Switch": ["_uuid", "name", "ports", "load_balancer", "load_balancer_group", "external_ids"],
    "Logical_Switch_Port": [
        "_uuid",
        "name",
        "type",
        "addresses",
        "dynamic_addresses",
        "options",
        "up",
        "enabled",
        "port_security",
        "dhcpv4_options",
        "external_ids",
    ],
    "Logical_Router": ["_uuid", "name", "ports", "nat", "static_routes", "load_balancer", "load_balancer_group"],
    "Logical_Router_Static_Route": ["_uuid", "ip_prefix", "nexthop", "policy"],
    "Logical_Router_Port": ["_uuid", "name", "mac", "networks", "peer"],
    "NAT": ["_uuid", "type", "external_ip", "logical_ip", "external_ids"],
    "Load_Balancer": ["_uuid", "vips", "protocol", "health_check", "external_ids"],
    "Load_Balancer_Group": ["_uuid", "load_balancer"],
    "DHCP_Options": ["_uuid", "options"],
    "Port_Group": ["name", "ports", "external_ids"],
    "Copp": ["external_ids"],
}
ROUTER, REMOTE, NORMAL = "router", "remote", ""
LINK_LOCAL = ipaddress.ip_network("fe80::/64")
# Addresses that no NIC declares.
UNDECLARED = {4: ipaddress.ip_address("240.0.0.1"), 6: ipaddress.ip_address("fe80::8000:0:0:1")}
NAMED = {"name": {"type": "str", "required": True}}
PUBLISHED = {"host": {"type": "str", "required": True}, "listen_address": {"type": "str", "required": True}}
WITH_DNS_NAMES = {"network": {"type": "str", "required": True}, "dns_names": {"type": "list", "required": True}}
NIC = {"network": {"type": "str", "required": True}, "instance": {"type": "str", "required": True}, "name": {"type": "str"}}


@dataclass(frozen=True)
class Port:
    """A logical switch port.

    For a localnet port, C(network) is the physical network. C(instance), C(device), C(acls) and C(intent), the stored configuration as
    JSON, are set only for NICs that this collection manages.
    """

    name: str
    kind: str
    switch: str
    network: str
    mac: str | None = None
    addresses: tuple[Address, ...] = ()
    is_up: bool = False
    instance: str | None = None
    device: str = ""
    acls: frozenset[str] = frozenset()
    intent: str = ""
    requested_chassis: str = ""
    # The entries of the port_security column.
    security: tuple[str, ...] = ()
    # The port receives the frames for MAC addresses that no port lists.
    accepts_unknown: bool = False
    # The uplink, if the port is in a provider network.
    provider: str = ""
    # The NIC has an ACL, or a default action that blocks.
    is_filtered: bool = False
    # The UUID of the port's DHCPv4 options.
    lease: str | None = None
    is_enabled: bool = True

    @cached_property
    def link_local(self) -> Address | None:
        """The IPv6 link-local address that is derived from the MAC address. It also exists in a network without an IPv6 subnet."""
        return next(_read(lambda mac: eui64(mac, LINK_LOCAL), [self.mac]), None) if self.mac else None

    @cached_property
    def shared(self) -> tuple[Address, ...]:
        """The virtual IP addresses that the NIC can take over."""
        return tuple(_read(ipaddress.ip_address, json.loads(self.intent or "{}").get("shared_addresses") or ()))

    @property
    def is_external(self) -> bool:
        """Whether the port extends its network to machines outside OVN, as an external interface or a tunnel does."""
        return self.kind in ("l2gateway", "vtep") or (
            self.kind == NORMAL and self.accepts_unknown and not (self.instance or self.addresses)
        )

    @property
    def is_opaque(self) -> bool:
        """Whether addresses that OVN does not know can be in use behind the port."""
        return self.is_external or (self.kind == NORMAL and (self.accepts_unknown or not self.addresses))

    @property
    def is_unfiltered(self) -> bool:
        """Whether the port is a NIC without filters in a provider network, which accepts every reply without tracking it."""
        return bool(self.provider and self.instance and not self.is_filtered)

    def shares_uplink(self, other: Port | None) -> bool:
        """Return whether another port is in a different provider network of the same uplink, and thus on the same link."""
        return bool(other and self.provider and self.provider == other.provider and self.switch != other.switch)

    @cached_property
    def _secured_addresses(self) -> list[list[Interface]]:
        return [list(_read(parse_interface, entry.replace(",", " ").split())) for entry in self.security]

    def is_strict(self, version: int) -> bool:
        """Return whether port security limits the port to its declared addresses in an IP version."""
        return not self.permits(UNDECLARED[version])

    def permits(self, address: Address) -> bool:
        """Return whether port security lets the port use a unicast address (ovn-nb(5), Logical_Switch_Port:port_security)."""
        entries = self._secured_addresses
        return not (entries and all(entries)) or any(
            address in (each.ip, self.link_local) or (each.ip == each.network.network_address and address in each.network)
            for entry in entries
            for each in entry
            if each.version == address.version
        )

    def __str__(self) -> str:
        return f"{self.instance} {self.device}" if self.instance else self.name


@dataclass(frozen=True)
class RouterPort:
    """A logical router port, connected to a switch or to another router."""

    name: str
    mac: str
    interfaces: tuple[Interface, ...]
    # The peer port on another router.
    peer: str | None = None

    def is_on_link(self, address: Address) -> bool:
        return any(address in each.network for each in self.interfaces)


@dataclass(frozen=True)
class Listener:
    """A forward, load balancer VIP or DNAT rule. Without a C(port) it translates every protocol and port."""

    kind: str
    address: Address
    backends: tuple[tuple[Address, int | None], ...]
    protocol: str = ""
    port: int | None = None
    has_health_check: bool = False
    # For a published port, the chassis that translates its own address to the router's.
    host: str = ""


@dataclass(frozen=True)
class Router:
    """A logical router. C(answers) are its own, NAT and load balancer addresses; C(hidden) are the prefixes behind SNAT."""

    name: str
    ports: tuple[RouterPort, ...]
    answers: frozenset[Address]
    hidden: tuple[Prefix, ...]
    # Static routes as (prefix, next hop).
    routes: tuple[tuple[Prefix, Address], ...] = field(default=(), compare=False)
    listeners: tuple[Listener, ...] = field(default=(), compare=False)
    # The rules that translate source addresses, as (logical prefix, external address).
    snats: tuple[tuple[Prefix, Address], ...] = field(default=(), compare=False)

    def snat_address(self, address: Address) -> Address:
        """Return a source address after the most specific SNAT rule that matches it."""
        return max(((prefix.prefixlen, outer) for prefix, outer in self.snats if address in prefix), default=(0, address))[1]

    def hides(self, address: Address) -> bool:
        return any(address in each for each in self.hidden)


@dataclass(frozen=True)
class Door:
    """A gateway to an uplink: a localnet port, and a router with a port (C(beside)) on the same switch."""

    port: Port
    beside: RouterPort
    router: Router

    @property
    def name(self) -> str:
        """The name of the chassisredirect port, which is bound to the active gateway chassis."""
        return f"cr-{self.beside.name}"

    def shows(self, address: Address) -> bool:
        """Return whether the router serves the address to the outside. A listen address inside a NAT subnet is not exposed."""
        return address in self.router.answers and (self.is_routable(address) or not self.has_inside(address))

    def is_routable(self, address: Address) -> bool:
        """Return whether the outside can have a route to an internal address: it is not behind SNAT, and the uplink has its address family."""
        families = {each.version for each in self.beside.interfaces} | {
            prefix.version for prefix, _hop in self.router.routes if not prefix.prefixlen
        }
        return address.version in families and not self.router.hides(address)

    def leads_to(self, address: Address) -> bool:
        """Return whether the router has a route to the address, other than its default route."""
        return self.has_inside(address) or any(prefix.prefixlen and address in prefix for prefix, _hop in self.router.routes)

    def has_inside(self, address: Address) -> bool:
        return any(port.is_on_link(address) for port in self.router.ports if port != self.beside and not port.peer)


@dataclass
class Topology:
    """The logical topology, indexed by name."""

    ports: dict[str, Port]
    # Network names, by switch name.
    switches: dict[str, str]
    # The router ports attached to each switch.
    gateways: dict[str, list[RouterPort]]
    routers: list[Router]
    # The listeners of the load balancers that are attached to each switch.
    balancing: dict[str, list[Listener]] = field(default_factory=dict)
    # ACL names, by the external_ids value on their rows.
    acls: dict[str, str] = field(default_factory=dict)
    # Switch and router names, by UUID.
    names: dict[str, str] = field(default_factory=dict)
    # Stored resource configurations as JSON, keyed by "network NAME" or "ACL NAME".
    intents: dict[str, str] = field(default_factory=dict)
    # The stored options of each uplink.
    uplinks: dict[str, dict] = field(default_factory=dict)
    # Port names, by port group name.
    groups: dict[str, list[str]] = field(default_factory=dict)
    # Pairs of a switch port and the router port attached to it, by router port name.
    entrances: dict[str, tuple[Port, RouterPort]] = field(default_factory=dict)
    # The ports that hosts publish, by address, protocol and port.
    published: dict[tuple[Address, str, int | None], Listener] = field(default_factory=dict)
    # The listen addresses of forwards and load balancers, including those that have no target.
    listen_addresses: set[Address] = field(default_factory=set)
    # The listen addresses by their qualified DNS names.
    listen_names: dict[str, set[Address]] = field(default_factory=dict)
    # DHCP options, by UUID.
    leases: dict[str, dict[str, str]] = field(default_factory=dict)

    @cached_property
    def members(self) -> dict[str, list[Port]]:
        """Return the ports of each switch."""
        found: dict[str, list[Port]] = {switch: [] for switch in self.switches}
        for _name, port in sorted(self.ports.items()):
            found[port.switch].append(port)
        return found

    @cached_property
    def opaque(self) -> dict[str, list[Port]]:
        """The opaque ports of the switches that have any."""
        return {switch: some for switch, ports in self.members.items() if (some := [port for port in ports if port.is_opaque])}

    @cached_property
    def instances(self) -> dict[str | None, list[Port]]:
        """The NICs of each instance."""
        found: dict[str | None, list[Port]] = {}
        for _name, port in sorted(self.ports.items()):
            if port.instance:
                found.setdefault(port.instance, []).append(port)
        return found

    @cached_property
    def holders(self) -> dict[Address, list[Port]]:
        """The ports by IP address. Networks with overlapping subnets can have several for one address."""
        found: dict[Address, list[Port]] = {}
        for _name, port in sorted(self.ports.items()):
            for address in port.addresses:
                found.setdefault(address, []).append(port)
        return found

    @cached_property
    def sharers(self) -> dict[Address, list[Port]]:
        """The NICs by shared address."""
        found: dict[Address, list[Port]] = {}
        for _name, port in sorted(self.ports.items()):
            for address in port.shared:
                found.setdefault(address, []).append(port)
        return found

    @cached_property
    def router_macs(self) -> dict[str, str]:
        """The MAC addresses of router ports, by the name of the attached switch port."""
        return {port.name: beside.mac for port, beside in self.entrances.values()}

    @cached_property
    def _routers_by_port(self) -> dict[str, Router]:
        return {port.name: router for router in self.routers for port in router.ports}

    @cached_property
    def doors(self) -> list[Door]:
        return [
            Door(port, beside, self._routers_by_port[beside.name])
            for _name, port in sorted(self.ports.items())
            if port.kind == LOCALNET
            for beside in self.gateways.get(port.switch, ())
        ]

    @cached_property
    def _doors_between(self) -> dict[frozenset[str], Door]:
        return {frozenset((f"router {door.router.name}", f"uplink {door.port.network}")): door for door in self.doors}

    def doors_on(self, path: tuple[str, ...]) -> list[Door]:
        """Return the gateways that a path crosses. The elements of the path are values of C(names)."""
        return [door for step in zip(path, path[1:]) if (door := self._doors_between.get(frozenset(step)))]

    @cached_property
    def listeners(self) -> list[Listener]:
        """The listeners of all routers and switches."""
        return list(
            dict.fromkeys(each for some in (*(router.listeners for router in self.routers), *self.balancing.values()) for each in some)
        )

    @cached_property
    def routed(self) -> dict[Address, list[Prefix]]:
        """The prefixes of static routes, by next hop."""
        found: dict[Address, list[Prefix]] = {}
        for prefix, hop in dict.fromkeys(route for router in self.routers for route in router.routes):
            found.setdefault(hop, []).append(prefix)
        return found

    def doors_to(self, address: Address) -> list[Door]:
        """Return the gateways through which the outside can send to an address. Anycast and overlapping subnets have several."""
        if answering := [door for door in self.doors if door.shows(address)]:
            return answering
        exposed = [door for door in self.doors if door.is_routable(address)]
        return [door for door in exposed if door.has_inside(address)] or [door for door in exposed if self._routes_inward(door, address)]

    def neighbor_door(self, source: Address, target: Address, port: Port | None) -> Door | None:
        """Return the gateway that a host on the uplink can use as its next hop to an unexposed address. The target's own router comes first."""
        own = set(self.gateways.get(port.switch, ())) if port else set()
        doors = [door for door in self.doors if door.beside.is_on_link(source) and door.leads_to(target)]
        return min(doors, key=lambda door: own.isdisjoint(door.router.ports)) if doors and not self.doors_to(target) else None

    def lacks_route(self, port: Port, address: Address) -> bool:
        """Return whether the port's network has a router, and none that leads to the address, either inside OVN or through an uplink."""
        routers = [self._routers_by_port[each.name] for each in self.gateways.get(port.switch, ()) if each.name in self._routers_by_port]
        for router in routers:
            exits = [door.beside for door in self.doors if door.router is router]
            hops = [hop for prefix, hop in router.routes if address in prefix]
            is_routed_inside = any(not any(each.is_on_link(hop) for each in exits) for hop in hops)
            if is_routed_inside or any(each.is_on_link(address) for each in router.ports) or (exits and self.doors_to(address)):
                return False
        return bool(routers)

    def _routes_inward(self, door: Door, address: Address) -> bool:
        """Return whether a gateway has a static route to the address that the outside can be assumed to use."""
        return any(
            prefix.prefixlen and address in prefix and not door.beside.is_on_link(hop) and not self._is_private(address)
            for prefix, hop in door.router.routes
        )

    def _is_private(self, address: Address) -> bool:
        return any(address in prefix for prefix in self._private_prefixes)

    @cached_property
    def _private_prefixes(self) -> list[Prefix]:
        """The subnets behind SNAT or in a network without an uplink, and the internal routes of the NICs in them. The outside has no route to these."""
        hidden = [prefix for router in self.routers for prefix in router.hidden if prefix.prefixlen]
        hidden += [
            each.network
            for switch, name in self.switches.items()
            if f"network {name}" in self.intents and json.loads(self.intents[f"network {name}"]).get("network") in (None, "none")
            for router in self.gateways.get(switch, ())
            for each in router.interfaces
        ]
        internal = [
            text
            for hop in self.routed
            if hop in self.holders and any(hop in prefix for prefix in hidden)
            for port in self.holders[hop]
            for text in json.loads(port.intent or "{}").get(f"ipv{hop.version}_routes") or ()
        ]
        return [*hidden, *_read(_prefix, internal)]

    @cached_property
    def _transits(self) -> list[Door]:
        """The ports of other sites, each with a local router on the same transit switch."""
        return [
            Door(port, beside, router)
            for _name, port in sorted(self.ports.items())
            if port.kind == REMOTE
            for beside in self.gateways.get(port.switch, ())
            for router in self.routers
            if beside in router.ports
        ]

    def transit_between(self, source: Address, target: Address) -> Door | None:
        """Return the transit switch port through which an address of another site sends to a local address, if there is one."""
        for each in self._transits:
            back, onward = ({hop for prefix, hop in each.router.routes if address in prefix} for address in (source, target))
            if any(map(each.beside.is_on_link, back)) and (onward or each.has_inside(target)):
                return each
        return None

    def localnet(self, port: Port) -> Port | None:
        """Return the localnet port that bridges a port's switch to a physical network, if there is one."""
        return next((each for each in self.members[port.switch] if each.kind == LOCALNET), None)

    def is_bridged(self, address: Address, port: Port | None) -> bool:
        """Return whether the port has this address directly on a physical network."""
        return bool(port and address in (*port.addresses, *(port.shared if port.provider else ())) and self.localnet(port))

    def expects_snat(self, port: Port, version: int) -> bool:
        """Return whether the stored configuration of a port's network enables NAT for an address family."""
        return json.loads(self.intents.get(f"network {port.network}", "{}")).get(f"ipv{version}_nat") is True

    def is_routed_to(self, address: Address, port: Port) -> bool:
        """Return whether a static route, other than a default route, sends the address to this port."""
        return any(prefix.prefixlen and address in prefix for hop in port.addresses for prefix in self.routed.get(hop, ()))

    def routed_ports(self, address: Address) -> list[Port]:
        """Return the instance ports to which a static route sends the address."""
        return [
            port for hop in self.routed for port in self.holders.get(hop, ()) if port.kind == NORMAL and self.is_routed_to(address, port)
        ]

    def slaac(self, port: Port) -> list[Address]:
        """Return the addresses that a NIC configures by SLAAC in addition to its assigned ones."""
        if not (port.instance and port.mac) or port.network in self._stateful_networks:
            return []
        subnets = [
            each.network for router in self.gateways.get(port.switch, ()) for each in router.interfaces if each.network.prefixlen == 64
        ]
        return [address for subnet in subnets if (address := eui64(port.mac, subnet)) not in port.addresses]

    @cached_property
    def _stateful_networks(self) -> set[str]:
        return {name for name in self.switches.values() if json.loads(self.intents.get(f"network {name}", "{}")).get("ipv6_dhcp_stateful")}

    def unlisted(self, port: Port) -> list[Address]:
        """Return the addresses for which a NIC answers ARP or ND, although its port does not list them."""
        return [*([port.link_local] if port.link_local else []), *port.shared, *self.slaac(port)]

    def serves(self, port: Port, address: Address) -> bool:
        """Return whether the address is assigned to the port, shared with it or routed to it."""
        return address in port.addresses or address in port.shared or self.is_routed_to(address, port)

    def uplink_families(self, port: Port) -> set[int]:
        """Return the address families in which a port's network has an uplink address."""
        if port.provider:
            return {address.version for address in port.addresses}
        beside = set(self.gateways.get(port.switch, ()))
        return {interface.version for door in self.doors if beside & set(door.router.ports) for interface in door.beside.interfaces}

    def is_answered(self, address: Address) -> bool:
        """Return whether the address belongs to a router, a NAT rule or a load balancer."""
        return address in self._answered

    @cached_property
    def _answered(self) -> set[Address]:
        return {each.address for each in self.listeners}.union(self.listen_addresses, *(router.answers for router in self.routers))

    def switch_backends(self, switch: str, address: Address, protocol: str, port: int | None) -> tuple[tuple[Address, int | None], ...]:
        """Return the backends among which a switch balances a connection. A VIP with a port takes precedence over one without."""
        found = {
            each.port: each.backends
            for each in self.balancing.get(switch, ())
            if each.address == address and each.protocol in ("", protocol)
        }
        return found.get(port) or found.get(None, ())

    def next_hop(self, port: Port, source: Address, target: Address, owner: Port | None) -> str | None:
        """Return the destination MAC address that an instance uses: a neighbor's or the router's, or None. C(owner) is the target's port."""
        routers = self.gateways.get(port.switch, [])
        holders = [owner] if owner and target in self.unlisted(owner) else self.holders.get(target, [])
        near = next((each for each in holders if each.switch == port.switch), None)
        if near and (not routers or target in LINK_LOCAL or any(each.is_on_link(target) for each in routers)):
            return near.mac
        return next((each.mac for each in routers if each.is_on_link(source)), routers[0].mac if routers else None)


def read_topology(tables: Mapping[str, list[dict]]) -> Topology:
    """Build a Topology from the rows of the tables in COLUMNS."""
    router_ports = {row["name"]: _router_port(row) for row in tables["Logical_Router_Port"]}
    switch_ports = {row["_uuid"]: row for row in tables["Logical_Switch_Port"] if not _is_witness(row)}
    acls = _acl_names(tables["Port_Group"])
    members = _members(tables["Port_Group"], acls)
    balancers = _balancers(tables)
    routers = _routers(tables, {row["_uuid"]: router_ports[row["name"]] for row in tables["Logical_Router_Port"]}, balancers)
    found = Topology({}, {}, {}, routers, acls=acls)
    for row in tables["Logical_Router"]:
        found.names[row["_uuid"]] = f"router {row['name']}"
    for row in tables["Port_Group"]:
        found.groups[row["name"]] = sorted(port["name"] for port in _ports_of(row, switch_ports))
    found.intents.update(_intents(tables))
    found.leases = {row["_uuid"]: row["options"] for row in tables["DHCP_Options"]}
    found.uplinks = {entry["name"]: entry for row in tables["Copp"] if (entry := _entry(row, "uplinks", NAMED))}
    found.published = {(each.address, each.protocol, each.port): each for each in _published(tables["Load_Balancer"], balancers)}
    found.listen_addresses.update(_listen_addresses(tables["Load_Balancer"]))
    found.listen_names = _listen_names(tables["Load_Balancer"])
    for switch in tables["Logical_Switch"]:
        if switch["external_ids"].get(OWNER_MARK) == BFD_OWNER:
            continue
        found.balancing[switch["name"] or switch["_uuid"]] = _attached(switch, balancers)
        _add_switch(found, switch, _ports_of(switch, switch_ports), members, router_ports)
    return found


def _router_port(row: dict) -> RouterPort:
    networks = _read(ipaddress.ip_interface, sorted(row["networks"]))
    return RouterPort(row["name"], row["mac"], tuple(networks), row["peer"])


def _is_witness(port: dict) -> bool:
    return port["type"] == "external" and port["name"].endswith(WITNESS_PORT)


def _acl_names(port_groups: Iterable[dict]) -> dict[str, str]:
    """Return the name of each ACL, by the ID that its rows have in external_ids."""
    names = {}
    for row in port_groups:
        stored = _entry(row, "network_acls", NAMED)
        if stored and ACL_MARK in row["external_ids"]:
            names[row["external_ids"][ACL_MARK]] = stored["name"]
    return names


def _ports_of(parent: dict, switch_ports: Mapping[str, dict]) -> list[dict]:
    """Return the rows of the ports of a switch or port group."""
    return [switch_ports[uuid] for uuid in sorted(parent["ports"]) if uuid in switch_ports]


def _listen_addresses(load_balancers: Iterable[dict]) -> Iterable[Address]:
    """Return the addresses of the forwards and load balancers, except those that are published on a host."""
    marks = [row["external_ids"].get(LISTENER_MARK, "") for row in load_balancers if not _host_listener(row)]
    return _read(ipaddress.ip_address, [each.rpartition("/")[2] for each in marks])


def _listen_names(load_balancers: Iterable[dict]) -> dict[str, set[Address]]:
    """Return the addresses of the forwards and load balancers by the qualified form of their dns_names."""
    found: dict[str, set[Address]] = {}
    for row in load_balancers:
        if entry := _entry(row, "network_forwards", WITH_DNS_NAMES) or _entry(row, "network_load_balancers", WITH_DNS_NAMES):
            addresses = set(_read(ipaddress.ip_address, [row["external_ids"].get(LISTENER_MARK, "").rpartition("/")[2]]))
            for label in extra_labels(entry):
                found.setdefault(qualified_name(label, entry["network"]), set()).update(addresses)
    return found


def _add_switch(
    topology: Topology, switch: dict, ports: list[dict], members: Mapping[str, frozenset[str]], router_ports: Mapping[str, RouterPort]
) -> None:
    """Add a switch with its ports and their routers. C(members) has the ACLs of each port, by UUID."""
    stored = _entry(switch, "networks", NAMED) or switch
    network = stored["name"]
    provider = str(stored.get("provider") or "")
    name = switch["name"] or switch["_uuid"]
    topology.names[switch["_uuid"]] = f"network {network}"
    topology.switches[name] = network or name
    for row in ports:
        port = _port(row, name, network, members.get(row["_uuid"], frozenset()), stored)
        topology.ports[port.name] = port
        if port.kind == LOCALNET and not provider:
            topology.names[switch["_uuid"]] = f"uplink {port.network}"
        if port.kind == ROUTER and (router_port := router_ports.get(row["options"].get("router-port"))):
            topology.gateways.setdefault(port.switch, []).append(router_port)
            topology.entrances[router_port.name] = port, router_port


def _balancers(tables: Mapping[str, list[dict]]) -> dict[str, list[Listener]]:
    """Return the listeners of each load balancer and load balancer group, by UUID."""
    found = {
        row["_uuid"]: [
            Listener(
                _kind(row, "load balancer"),
                address,
                tuple(_read(address_and_port, map(str.strip, backends.split(",")))),
                (row["protocol"] or "tcp") if port else "",
                port,
                bool(row["health_check"]),
            )
            for vip, backends in sorted(row["vips"].items())
            for address, port in _read(address_and_port, [vip])
        ]
        for row in tables["Load_Balancer"]
    }
    return {**found, **{row["_uuid"]: _attached(row, found) for row in tables["Load_Balancer_Group"]}}


def _published(rows: Iterable[dict], balancers: Mapping[str, list[Listener]]) -> list[Listener]:
    """Return the DNAT rules that hosts have for published ports."""
    return [
        Listener("published port", address, ((vip.address, vip.port),), vip.protocol, vip.port, host=forward["host"])
        for row in rows
        if (forward := _host_listener(row))
        for address in _read(ipaddress.ip_address, [forward["listen_address"]])
        for vip in balancers[row["_uuid"]]
    ]


def _host_listener(row: dict) -> dict | None:
    """Return the stored configuration of a forward or load balancer that has the option host."""
    return _entry(row, "network_forwards", PUBLISHED) or _entry(row, "network_load_balancers", PUBLISHED)


def _attached(row: dict, balancers: Mapping[str, list[Listener]]) -> list[Listener]:
    return [each for uuid in sorted({*row["load_balancer"], *row.get("load_balancer_group", ())}) for each in balancers.get(uuid, ())]


def _dnat_listeners(nats: Iterable[dict]) -> list[Listener]:
    """Return a listener for each DNAT rule that changes the address. Proxy ARP uses rules that do not."""
    return [
        Listener(_kind(row, "NAT rule"), outer, ((inner.ip, None),))
        for row in nats
        if row["type"] != "snat"
        for outer in _read(ipaddress.ip_address, [row["external_ip"]])
        for inner in _read(ipaddress.ip_interface, [row["logical_ip"]])
        if outer != inner.ip
    ]


def _kind(row: dict, default: str) -> str:
    return "forward" if FORWARD_MARK in row["external_ids"] else default


def _routes(rows: Iterable[dict]) -> tuple[tuple[Prefix, Address], ...]:
    return tuple(
        (prefix, hop)
        for row in rows
        if row["policy"] != "src-ip"
        for prefix in _read(_prefix, [row["ip_prefix"]])
        for hop in _read(ipaddress.ip_address, [row["nexthop"]])
    )


def _prefix(text: str) -> Prefix:
    return ipaddress.ip_network(text, strict=False)


def _read(read: Callable, texts: Iterable[str]) -> Iterator:
    """Parse each string and skip the invalid ones, since any client may have written them."""
    for text in texts:
        with suppress(ValueError):
            yield read(text)


def _entry(row: dict, kind: str, shape: dict) -> dict | None:
    """Return the configuration stored in a row, if it is of this resource type."""
    return recalled(row["external_ids"], shape) if row["external_ids"].get(KIND_MARK) == kind else None


def _intents(tables: Mapping[str, list[dict]]) -> Iterator[tuple[str, str]]:
    for word, kind, table in (
        ("network", "networks", "Logical_Switch"),
        ("ACL", "network_acls", "Port_Group"),
    ):
        for row in tables[table]:
            if entry := _entry(row, kind, NAMED):
                yield f"{word} {entry['name']}", row["external_ids"][CONFIG_MARK]


def _members(groups: Iterable[dict], acls: Mapping[str, str]) -> dict[str, frozenset[str]]:
    """Return the ACL names by port UUID. The per-network port groups of an ACL are skipped."""
    found: dict[str, set[str]] = {}
    for row in groups:
        marks = row["external_ids"]
        if marks.get(ACL_MARK) in acls and ACL_NETWORK_MARK not in marks:
            for port in row["ports"]:
                found.setdefault(port, set()).add(acls[marks[ACL_MARK]])
    return {port: frozenset(names) for port, names in found.items()}


def _port(row: dict, switch: str, network: str, acls: frozenset[str], network_options: Mapping[str, Any]) -> Port:
    provider = str(network_options.get("provider") or "")
    nic = _entry(row, "network_nics", NIC)
    mac, addresses = _addresses([*sorted(row["addresses"]), row["dynamic_addresses"] or ""])
    if nic and provider:  # the port lists only the MAC address
        addresses = list(_read(ipaddress.ip_address, (str(nic.get(f"ipv{version}_address")) for version in (4, 6))))
    if row["type"] == LOCALNET:
        network = row["options"].get("network_name", network)
    return Port(
        row["name"],
        row["type"],
        switch,
        network,
        mac,
        tuple(addresses),
        bool(row["up"]) and row["enabled"] is not False,
        nic["instance"] if nic else None,
        (nic.get("name") or "eth0") if nic else "",
        acls,
        row["external_ids"][CONFIG_MARK] if nic else "",
        row["options"].get("requested-chassis", ""),
        tuple(sorted(row["port_security"])),
        "unknown" in row["addresses"],
        provider,
        bool(nic and sets_filters(nic, network_options)),
        row["dhcpv4_options"],
        row["enabled"] is not False,
    )


def _addresses(texts: Iterable[str]) -> tuple[str | None, list[Address]]:
    """Return the first MAC address and all IP addresses (ovn-nb(5), Logical_Switch_Port:addresses)."""
    words = [word for text in texts for word in text.split()]
    return next((word for word in words if word.count(":") == 5 and len(word) == 17), None), list(_read(ipaddress.ip_address, words))


def _routers(tables: Mapping[str, list[dict]], ports: Mapping[str, RouterPort], balancers: Mapping[str, list[Listener]]) -> list[Router]:
    nats = {row["_uuid"]: row for row in tables["NAT"]}
    routes = {row["_uuid"]: row for row in tables["Logical_Router_Static_Route"]}
    found = []
    for row in tables["Logical_Router"]:
        own = [ports[each] for each in sorted(row["ports"]) if each in ports]
        translations = [nats[each] for each in sorted(row["nat"]) if each in nats]
        listeners = (*_attached(row, balancers), *_dnat_listeners(translations))
        answers = {interface.ip for port in own for interface in port.interfaces}
        answers |= set(_read(ipaddress.ip_address, (nat["external_ip"] for nat in translations)))
        answers |= {each.address for each in listeners}
        # The external address of a NIC does not hide it in a network without NAT.
        hiding = (nat for nat in translations if nat["type"] == "snat" and NIC_MARK not in nat["external_ids"])
        hidden = tuple(_read(ipaddress.ip_network, (nat["logical_ip"] for nat in hiding)))
        static = _routes(routes[each] for each in sorted(row["static_routes"]) if each in routes)
        snats = tuple(
            (prefix, outer)
            for nat in translations
            if nat["type"] != "dnat"
            for prefix in _read(_prefix, [nat["logical_ip"]])
            for outer in _read(ipaddress.ip_address, [nat["external_ip"]])
        )
        found.append(Router(row["name"], tuple(own), frozenset(answers), hidden, static, listeners, snats))
    return found
