# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Parse and validate the options of an uplink whose bridge the collection creates. The option names are those of LXD's bridge networks."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from ipaddress import ip_network
from typing import Any

from ...model import values
from ..base import forms
from ..base.addresses import Address, Interface, Prefix, stable_mac
from ..base.reading import Reading

MANAGED_ONLY = (
    "bridge_driver",
    "bridge_hwaddr",
    "bridge_mtu",
    "ipv4_dhcp_gateway",
    "ipv6_dhcp_stateful",
    "dns_domain",
    "dns_mode",
    "dns_search",
    "raw_dnsmasq",
    "host_metadata",
    "host_routing",
    *(f"ipv{version}_{key}" for version in (4, 6) for key in ("nat", "nat_address", "routing", "dhcp", "dhcp_expiry")),
)
MTU_RANGE = range(1280, 16385)
# Stricter than the kernel, because the name also appears in nftables rules and in the dnsmasq configuration.
NAME = re.compile(r"(?!(all|default)$)[A-Za-z][A-Za-z0-9_-]{0,14}")
# dnsmasq silently extends shorter leases.
MIN_LEASE_SECONDS = 120
# Where cloud providers give a host its credentials and user data. They also serve DNS and NTP there, so only other TCP ports are blocked.
METADATA_SERVICES = (
    "169.254.0.0/16",
    "100.100.100.200",  # Alibaba Cloud
    "168.63.129.16",  # Azure
    "fd00:42::42",  # Scaleway
    "fd00:c1::a9fe:a9fe",  # Oracle Cloud
    "fd00:ec2::254",  # AWS
    "fd00:a9fe:a9fe::1",  # Akamai
    "fd20:ce::254",  # Google Cloud
)
DNS_PORT = 53


@dataclass(frozen=True)
class BridgeFamily:
    """The settings of a managed bridge for one IP version."""

    address: Interface
    routing: bool
    nat: bool
    nat_address: Address | None
    dhcp: bool
    # Whether DHCP assigns addresses. Stateless DHCPv6 does not.
    leases: bool
    lease_seconds: int


@dataclass(frozen=True)
class ManagedBridge:
    """A managed bridge with all defaults applied. `families` has the IP versions in which the bridge has an address."""

    name: str
    is_ovs: bool
    hwaddr: str
    mtu: int
    families: Mapping[int, BridgeFamily]
    # None advertises the bridge's address, and an empty string advertises no gateway.
    dhcp_gateway: str | None
    domain: str
    dns_mode: str
    search: tuple[str, ...]
    raw_dnsmasq: str
    blocked_metadata: tuple[Prefix, ...]
    host_routing: bool

    @property
    def closed_subnets(self) -> dict[int, Prefix]:
        """The subnets into which the host does not route from its physical interfaces, by IP version."""
        families = {} if self.host_routing else self.families
        return {version: family.address.network for version, family in families.items() if family.nat and family.routing}


def read_managed_bridge(reading: Reading, addresses: Mapping[int, Interface | None]) -> ManagedBridge | None:
    """Return the bridge of an uplink, or None if the uplink has no managed bridge. Validation errors are added to `reading`."""
    if not reading.get("managed"):
        for option in MANAGED_ONLY:
            if reading.get(option) is not None:
                reading.fault(
                    option, "this option applies only to a managed bridge. Set type: bridge and managed: true, or remove the option."
                )
        return None
    if reading.get("type") != "bridge":
        reading.fault("managed", "only a bridge can be managed. Set type: bridge, or remove this option.")
        return None
    for option in ("vlan", "gvrp"):
        if reading.get(option):
            reading.fault(option, "a managed bridge is not connected to a VLAN. Remove this option.")
    if reading.get("vlan_tagged"):
        reading.fault(
            "vlan_tagged",
            "a managed bridge is not connected to a VLAN. For a trunk, move this option to an uplink whose parent is the host's own "
            "Linux bridge with VLAN filtering.",
        )
    return ManagedBridge(
        name=_parsed(reading, "parent" if reading.get("parent") else "name", _name),
        is_ovs=reading.get("bridge_driver") == "openvswitch",
        hwaddr=_parsed(reading, "bridge_hwaddr", values.unicast_mac) or stable_mac(f"bridge {reading.get('name')}"),
        mtu=_parsed(reading, "mtu" if reading.get("bridge_mtu") is None else "bridge_mtu", forms.within, MTU_RANGE, " bytes") or 1500,
        families={version: family for version, address in addresses.items() if (family := _family(reading, version, address))},
        dhcp_gateway=_gateway(reading, addresses.get(4)),
        domain=_parsed(reading, "dns_domain", _domain) or "ovn",
        dns_mode=reading.get("dns_mode", "managed"),
        search=tuple(reading.checked(where, _domain, text) for where, text in reading.items("dns_search")),
        raw_dnsmasq=reading.get("raw_dnsmasq", ""),
        blocked_metadata=blocked_metadata(reading.options),
        host_routing=reading.get("host_routing", False),
    )


