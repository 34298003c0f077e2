# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reading the options of a network: LXD's keys with underscores. What is wrong with them is noted, each at its path."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress

from ...errors import Lack
from ...model import values
from ..acl.log_meter import read_log_rate
from ..base import forms
from ..base.addresses import Address, Prefix, in_subnet, last_usable, parse_range, stable_mac
from ..base.names import Names, base_name
from ..base.reading import Reading
from ..nic.dhcp import read_dhcp_options
from ..state.reserves import RESERVE_OPTIONS
from ..state.settings import (
    DNAT_AND_SNAT,
    IPV6_MIN_MTU,
    LXD,
    MTU_RANGE,
    OVERHEAD,
    Default,
    ExternalPort,
    Lease,
    Settings,
    Side,
    overlay_mtu,
)
from ..state.uplink import Uplink
from .provider import as_provider

ISOLATED = "none"
AUTO = "auto"
DEFAULT_DOMAIN = "ovn"
UNDERLAY_RANGE = range(MTU_RANGE.start + max(OVERHEAD.values()), 65537)
TUNNEL_RANGES = {"port": range(65536), "id": range(2**24), "ttl": range(256)}
# What a task says of hosts and not of the network: it is not remembered.
PASSING = ("chassis", "chassis_absent", *RESERVE_OPTIONS)


def read_network(reading: Reading, entries: dict | None = None) -> Settings:
    """The network of an entry; what is wrong with it goes to the reading. C(entries) holds the uplinks, by identity."""
    return _NetworkReader(reading, (entries or {}).get("uplinks", {})).read()


def uplink_of(reading: Reading) -> str | None:
    """The name of the uplink that a network is on."""
    name = reading.get("network") or ISOLATED
    return reading.get("provider") or (None if name == ISOLATED else name)


