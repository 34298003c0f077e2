# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Keys and values that LXD and Incus print or accept, but that are not options of the collection."""

from __future__ import annotations

import re
from collections.abc import Mapping
from contextlib import suppress
from ipaddress import ip_interface
from typing import Any

# API fields that describe the daemon's state instead of configuring anything.
READ_ONLY = frozenset({"used_by", "location", "locations", "project", "access_entitlements", "volatile.last_state.created"})
STATUSES = ("Created", "Pending", "Errored", "Unavailable", "Unknown")
# Incus's keys for the parts of port security.
FILTERING_KEYS = ("security.mac_filtering", "security.ipv4_filtering", "security.ipv6_filtering")
# The reason for each pattern of unsupported keys, written with underscores.
UNSUPPORTED = {
    "acceleration(_parent)?|boot_priority|io_bus": "it is a setting of the hypervisor",
    "security_(mac|ipv[46])_filtering": "the option port_security: true filters all of a NIC's addresses",
    "target_project": "the collection has no projects",
    "ipv[46]_(firewall|nat_order)": "the collection does not change the host's own firewall rules",
    "bridge_mode|fan_(overlay_subnet|underlay_subnet|type)": "a fan bridge cannot be an OVN uplink",
    "bgp_ipv[46]_instances": "the collection attaches no instances to an uplink",
    "maas_subnet_ipv[46]": "the collection has no MAAS integration",
}
UNSUPPORTED_ON_UPLINKS = {
    "security_acls.*|dns_zone_.+|tunnel_.+|ipv4_dhcp_routes|ipv6_ra|bridge_(external_interfaces|multicast_snooping)": (
        "the collection has this option only for OVN networks"
    ),
}


def is_read_only(spec: Mapping[str, Any], resource: Mapping[str, Any], key: str) -> bool:
    """Return whether a key is output of a command such as `lxc network show` that configures nothing."""
    if key == "managed":  # In LXD's output, this field is also true for physical uplinks and OVN networks.
        return "config" in resource and resource.get("type") in ("physical", "ovn")
    if key == "status":  # Any other value is probably meant for the option state.
        return resource.get(key) in STATUSES
    if key == "snat":  # Incus prints this field for every port of a forward, but OVN networks cannot enable it.
        return "listen_port" in spec and resource.get(key) is False
    if key == "type":
        return "bridge_external_interfaces" in spec and resource.get(key) == "ovn"
    return key in READ_ONLY and key not in spec


def unsupported_error(spec: Mapping[str, Any], name: str) -> str:
    """Return the error message for a key that only LXD and Incus support, or an empty string."""
    reasons = UNSUPPORTED | (UNSUPPORTED_ON_UPLINKS if "ovn_ingress_mode" in spec else {})
    return next(
        (
            f"this key of LXD and Incus is not supported, because {reason}. Remove it."
            for pattern, reason in reasons.items()
            if re.fullmatch(pattern, name)
        ),
        "",
    )


def convert_values(spec: Mapping[str, Any], resource: dict[str, Any]) -> None:
    """Replace values of a resource that only LXD and Incus use with the equivalent values of the collection."""
    if "backends" in spec:  # In an Incus load balancer, 0 selects the default.
        for name in [name for name, value in resource.items() if name.startswith("healthcheck_") and value == 0]:
            del resource[name]
    for ip in ("ipv4", "ipv6"):
        if "nested" in spec and resource.get(f"{ip}_gateway") == "auto":
            del resource[f"{ip}_gateway"]
        # Incus enables NAT for every automatic subnet. With the uplink merely omitted, NAT remains an error.
        if resource.get("network") == "none" and resource.get(f"{ip}_nat") is True:
            resource[f"{ip}_nat"] = False
        # The prefix length of a NIC's address applies only inside an OCI container.
        if "nested" in spec and isinstance(address := resource.get(f"{ip}_address"), str) and "/" in address:
            with suppress(ValueError):
                ip_interface(address)
                resource[f"{ip}_address"] = address.partition("/")[0]
