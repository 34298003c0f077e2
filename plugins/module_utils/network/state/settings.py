# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A network as a document describes it, with every default filled in."""

from __future__ import annotations

from dataclasses import dataclass, field

from ..base.addresses import Address, Interface, Prefix, Range
from ..base.names import Names
from .uplink import Uplink

LXD, INCUS = "lxd", "incus"
DNAT_AND_SNAT, ARP_PROXY = "dnat_and_snat", "arp_proxy"
# The first release that applies arp_proxy to requests from a localnet port.
UPLINK_ARP_PROXY = (23, 6)
ETHERNET_MTU = 1500
IPV6_MIN_MTU = 1280
MTU_RANGE = range(68, 16385)
# Geneve with OVN's option, UDP, IP and the inner Ethernet header, by the family of the tunnels' addresses.
OVERHEAD = {4: 58, 6: 78}
# ESP in transport mode with AES-GCM adds 34 to 37 bytes.
IPSEC_OVERHEAD = 40


@dataclass(frozen=True)
class Side:
    """One address family of a network."""

    version: int
    interface: Interface | None
    dhcp: bool
    nat: bool
    ranges: tuple[Range, ...] = ()
    # Instances reach each other through the router only.
    l3only: bool = False
    nat_address: Address | None = None
    # Whether NAT covers the internal routes of NICs. None leaves that to nic/route_nat.py.
    nat_routes: bool | None = None

    @property
    def subnet(self) -> Prefix | None:
        return self.interface.network if self.interface else None

    @property
    def router(self) -> Address | None:
        return self.interface.ip if self.interface else None

    @property
    def port(self) -> str:
        """The address as the router's port has it: alone, when the subnet shall not be on the link."""
        return f"{self.router}/{self.interface.max_prefixlen}" if self.interface and self.l3only else str(self.interface)


@dataclass(frozen=True)
class Lease:
    """What DHCPv4 tells beside addresses and names: for how long, and the ways out."""

    seconds: int = 3600
    # None: no default route.
    gateway: Address | None = None
    routes: tuple[tuple[Prefix, Address], ...] = ()


@dataclass(frozen=True)
class Default:
    """What becomes of a packet that no ACL names. The action is None unless the network sets it."""

    action: str | None = None
    logged: bool = False


@dataclass(frozen=True)
class ExternalPort:
    """An interface of one host that is joined to the network."""

    chassis: str
    name: str
    parent: str | None = None
    vlan: int | None = None