class _NetworkReader:
    def __init__(self, reading: Reading, uplinks: dict[tuple, Uplink]):
        self.reading = reading
        self.uplinks = uplinks
        self.get = reading.get

    def read(self) -> Settings:
        self.reading.judged("name", values.filled, self.get("name"))
        names = Names(self.reading.checked("base_name", self._base) or "")
        uplink = self._uplink()
        sides = {version: self._side(version, uplink) for version in (4, 6)}
        domain = self._checked("dns_domain", forms.domain) or DEFAULT_DOMAIN
        settings = Settings(
            name=self.get("name"),
            names=names,
            sides=sides,
            uplink=uplink,
            mac=self._mac(names),
            mtu=self._mtu(),
            domain=domain,
            search=tuple(self._list("dns_search", forms.domain)) or (domain,),
            stateful=bool(self.get("ipv6_dhcp_stateful")),
            fixed=self._fixed(),
            flavor=self.get("flavor", LXD),
            chassis=self._chassis("chassis"),
            chassis_absent=self._chassis("chassis_absent"),
            may_have_no_chassis=self.get("chassis") == [],
            chassis_standby=None if self.get("chassis_standby") is None else self._chassis("chassis_standby"),
            chassis_witnesses=None if self.get("chassis_witnesses") is None else self._chassis("chassis_witnesses"),
            chassis_last=None if self.get("chassis_last") is None else self._chassis("chassis_last"),
            chassis_order=self._chassis("chassis_order"),
            nameservers=tuple(self._list("dns_nameservers", forms.address)),
            dns_mode=self.get("dns_mode", "managed"),
            dns_mapped=self.get("dns_ipv4_mapped"),
            advertised=self.get("ipv6_ra", True),
            lease=self._lease(sides[4]),
            dhcp_options={version: read_dhcp_options(self.reading, version) for version in (4, 6)},
            wants_dhcpv6=any(self.get(option) for option in ("ipv6_dhcp", "ipv6_dhcp_stateful", "ipv6_dhcp_options")),
            snooping=self.get("bridge_multicast_snooping"),
            relay=self.get("bridge_multicast_relay"),
            l2proxy=self.get("l2proxy") or DNAT_AND_SNAT,
            allows_direct_routing=bool(self.get("allow_direct_routing")),
            external_ports=self._external_ports(),
            tunnel_ports=tuple(dict.fromkeys(port for each in self.get("tunnels", ()) for port in names.tunnel_ports(each))),
            port_security=self.reading.get("port_security"),
            log_rate=read_log_rate(self.reading, "security_acls_default_log_rate_limit"),
            acls=tuple(dict.fromkeys(self.get("security_acls", ()))),
            defaults={direction: self._default(direction) for direction in ("ingress", "egress")},
            auto=frozenset(version for version in (4, 6) if self._is_auto(version)),
            options={key: value for key, value in self.reading.options.items() if key not in PASSING},
        )
        self._zones()
        if self.get("provider"):
            return as_provider(settings, self.reading)
        self._tunnels()
        check_addresses(settings, self.reading)
        return settings

    def _checked(self, option: str, read: Callable, *args):
        """The option's value as C(read) gives it; None when it is not given, or wrong."""
        text = self.get(option)
        return self.reading.checked(option, read, text, *args) if text not in (None, "") else None

    def _list(self, option: str, read: Callable, *args) -> list:
        found = [self.reading.checked(where, read, text, *args) for where, text in self.reading.items(option)]
        return [each for each in found if each is not None]

    def _base(self) -> str:
        return base_name(self.get("name"), self.get("base_name"))

    def _uplink(self) -> Uplink | None:
        name = uplink_of(self.reading)
        if name is None:
            return None
        if (name,) not in self.uplinks:
            listed = ", ".join(sorted(known for (known,) in self.uplinks)) or "none"
            option, isolated = ("provider", "omit provider") if self.get("provider") else ("network", f"set network: {ISOLATED}")
            self.reading.fault(option, Lack(
                f"there is no uplink {name!r} (uplinks known: {listed}). "
                f"Add it to uplinks, correct the name, or {isolated} for an isolated network."
            ))
        return self.uplinks.get((name,))

    def _is_auto(self, version: int) -> bool:
        return self.get(f"ipv{version}_address") in (None, "", AUTO)

    def _side(self, version: int, uplink: Uplink | None) -> Side:
        auto = self._is_auto(version)
        given = auto or self.get(f"ipv{version}_address") != ISOLATED
        interface = self._checked(f"ipv{version}_address", forms.interface, version) if given and not auto else None
        if interface:
            self.reading.judged(f"ipv{version}_address", forms.for_instances, interface)
        ranges = self._list("ipv4_dhcp_ranges", parse_range, version) if version == 4 else []
        return Side(
            version,
            interface,
            dhcp=self.get(f"ipv{version}_dhcp", True),
            nat=self.get(f"ipv{version}_nat", auto and uplink is not None),
            ranges=tuple(in_subnet(each, interface.network) if interface else each for each in ranges),
            l3only=self.get(f"ipv{version}_l3only", False),
            nat_address=self._checked(f"ipv{version}_nat_address", forms.address, version),
            nat_routes=self.get(f"ipv{version}_nat_routes"),
        )

    def _mac(self, names: Names) -> str:
        found = [self._checked(option, values.unicast_mac) for option in ("bridge_hwaddr", "volatile_bridge_hwaddr")]
        return found[0] or found[1] or stable_mac(names.base)

    def _mtu(self) -> int:
        encap = self._checked("encap_ip", forms.address)
        underlay = self._checked("encap_mtu", forms.within, UNDERLAY_RANGE, " bytes")
        given = self._checked("bridge_mtu", forms.within, MTU_RANGE, " bytes")
        return given or max(MTU_RANGE.start, overlay_mtu(underlay, encap, bool(self.get("encap_ipsec"))))

    def _fixed(self) -> dict[int, Address]:
        """Uplink addresses that the user chose for the router."""
        found = {version: self._checked(f"volatile_network_ipv{version}_address", forms.address, version) for version in (4, 6)}
        return {version: address for version, address in found.items() if address}

    def _chassis(self, option: str) -> tuple[str, ...]:
        names = self.get(option, [])
        for index, name in enumerate(names):
            if not name.strip():
                self.reading.fault(f"{option}[{index}]", "the chassis name is empty. Set it to the system ID of a chassis.")
            elif name in names[:index] and option in ("chassis_order", *RESERVE_OPTIONS):
                self.reading.fault(f"{option}[{index}]", f"{name} is listed twice. Remove the duplicate.")
            elif name in self.get("chassis", ()) and option == "chassis_absent":
                self.reading.fault(f"{option}[{index}]", (
                    f"{name} is in both the chassis list and the chassis_absent list. Remove it from one list."
                ))
        return tuple(names)

    def _lease(self, side: Side) -> Lease:
        gateway = side.router
        if self.get("ipv4_dhcp_gateway"):
            none = self.get("ipv4_dhcp_gateway") == ISOLATED
            gateway = None if none else self._checked("ipv4_dhcp_gateway", forms.address, 4)
        return Lease(self._checked("ipv4_dhcp_expiry", forms.duration) or Lease.seconds, gateway, tuple(self._routes()))

    def _routes(self) -> list[tuple[Prefix, Address]]:
        """LXD's list of a network and its gateway, and so on; each pair may as well be one item."""
        option = "ipv4_dhcp_routes"
        words = [(where, word.strip()) for where, text in self.reading.items(option) for word in text.split(",")]
        if len(words) % 2:
            self.reading.fault(option, "the value must be pairs of a destination subnet and a gateway, for example 10.20.0.0/16,10.10.1.9.")
            return []
        found = [
            (self.reading.checked(where, forms.prefix, net, 4), self.reading.checked(at, forms.address, gateway, 4))
            for (where, net), (at, gateway) in zip(words[::2], words[1::2])
        ]
        return [(net, gateway) for net, gateway in found if net is not None and gateway is not None]

    def _external_ports(self) -> tuple[ExternalPort, ...]:
        found: list[ExternalPort] = []
        for each in self.reading.each("bridge_external_interfaces"):
            names = [each.checked(option, forms.link, each.get(option)) for option in ("name", "parent") if each.get(option)]
            if each.get("vlan") is not None:
                each.checked("vlan", forms.within, each.get("vlan"), range(1, 4095))
            if bool(each.get("parent")) != (each.get("vlan") is not None):
                each.fault("vlan", "the options vlan and parent are required together. Set both to create a VLAN interface, or omit both.")
            port = ExternalPort(each.get("chassis"), each.get("name"), each.get("parent"), each.get("vlan"))
            if any((port.chassis, port.name) == (other.chassis, other.name) for other in found):
                each.fault("name", f"interface {port.name} on {port.chassis} is listed twice. Remove the duplicate.")
            if None not in names:
                found.append(port)
        return tuple(found)

    def _default(self, direction: str) -> Default:
        option = f"security_acls_default_{direction}"
        return Default(self.get(f"{option}_action"), self.get(f"{option}_logged", False))

    def _zones(self) -> None:
        """Zones that the names of instances are published in: kept for those who write them."""
        self._list("dns_zone_forward", forms.domain)
        for version in (4, 6):
            self._checked(f"dns_zone_reverse_ipv{version}", forms.reverse_zone, version)

    def _tunnels(self) -> None:
        """Validate the tunnel options. The external_ports module validates what depends on the host."""
        for each in self.reading.each("tunnels"):
            for option in ("local", "group"):
                if each.get(option):
                    each.checked(option, forms.address, each.get(option))
            for option, allowed in TUNNEL_RANGES.items():
                if each.get(option) is not None:
                    each.checked(option, forms.within, each.get(option), allowed)
            for where, text in each.items("remote"):
                each.checked(where, forms.address, text)
            for option in ("port", "id", "group") if each.get("protocol") == "gre" else ():
                each.warn_unless(option, _unset_for_gre, each.get(option))
            if each.get("protocol") == "gre" and not (each.get("local") and each.get("remote")):
                each.fault("remote", "a GRE tunnel needs the options local and remote. Set them to the IP addresses of the tunnel endpoints.")


