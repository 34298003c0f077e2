# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The list of all features. It loads their classes by name, so that no other package depends on a feature."""

from __future__ import annotations

from functools import cache
from importlib import import_module
from typing import Any

PACKAGE = "ansible_collections.overlay.ovn.plugins.plugin_utils.features"
# The file and class of each feature, in the order in which the features are applied.
FEATURES = {
    "underlay_firewall": "underlay_firewall.feature:UnderlayFirewall",
    "host_firewall": "host_firewall:HostFirewall",
    "external_ports": "external_ports:ExternalPorts",
    "ipsec": "ipsec.feature:Ipsec",
    "interconnect": "interconnect.feature:Interconnect",
    "containers": "containers:Containers",
    "lxd": "lxd.feature:Lxd",
    "published_ports": "published_ports:PublishedPorts",
    "bgp": "bgp.feature:Bgp",
    "dns_zone": "dns_zone.feature:DnsZones",
    "uplink_failover": "uplink_failover:UplinkFailover",
    "backup_schedule": "backup_schedule:BackupSchedule",
    "metrics": "metrics:Metrics",
    "package_holds": "package_holds:PackageHolds",
}
# Optional parts of the core roles. They have health checks, but neither a tag nor a record.
BUILT_IN = {"uplink": "managed_bridges:ManagedBridges"}
SITE_TAGS = frozenset({"central", "chassis", "uplinks", "networks", "nics", *(f"ovn_{name}" for name in FEATURES)})


def feature_class(name: str) -> type[Any]:
    """Return the subclass of Feature that implements a feature."""
    file, class_name = {**FEATURES, **BUILT_IN}[name].split(":")
    return getattr(import_module(f"{PACKAGE}.{file}"), class_name)


@cache
def feature_classes() -> tuple[type[Any], ...]:
    """Return the classes of all features in the order of application."""
    return tuple(map(feature_class, FEATURES))
