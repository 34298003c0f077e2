# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""What a document says of a NIC."""

from __future__ import annotations

from .common import FLAG, NUMBER, SECURITY, TEXT, TEXTS


def _family(version: int) -> dict:
    return {
        f"ipv{version}_address": TEXT,
        f"ipv{version}_address_external": TEXT,
        f"ipv{version}_gateway": TEXT,
        f"ipv{version}_routes": TEXTS,
        f"ipv{version}_routes_external": TEXTS,
    }


OPTIONS = {
    "network": {"type": "str", "required": True},
    "base_name": TEXT,
    "instance": {"type": "str", "required": True},
    "instance_id": TEXT,
    "name": {"type": "str", "default": "eth0"},
    "enabled": {"type": "bool", "default": True},
    "connected": FLAG,
    "hwaddr": TEXT,
    "mtu": NUMBER,
    **_family(4),
    **_family(6),
    "configure_netns": {"type": "bool"},
    "dns_domain": TEXT,
    "dns_names": TEXTS,
    "limits_egress": TEXT,
    "limits_ingress": TEXT,
    "limits_max": TEXT,
    "limits_priority": NUMBER,
    "migrate_to": TEXT,
    "nested": TEXT,
    "other_nics": {"type": "str", "choices": ["none", "isolated", "external"]},
    "requested_chassis": TEXT,
    **SECURITY,
    "security_promiscuous": {"type": "bool", "default": False},
    "shared_addresses": TEXTS,
    "user": {"type": "dict"},
    "vlan": NUMBER,
}