def _unset_for_gre(value: object) -> None:
    """Raise ValueError if a GRE tunnel has a value for a VXLAN option."""
    if value is not None:
        raise ValueError(f"{value} is ignored, because this option applies only to VXLAN. Remove it from the GRE tunnel.")


def check_addresses(settings: Settings, reading: Reading) -> None:
    """What must hold between the addresses of a network and its options, once they are known."""
    if not settings.subnets() and not settings.auto and settings.uplink and not reading.faults:
        reading.fault("ipv4_address", "a network needs a subnet to use an uplink. Set ipv4_address, ipv6_address or both.")
    _check_ranges(settings, reading)
    _check_dhcpv6(settings, reading)
    four = settings.sides[4]
    if settings.is_incus and four.subnet and four.router == last_usable(four.subnet):
        reading.fault("ipv4_address", (
            f"{four.router} is the last address of {four.subnet}, which Incus reserves for health checks. Choose another address."
        ))


def require_ipv6_mtu(settings: Settings) -> None:
    """Raise ValueError if router advertisements cannot announce the network's MTU (RFC 8200, section 5)."""
    if settings.mtu < IPV6_MIN_MTU and settings.sides[6].subnet and settings.advertised:
        raise ValueError(f"the network's MTU is {settings.mtu}, but IPv6 needs at least {IPV6_MIN_MTU}. Increase the MTU, or set ipv6_address: none.")


def _check_ranges(settings: Settings, reading: Reading) -> None:
    subnet = settings.sides[4].subnet
    for where, text in reading.items("ipv4_dhcp_ranges"):
        with suppress(ValueError):
            each = parse_range(text, 4)
            each = in_subnet(each, subnet) if subnet else each
            if subnet and not (each.first in subnet and each.last in subnet):
                reading.fault(where, f"{text} is outside the subnet {subnet}. Use addresses inside that subnet.")


def _check_dhcpv6(settings: Settings, reading: Reading) -> None:
    side = settings.sides[6]
    if 6 in settings.auto:
        return
    if side.subnet and side.dhcp and side.subnet.prefixlen > 64:
        reading.fault("ipv6_dhcp", (
            f"autoconfiguration needs a prefix of /64 or shorter to derive instance addresses, but the subnet is {side.subnet}. "
            "Choose another subnet, or set ipv6_dhcp: false."
        ))
    if side.l3only and side.dhcp and not settings.stateful:
        reading.fault("ipv6_l3only", (
            "this option needs ipv6_dhcp_stateful: true, because otherwise instances use SLAAC and treat the whole subnet as on-link."
        ))


def require_own_addresses(settings: Settings) -> None:
    """Raises ValueError where instances would have to make addresses of their own and cannot (RFC 4862, section 5.5.3)."""
    side = settings.sides[6]
    if side.subnet and side.subnet.prefixlen < 64 and side.dhcp and not settings.stateful:
        raise ValueError(
            f"the network needs a /64 subnet for stateless address autoconfiguration (SLAAC), but the subnet is {side.subnet}. "
            "Choose a /64. To keep this subnet, set either ipv6_dhcp_stateful: true or ipv6_dhcp: false."
        )
