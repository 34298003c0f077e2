# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a document says of an uplink."""

from __future__ import annotations

from .common import FLAG, NUMBER, TEXT, TEXTS


def _family(version: int) -> dict:
    """The options of an uplink that each address family has."""
    return {
        f"ipv{version}_address": TEXT,
        f"ipv{version}_gateway": TEXT,
        f"ipv{version}_gateway_hwaddr": TEXT,
        f"ipv{version}_subnet": TEXT,
        f"ipv{version}_ovn_ranges": TEXTS,
        f"ipv{version}_dhcp_ranges": TEXTS,
        f"ipv{version}_routes": TEXTS,
        f"ipv{version}_routes_anycast": FLAG,
        f"ipv{version}_nat": FLAG,
        f"ipv{version}_nat_address": TEXT,
        f"ipv{version}_routing": FLAG,
        f"ipv{version}_dhcp": FLAG,
        f"ipv{version}_dhcp_expiry": TEXT,
    }


OPTIONS = {
    "name": {"type": "str", "required": True},
    "type": {"type": "str", "choices": ["physical", "bridge"], "default": "physical"},
    "parent": TEXT,
    "mtu": NUMBER,
    "vlan": NUMBER,
    "vlan_tagged": TEXTS,
    "gvrp": FLAG,
    **_family(4),
    **_family(6),
    "managed": FLAG,
    "bridge_driver": {"type": "str", "choices": ["native", "openvswitch"]},
    "bridge_hwaddr": TEXT,
    "bridge_mtu": NUMBER,
    "ipv4_dhcp_gateway": TEXT,
    "ipv6_dhcp_stateful": FLAG,
    "dns_domain": TEXT,
    "dns_mode": {"type": "str", "choices": ["managed", "dynamic", "none"]},
    "dns_search": TEXTS,
    "raw_dnsmasq": TEXT,
    "host_metadata": FLAG,
    "host_routing": FLAG,
    "dns_nameservers": TEXTS,
    "ovn_ingress_mode": {"type": "str", "choices": ["l2proxy", "routed"], "default": "l2proxy"},
    "shared_switch": FLAG,
    "description": TEXT,
    "user": {"type": "dict"},
}
