# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The list of all features."""

from __future__ import annotations

from importlib import import_module

from ..settings.site import Site
from .base import Feature

# The file and class of each feature, in the order in which the features are applied.
FEATURES = {
    "external_ports": "external_ports:ExternalPorts",
    "ipsec": "ipsec.feature:Ipsec",
    "interconnect": "interconnect.feature:Interconnect",
    "containers": "containers:Containers",
    "lxd": "lxd:Lxd",
    "published_ports": "published_ports:PublishedPorts",
    "bgp": "bgp.feature:Bgp",
    "backup_schedule": "backup_schedule:BackupSchedule",
    "metrics": "metrics:Metrics",
}
# Optional parts of the core roles. They have health checks, but neither a tag nor a record.
BUILT_IN = {"uplink": "managed_bridges:ManagedBridges"}
SITE_TAGS = frozenset({"central", "chassis", "uplinks", "networks", "nics", *(f"ovn_{name}" for name in FEATURES)})


def feature(site: Site, name: str) -> Feature:
    """Return one feature with the variables of a task or host."""
    file, kind = {**FEATURES, **BUILT_IN}[name].split(":")
    return getattr(import_module(f"{__package__}.{file}"), kind)(site)


def features(site: Site) -> list[Feature]:
    """Return all features in the order of application."""
    return [feature(site, name) for name in FEATURES]
