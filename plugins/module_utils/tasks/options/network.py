# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a document says of a network: LXD's keys with underscores."""

from __future__ import annotations

from .common import FLAG, NUMBER, SECURITY, TEXT, TEXTS

EXTERNAL_INTERFACE = {
    "chassis": {"type": "str", "required": True},
    "name": {"type": "str", "required": True},
    "parent": TEXT,
    "vlan": NUMBER,
}
TUNNEL = {
    "name": {"type": "str", "required": True},
    "protocol": {"type": "str", "choices": ["gre", "vxlan"], "required": True},
    "chassis": TEXT,
    "local": TEXT,
    "remote": TEXTS,
    "port": NUMBER,
    "id": NUMBER,
    "group": TEXT,
    "interface": TEXT,
    "ttl": NUMBER,
}
OPTIONS = {
    "name": {"type": "str", "required": True},
    "base_name": TEXT,
    "renamed_from": TEXT,
    "flavor": {"type": "str", "choices": ["lxd", "incus"], "default": "lxd"},
    "network": {"type": "str", "default": "none"},
    "chassis": TEXTS,
    "chassis_absent": TEXTS,
    "chassis_order": TEXTS,
    "chassis_standby": TEXTS,
    "chassis_witnesses": TEXTS,
    "bridge_hwaddr": TEXT,
    "bridge_mtu": NUMBER,
    "encap_mtu": NUMBER,
    "encap_ip": TEXT,
    "encap_ipsec": FLAG,
    "bridge_external_interfaces": {"type": "list", "elements": "dict", "options": EXTERNAL_INTERFACE},
    "bridge_multicast_snooping": FLAG,
    "bridge_multicast_relay": FLAG,
    "dns_domain": TEXT,
    "dns_search": TEXTS,
    "dns_nameservers": TEXTS,
    "dns_mode": {"type": "str", "choices": ["managed", "none"], "default": "managed"},
    "dns_zone_forward": TEXTS,
    "dns_zone_reverse_ipv4": TEXT,
    "dns_zone_reverse_ipv6": TEXT,
    "ipv4_address": TEXT,
    "ipv4_dhcp": {"type": "bool", "default": True},
    "ipv4_dhcp_expiry": TEXT,
    "ipv4_dhcp_gateway": TEXT,
    "ipv4_dhcp_ranges": TEXTS,
    "ipv4_dhcp_routes": TEXTS,
    "ipv4_l3only": {"type": "bool", "default": False},
    "ipv4_nat": FLAG,
    "ipv4_nat_address": TEXT,
    "ipv6_address": TEXT,
    "ipv6_dhcp": {"type": "bool", "default": True},
    "ipv6_dhcp_stateful": {"type": "bool", "default": False},
    "ipv6_l3only": {"type": "bool", "default": False},
    "ipv6_nat": FLAG,
    "ipv6_nat_address": TEXT,
    "ipv6_ra": {"type": "bool", "default": True},
    "l2proxy": {"type": "str", "choices": ["dnat_and_snat", "arp_proxy"]},
    **SECURITY,
    "security_acls_default_log_rate_limit": NUMBER,
    "tunnels": {"type": "list", "elements": "dict", "options": TUNNEL},
    "description": TEXT,
    "user": {"type": "dict"},
    "volatile_bridge_hwaddr": TEXT,
    "volatile_network_ipv4_address": TEXT,
    "volatile_network_ipv6_address": TEXT,
}
