# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Health checks of host access, certificates, disks, backups and optional features."""

from __future__ import annotations

from collections.abc import Iterator

from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, WARNING, Finding
from ansible_collections.overlay.ovn.plugins.module_utils.pki import info as pki

from .catalog import FEATURE
from .features import status_roles
from .site import Result, Site, not_evaluated, reason

# The main check that depends on each subset of the health_info module, and what the subset describes.
SUBSETS = {
    "northd": ("northd-down", "ovn-northd"), "controller": ("controller-down", "ovn-controller"), "vswitchd": ("vswitchd-down", "ovs-vswitchd"),
    "disks": ("disk-low", "the disk space"), "backup": ("backup-age", "the backups"), "switch": ("tunnel-down", "the tunnels"),
    "paths": ("tunnel-mtu", "the path MTU"),
}
# Disk space is low if it is below both limits.
LOW_SHARE, LOW_BYTES = 0.1, 2 << 30
ROTATE = "Replace the CA by running the overlay.ovn.rotate playbook with -e ovn_rotate=authorities."


def access(site: Site) -> Iterator[Finding]:
    """Yield the hosts, and the parts of hosts, that could not be inspected."""
    for host, result in {**site.results("contact"), **site.health}.items():
        if result.get("unreachable"):
            yield Finding("host-unreachable", f"host {host} is unreachable: {reason(result)}", host=host)
        elif result.get("failed"):
            yield not_evaluated("host-unreachable", "the daemons, tunnels and disks", reason(result), host)
        for subset, why in result.get("errors", {}).items():
            yield not_evaluated(*SUBSETS[subset], why, host)


def certificates(site: Site) -> Iterator[Finding]:
    """Yield the certificates and CAs that have expired or expire soon."""
    for host, result in site.results("certificates").items():
        if "findings" not in result:
            yield not_evaluated("certificate-expiring", "the certificates", reason(result), host)
        for each in result.get("ends", ()):
            kind, remedy = ("certificate", "") if each["kind"] == "certificate" else ("CA certificate", ROTATE)
            subject = f"host {host}: the {each['name']} {kind}"
            if each["days"] < 0:
                yield Finding("certificate-expired", f"{subject} expired on {each['date']}", remedy, host=host)
            elif each["days"] < pki.WARNING:
                yield Finding("certificate-expiring", f"{subject} expires on {each['date']}", remedy, ERROR if each["days"] < pki.FINDING else WARNING, host)


def is_low(disk: Result) -> bool:
    """Return whether a file system is almost full."""
    return bool(disk["free"] < min(LOW_BYTES, LOW_SHARE * disk["size"]))


def disks(site: Site) -> Iterator[Finding]:
    """Yield the file systems that are almost full."""
    for host, file_systems in site.subsets("disks").items():
        for each in file_systems:
            if is_low(each):
                yield Finding("disk-low", f"host {host}: the file system of {each['path']} has {each['free'] >> 20} of {each['size'] >> 20} MiB free",
                              host=host)


def backups(site: Site, max_hours: float) -> Iterator[Finding]:
    """Yield the central hosts that lack a recent backup. A limit of 0 disables the check."""
    for host, backup in site.subsets("backup").items() if max_hours else ():
        if not backup or backup["age"] > max_hours * 3600:
            yield Finding("backup-age", f"central host {host} has no backup from the last {max_hours:g} hours", host=host)


def feature_results(site: Site) -> Iterator[tuple[str, str, Result]]:
    """Yield the role, host and result of each feature that should have reported its status."""
    for host, health in site.health.items():
        for role in () if health.get("unreachable") else status_roles(site.hostvars, host):
            result = site.hostvars[host].get(f"__{role}_status") or {"msg": "its tasks returned no result"}
            if not result.get("skipped"):
                yield role, host, result


def features(site: Site) -> Iterator[Finding]:
    """Yield the findings of the optional features."""
    for role, host, result in feature_results(site):
        if "findings" not in result or result.get("failed"):
            yield not_evaluated(FEATURE, f"the {role} role", reason(result), host)
        for each in result.get("findings", ()):
            yield Finding(each["id"], f"host {host}: {each['message']}", each["remedy"], each["severity"], host)
