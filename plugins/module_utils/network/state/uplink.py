# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An uplink as a document describes it: LXD's keys of networks of type physical and bridge, with underscores."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from ipaddress import ip_interface

from ...model import values
from ...model.vlans import vlan_range
from ..base import forms
from ..base.addresses import Address, Prefix, Range, free, in_subnet, lies_in, parse_range
from ..base.names import shared_switch_name
from ..base.reading import Reading
from .managed_bridge import ManagedBridge, read_managed_bridge

PHYSICAL, BRIDGE = "physical", "bridge"
L2PROXY, ROUTED = "l2proxy", "routed"
NONE = "none"
MTU_RANGE = range(576, 65536)
VLAN_RANGE = range(1, 4095)


@dataclass(frozen=True)
class Gateway:
    """The next hop of an uplink, and the subnet of the routers' addresses. A hosting provider's gateway can be outside that subnet."""

    ip: Address
    network: Prefix

    def __str__(self) -> str:
        return f"{self.ip}/{self.network.prefixlen}"

    @property
    def is_off_subnet(self) -> bool:
        return self.ip not in self.network


@dataclass(frozen=True)
class UplinkSide:
    """One address family of an uplink: its gateway, the addresses that routers may take, and what is routed to it."""

    gateway: Gateway | None
    ranges: tuple[Range, ...] = ()
    routes: tuple[Prefix, ...] = ()
    anycast: bool = False
    hwaddr: str | None = None
    # What a DHCP server of the uplink hands out.
    leased: tuple[Range, ...] = ()

    def routed(self, prefix: Prefix) -> bool:
        """Whether a prefix lies in what is routed to the uplink."""
        return any(lies_in(prefix, each) for each in self.routes)


@dataclass(frozen=True)
class Uplink:
    """What networks reach the outside through."""

    name: str
    sides: dict[int, UplinkSide]
    nameservers: tuple[Address, ...] = ()
    ingress_mode: str = L2PROXY
    options: dict = field(default_factory=dict, compare=False)
    bridge: ManagedBridge | None = field(default=None, compare=False)

    @property
    def identity(self) -> tuple:
        return (self.name,)

    @property
    def is_routed(self) -> bool:
        """Whether the outside has routes to addresses behind the routers; else routers answer for these addresses."""
        return self.ingress_mode == ROUTED

    @property
    def is_unattached(self) -> bool:
        """Whether the hosts have no interface for it."""
        return self.options.get("parent") == NONE and self.options.get("type") != BRIDGE

    @property
    def shared_switch(self) -> str | None:
        """The name of the external switch of all its networks, or None if each network has its own."""
        return shared_switch_name(self.name) if self.options.get("shared_switch") else None

    @property
    def tagged_vlans(self) -> set[int]:
        """The VLANs that it carries with their tags. A Linux bridge strips the tag of VLAN 1 by default, which would expose an inner one."""
        return {vlan for text in self.options.get("vlan_tagged") or () for vlan in vlan_range(text)} - {0, 1, self.options.get("vlan")}

    def anycast(self, version: int) -> bool:
        """Whether several networks may have the same outside addresses of a family."""
        return self.is_routed and self.sides[version].anycast

    def resolvers(self) -> list[Address]:
        """The name servers that instances are given: the uplink's own, else its gateways."""
        gateways = [side.gateway for side in self.sides.values() if side.gateway]
        return list(self.nameservers) or [each.ip for each in gateways if not (each.is_off_subnet and each.ip.version == 6 and each.ip.is_link_local)]


def read_uplink(reading: Reading, entries: dict | None = None) -> Uplink:
    """The uplink of an entry; what is wrong with it goes to the reading."""
    reading.judged("name", forms.physical_network, reading.get("name"))
    _read_link(reading)
    sides = {version: _side(reading, version) for version in (4, 6)}
    uplink = Uplink(
        name=reading.get("name"),
        sides=sides,
        nameservers=tuple(_list(reading, "dns_nameservers", forms.address)),
        ingress_mode=reading.get("ovn_ingress_mode", L2PROXY),
        options=reading.options,
        bridge=read_managed_bridge(reading, {version: ip_interface(str(side.gateway)) if side.gateway else None for version, side in sides.items()}),
    )
    one, two = (_gateway_option(reading, version) for version in (4, 6))
    if all((reading.get(option) or NONE) == NONE for option in (one, two)):
        reading.fault("", f"uplink {uplink.name} has neither {one} nor {two}. Set at least one of them.")
    return uplink


def _read_link(reading: Reading) -> None:
    """What only the hosts need."""
    _list(reading, "vlan_tagged", vlan_range)
    for option, allowed, unit in (("mtu", MTU_RANGE, " bytes"), ("vlan", VLAN_RANGE, "")):
        if reading.get(option) is not None:
            reading.checked(option, forms.within, reading.get(option), allowed, unit)


def _gateway_option(reading: Reading, version: int) -> str:
    return f"ipv{version}_{'address' if reading.get('type') == BRIDGE else 'gateway'}"