def blocked_metadata(uplink: Mapping[str, Any]) -> tuple[Prefix, ...]:
    """Return the metadata services that the hosts of an uplink with these options block."""
    is_blocked = uplink.get("managed") and not uplink.get("host_metadata")
    return tuple(map(ip_network, METADATA_SERVICES)) if is_blocked else ()


def _family(reading: Reading, version: int, address: Interface | None) -> BridgeFamily | None:
    ip = f"ipv{version}"
    if address is None:
        for option in (f"{ip}_nat", f"{ip}_dhcp_ranges", f"{ip}_dhcp_gateway", f"{ip}_routes"):
            if reading.get(option) and reading.get(f"{ip}_address", "none") == "none":
                # LXD keeps these keys when the address is set to none. An omitted address is more likely a mistake.
                report = reading.warn if reading.get(f"{ip}_address") else reading.fault
                report(option, f"the bridge has no IPv{version} address. Set {ip}_address, or remove this option.")
        return None
    ranges = reading.get(f"{ip}_dhcp_ranges")
    dhcp = reading.get(f"{ip}_dhcp", version == 6 or bool(ranges))
    family = BridgeFamily(
        address=address,
        routing=reading.get(f"{ip}_routing", True),
        nat=reading.get(f"{ip}_nat", False),
        nat_address=_parsed(reading, f"{ip}_nat_address", forms.address, version),
        dhcp=dhcp,
        leases=dhcp and (version == 4 or reading.get("ipv6_dhcp_stateful", False)),
        lease_seconds=_lease(reading, f"{ip}_dhcp_expiry"),
    )
    if family.leases and not ranges and reading.get(f"{ip}_ovn_ranges"):
        reading.fault(
            f"{ip}_dhcp_ranges", f"this option is required to assign addresses through DHCP. Use a range outside {ip}_ovn_ranges."
        )
    if ranges and version == 6 and not reading.get("ipv6_dhcp_stateful"):
        reading.warn(
            "ipv6_dhcp_ranges", "this option has no effect without stateful DHCPv6. Set ipv6_dhcp_stateful: true, or remove this option."
        )
    if family.leases and version == 6 and address.network.prefixlen < 64:
        reading.fault("ipv6_address", f"{address} is too large a subnet for stateful DHCPv6. Use a prefix length of at least 64.")
    if family.nat_address and not family.nat:
        reading.warn(f"{ip}_nat_address", f"{family.nat_address} has no effect without NAT. Set {ip}_nat: true, or remove this option.")
    return family


def _parsed(reading: Reading, option: str, parse: Callable[..., Any], *args: object) -> Any:
    """Return the parsed value of an option, or None if it is unset or invalid."""
    return None if reading.get(option) is None else reading.checked(option, parse, reading.get(option), *args)


def _name(text: str) -> str:
    if not NAME.fullmatch(text):
        raise ValueError(
            f"{text!r} is not a valid name for a managed bridge. Use up to 15 letters, digits, hyphens and underscores, beginning with a "
            "letter. The option parent gives the bridge a different name from the uplink."
        )
    return text


def _gateway(reading: Reading, bridge: Interface | None) -> str | None:
    if reading.get("ipv4_dhcp_gateway") == "none":
        return ""
    gateway = _parsed(reading, "ipv4_dhcp_gateway", forms.address, 4)
    if gateway and bridge and gateway not in bridge.network:
        reading.warn(
            "ipv4_dhcp_gateway", f"{gateway} is outside the bridge's subnet {bridge.network}. Use an address in that subnet, or none."
        )
    return str(gateway) if gateway else None


def _domain(text: str) -> str:
    if "/" in text:
        raise ValueError(f"{text!r} is not a domain name. Remove the slash.")
    return forms.domain(text)


def _lease(reading: Reading, option: str) -> int:
    seconds = _parsed(reading, option, forms.duration) or 3600
    if seconds < MIN_LEASE_SECONDS:
        reading.warn(option, f"dnsmasq extends the lease time {reading.get(option)!r} to its minimum. Use at least 2m.")
    return max(seconds, MIN_LEASE_SECONDS)
