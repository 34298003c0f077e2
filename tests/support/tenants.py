# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Dual-stack networks and NICs with predictable addresses, for tests that send packets through a Fabric."""

from __future__ import annotations

from .fabric import GATEWAY, OUTSIDE, UPLINK
from .frames import Segment

OUTSIDE_HOST = {
    "network": None,
    "instance": OUTSIDE,
    "hwaddr": "02:00:00:00:fe:01",
    "ipv4_address": "198.18.1.1",
    "ipv6_address": "fd42:18:1::1",
}
WAN = {
    "name": UPLINK,
    "ipv4_gateway": "198.18.1.1/24",
    "ipv4_ovn_ranges": ["198.18.1.100-198.18.1.120"],
    "ipv4_gateway_hwaddr": OUTSIDE_HOST["hwaddr"],
    "ipv6_gateway": "fd42:18:1::1/64",
    "ipv6_ovn_ranges": ["fd42:18:1::100-fd42:18:1::120"],
    "ipv6_gateway_hwaddr": OUTSIDE_HOST["hwaddr"],
    "ipv4_routes": ["198.18.1.192/26", "10.0.0.0/8"],
    "ipv6_routes": ["fd42:18:1::200/120", "fd42:10::/32"],
}


def network(name: str, **options: object) -> dict:
    """Return a network. Its name is a tenant (a to f) and a digit; networks with the same digit have the same subnets."""
    return {
        "name": name,
        "bridge_hwaddr": f"02:00:00:00:{name}:01",
        "ipv4_address": f"10.0.{name[1]}.1/24",
        "ipv6_address": f"fd42:10:{name[1]}::1/64",
        "ipv6_dhcp_stateful": True,
        **options,
    }


def uplinked(nat: bool) -> dict:
    """Return the options that attach a network to the uplink."""
    return {"network": UPLINK, "chassis": [GATEWAY], "ipv4_nat": nat, "ipv6_nat": nat}


def nic(network_name: str, host: int, *acls: str, **options: object) -> dict:
    """Return a NIC. Even host numbers are on the gateway chassis, odd ones on the other."""
    return {
        "network": network_name,
        "instance": f"{network_name}h{host}",
        "hwaddr": f"02:00:00:00:{network_name}:{host:02}",
        "ipv4_address": f"10.0.{network_name[1]}.{host}",
        "ipv6_address": f"fd42:10:{network_name[1]}::{host}",
        "requested_chassis": f"hv{host % 2}",
        "security_acls": list(acls),
        **options,
    }


def syn(sender: dict, receiver: dict, version: int, port: int, address: str | None = None) -> Segment:
    """Return a SYN for the receiver's own address, or for a listen address of its network."""
    is_direct = address is None and sender["network"] == receiver["network"]
    next_hop = receiver["hwaddr"] if is_direct else network(sender["network"] or receiver["network"])["bridge_hwaddr"]
    return Segment(sender["hwaddr"], next_hop, sender[f"ipv{version}_address"], address or receiver[f"ipv{version}_address"], 0, port)