def _side(reading: Reading, version: int) -> UplinkSide:
    _refuse_keys_of_the_other_type(reading, version)
    option = _gateway_option(reading, version)
    text = reading.get(option)
    gateway = _gateway(reading, version)
    ranges = _ranges(reading, f"ipv{version}_ovn_ranges", version, gateway)
    leased = _ranges(reading, f"ipv{version}_dhcp_ranges", version, gateway)
    # A physical uplink needs ranges only once it has a router (network/check.py).
    if version == 4 and gateway and reading.get("type") == BRIDGE and not reading.get("ipv4_ovn_ranges"):
        reading.fault("ipv4_ovn_ranges", (
            f"this option is required with {option}. Set it to the uplink addresses that the networks' routers may use."
        ))
    if not text and ranges:
        reading.fault(f"ipv{version}_ovn_ranges", (
            f"requires {option}; without it, routers get no IPv{version} address on the uplink. Set {option} too."
        ))
    if _assigns_addresses(reading, version):
        _check_apart(reading, version, ranges, leased)
    _check_usable(reading, ranges, gateway)
    if version == 6 and gateway and not ranges:
        reading.warn_unless("ipv6_ovn_ranges", _may_choose, gateway)
    return UplinkSide(
        gateway,
        tuple(each for _where, each in ranges),
        tuple(_list(reading, f"ipv{version}_routes", forms.prefix, version)),
        bool(reading.get(f"ipv{version}_routes_anycast")),
        _hwaddr(reading, version, text),
        tuple(each for _where, each in leased),
    )


def _gateway(reading: Reading, version: int) -> Gateway | None:
    option, subnet_option = _gateway_option(reading, version), f"ipv{version}_subnet"
    text, subnet = reading.get(option) or NONE, None
    if given := reading.get(subnet_option):
        if text == NONE or reading.get("type") == BRIDGE:
            reading.fault(subnet_option, f"{given} needs an uplink of type physical with ipv{version}_gateway. Set those, or remove this option.")
        else:
            subnet = reading.checked(subnet_option, _router_subnet, given, version)
    if text == NONE or not (interface := reading.checked(option, forms.interface, text, version)):
        return None
    reading.judged(option, forms.on_link, interface)
    return Gateway(interface.ip, subnet or interface.network)


def _router_subnet(text: str, version: int) -> Prefix:
    subnet = forms.prefix(text, version)
    if subnet.num_addresses == 1:
        raise ValueError(f"{text} is a single address. Use {subnet.supernet()}, and list only your address in ipv{version}_ovn_ranges.")
    forms.on_link(ip_interface(f"{subnet[1]}/{subnet.prefixlen}"))
    return subnet


def _refuse_keys_of_the_other_type(reading: Reading, version: int) -> None:
    bridge = reading.get("type") == BRIDGE
    other = f"ipv{version}_{'gateway' if bridge else 'address'}"
    if reading.get(other) is not None:
        mine = _gateway_option(reading, version)
        kind = BRIDGE if bridge else PHYSICAL
        reading.fault(other, f"an uplink of type {kind} does not support this option. Set its gateway with {mine} instead.")


def _hwaddr(reading: Reading, version: int, gateway: str | None) -> str | None:
    option = f"ipv{version}_gateway_hwaddr"
    text = reading.get(option)
    if not text:
        return None
    if not gateway or gateway == NONE:
        reading.fault(option, (
            f"this option sets the MAC address of the gateway, but the uplink has no gateway. Set {_gateway_option(reading, version)}."
        ))
    return reading.checked(option, values.unicast_mac, text)


def _ranges(reading: Reading, option: str, version: int, gateway: Gateway | None) -> list[tuple[str, Range]]:
    """Each range with the name under which it can be at fault."""
    found = []
    for where, text in reading.items(option):
        each = reading.checked(where, parse_range, text, version)
        if each and gateway:
            each = in_subnet(each, gateway.network)
        if each and gateway and not (each.first in gateway.network and each.last in gateway.network):
            hint = "" if reading.get("type") == BRIDGE else f" If the gateway is not in the subnet of these addresses, set ipv{version}_subnet to that subnet."
            reading.fault(where, f"{text} is outside the uplink's subnet {gateway.network}. Use addresses inside that subnet.{hint}")
        elif each:
            found.append((where, each))
    return found


def _check_usable(reading: Reading, ranges: list[tuple[str, Range]], gateway: Gateway | None) -> None:
    for where, each in ranges if gateway else ():
        reading.warn_unless(where, _usable, each, gateway)


def _usable(each: Range, gateway: Gateway) -> None:
    if next(free([each], {gateway.ip}, gateway.network), None) is None:
        raise ValueError(
            f"the range {each} contains no host address other than the gateway {gateway}, so no router can use it. Choose another range."
        )


def _may_choose(gateway: Gateway) -> None:
    """Without ranges a router's address follows from its Ethernet address."""
    if gateway.network.prefixlen > 64:
        raise ValueError(
            f"an address range is required, because the prefix of the gateway {gateway} is longer than /64 and routers cannot derive an "
            "address in it. Set this option to the uplink addresses that routers may use."
        )


def _assigns_addresses(reading: Reading, version: int) -> bool:
    """Return whether a DHCP server uses the DHCP ranges. Only a managed bridge is known not to."""
    return not reading.get("managed") or reading.get(f"ipv{version}_dhcp", True) and (version == 4 or reading.get("ipv6_dhcp_stateful", False))


def _check_apart(reading: Reading, version: int, ranges: list[tuple[str, Range]], leased: list[tuple[str, Range]]) -> None:
    for where, mine in ranges:
        for _where, theirs in leased:
            if theirs.first in mine or mine.first in theirs:
                reading.fault(where, (
                    f"the range {mine} overlaps {theirs} of ipv{version}_dhcp_ranges, whose addresses a DHCP server assigns. "
                    "Use ranges that do not overlap."
                ))


def _list(reading: Reading, option: str, read: Callable, *args) -> list:
    found = [reading.checked(where, read, text, *args) for where, text in reading.items(option)]
    return [each for each in found if each is not None]
