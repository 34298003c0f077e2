# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Validate the NIC options that override settings of the network: the MTU and the default gateways."""

from __future__ import annotations

from ..base.addresses import is_host
from ..base.reading import Reading
from ..state.nic import Nic
from ..state.settings import IPV6_MIN_MTU, Settings, served


def check_overrides(nic: Nic, settings: Settings, reading: Reading) -> None:
    """Record an error for each override that cannot work in the NIC's network."""
    if nic.mtu and nic.mtu > settings.mtu:
        reading.fault(
            "mtu", f"{nic.mtu} exceeds the MTU {settings.mtu} of network {settings.name}. Lower it, or raise the network's bridge_mtu."
        )
    elif nic.mtu and nic.mtu < IPV6_MIN_MTU and settings.instance_subnet(6) and 6 not in nic.denied:
        reading.fault("mtu", f"{nic.mtu} is too low for IPv6, which needs {IPV6_MIN_MTU}. Raise it, or set ipv6_address: none.")
    for version in nic.gateways:
        reading.checked(f"ipv{version}_gateway", _check_gateway, nic, version, settings)


def _check_gateway(nic: Nic, version: int, settings: Settings) -> None:
    """Raise ValueError if the instance cannot learn or reach its gateway."""
    gateway, subnet = nic.gateways[version], settings.instance_subnet(version)
    if subnet is None or version in nic.denied:
        if gateway:
            raise ValueError(f"the NIC has no IPv{version} address, so it cannot use the gateway {gateway}. Omit this option.")
        return
    if not nic.options.get("configure_netns") and (version == 6 or 4 not in served(settings)):
        reason = "all NICs of a network receive the same router advertisements" if version == 6 else f"network {settings.name} has no DHCP"
        raise ValueError(
            f"the instance cannot learn the value {gateway or 'none'}, because {reason}. "
            "Set configure_netns: true, or omit this option and configure the route in the instance."
        )
    if gateway and not (gateway in subnet and is_host(gateway, subnet) or version == 6 and gateway.is_link_local):
        raise ValueError(f"{gateway} is not a host address in {subnet}. Use an address in the network's subnet, or none.")
    if gateway and gateway == nic.fixed.get(version):
        raise ValueError(f"{gateway} is the NIC's own address. Use the address of a router, or none.")