@dataclass(frozen=True)
class Settings:
    """A network with every default filled in."""

    name: str
    names: Names
    sides: dict[int, Side]
    uplink: Uplink | None
    mac: str
    mtu: int
    domain: str
    search: tuple[str, ...]
    stateful: bool
    fixed: dict[int, Address]
    flavor: str = LXD
    # The uplink whose physical network the instances join directly. Such a network has no C(uplink), subnets or router of its own.
    provider: Uplink | None = None
    # Those that join its gateways, those that leave them, and whether the last ones may.
    chassis: tuple[str, ...] = ()
    chassis_absent: tuple[str, ...] = ()
    may_have_no_chassis: bool = False
    # None keeps the stored list.
    chassis_standby: tuple[str, ...] | None = None
    chassis_witnesses: tuple[str, ...] | None = None
    chassis_last: tuple[str, ...] | None = None
    # Those that shall be the gateway before all others, the first of them first.
    chassis_order: tuple[str, ...] = ()
    nameservers: tuple[Address, ...] = ()
    dns_mode: str = "managed"
    dns_mapped: bool | None = None
    advertised: bool = True
    lease: Lease = Lease()
    # Additional DHCP options in OVN's syntax, by IP version.
    dhcp_options: dict[int, dict[str, str]] = field(default_factory=dict)
    # Whether an option asks for DHCPv6. Its replies can leak memory (CVE-2026-5367), and SLAAC does not need them.
    wants_dhcpv6: bool = False
    # None: as OVN does it unasked.
    snooping: bool | None = None
    relay: bool | None = None
    # How routers answer on the uplink for addresses behind them.
    l2proxy: str = DNAT_AND_SNAT
    # Whether machines on an uplink may route to its private addresses, also through a peer.
    allows_direct_routing: bool = False
    external_ports: tuple[ExternalPort, ...] = ()
    # The names of the logical ports of its tunnels.
    tunnel_ports: tuple[str, ...] = ()
    # The rate limit for logging the default actions.
    log_rate: int | None = None
    # The default for its NICs. None permits random IPv6 addresses besides their own.
    port_security: bool | None = None
    acls: tuple[str, ...] = ()
    defaults: dict[str, Default] = field(default_factory=dict)
    # Address families whose subnet is still to be chosen.
    auto: frozenset[int] = frozenset()
    options: dict = field(default_factory=dict, compare=False)

    @property
    def identity(self) -> tuple:
        return (self.name,)

    @property
    def is_incus(self) -> bool:
        return self.flavor == INCUS

    @property
    def has_router(self) -> bool:
        """A network that reaches no other and has no addresses is a switch alone."""
        return bool(self.subnets() or self.uplink)

    @property
    def secures_nics(self) -> bool:
        """Whether its NICs have port security unless they opt out. Without a subnet, the network does not know their addresses."""
        if self.port_security is not None:
            return self.port_security
        return not self.provider and bool(self.subnets() or self.auto)

    @property
    def has_gateway(self) -> bool:
        """Whether chassis can be its gateway. For Incus none can where the hosts have no interface for the uplink."""
        return self.uplink is not None and not (self.is_incus and self.uplink.is_unattached)

    @property
    def shared_switch(self) -> str | None:
        """The name of the uplink's switch, if the network uses that instead of an external switch of its own."""
        return self.uplink.shared_switch if self.uplink else None

    @property
    def external_switch_port(self) -> str:
        """The name of the switch port that attaches the router to the uplink."""
        return f"{self.shared_switch}-lsp-router-{self.names.base}" if self.shared_switch else self.names.external_switch_port

    @property
    def proxy(self) -> str | None:
        """How the router answers on the uplink for addresses behind it; None where nobody asks it: the outside has routes."""
        # One port with arp_proxy would make the standby gateways answer for all routers on a shared switch.
        method = DNAT_AND_SNAT if self.shared_switch else self.l2proxy
        return method if self.uplink and not self.uplink.is_routed else None

    @property
    def may_translate_public_routes(self) -> bool:
        """Whether NAT also covers the routes of NICs that overlap the uplink's routes, and so may enclose public addresses."""
        return any(side.nat_routes for side in self.sides.values())

    @property
    def addressing(self) -> tuple:
        """What the addresses of its NICs follow from."""
        return self.flavor, self.stateful, self.sides

    @property
    def advertises_externally(self) -> bool:
        """Whether router advertisements reach machines outside OVN."""
        return bool(self.advertised and self.sides[6].subnet and self.host_ports())

    def has_exit(self, version: int) -> bool:
        """Return whether the network's uplink has a gateway in an IP version."""
        uplink = self.uplink or self.provider
        return bool(uplink and uplink.sides[version].gateway)

    def host_ports(self) -> list[str]:
        """Return the names of the logical ports of external interfaces and tunnels."""
        return [*(self.names.external_port(each.chassis, each.name) for each in self.external_ports), *self.tunnel_ports]

    def subnets(self) -> list[Prefix]:
        return [side.subnet for side in self.sides.values() if side.subnet]

    def instance_subnet(self, version: int) -> Prefix | None:
        """Return the subnet that contains the instances' addresses: the network's own, or that of its provider."""
        gateway = self.provider.sides[version].gateway if self.provider else None
        return gateway.network if gateway else self.sides[version].subnet

    def resolvers(self) -> list[Address]:
        """The name servers that instances are given: the network's own, else the uplink's.

        A network without an uplink, and each family for which Incus' uplink has none, gets the router: OVN answers there.
        """
        if self.nameservers:
            return list(self.nameservers)
        if self.provider:
            return self.provider.resolvers()
        servers = self.uplink.resolvers() if self.uplink else []
        if self.uplink and not self.is_incus:
            return servers
        missing = {4, 6} - {server.version for server in servers}
        return servers + [side.router for side in self.sides.values() if side.version in missing and side.router]

    def dhcpv6(self) -> bool:
        return self.wants_dhcpv6 and 6 in autoconfigured(self)


def autoconfigured(settings: Settings) -> list[int]:
    """Return the IP versions in which instances learn an address from the network, through DHCP or SLAAC."""
    sides = settings.sides.values()
    return [side.version for side in sides if side.dhcp and side.subnet and side.subnet.prefixlen <= 64]


def served(settings: Settings) -> list[int]:
    """The address families in which instances get a DHCP row."""
    return [version for version in autoconfigured(settings) if version == 4 or settings.wants_dhcpv6]


def overlay_mtu(underlay: int | None, encap: Address | None, ipsec: bool = False) -> int:
    """What the tunnels leave of the MTU of the hosts' interfaces, and no more than Ethernet's own."""
    overhead = OVERHEAD[encap.version if encap else 4] + (IPSEC_OVERHEAD if ipsec else 0)
    return min(ETHERNET_MTU, (underlay or ETHERNET_MTU) - overhead)
