# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Decide which findings are probable consequences of another one."""

from __future__ import annotations

import re
from collections.abc import Sequence
from fnmatch import fnmatchcase
from functools import cache

from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, WARNING, Finding

from ...runtime.feature_classes import feature_classes
from ..status import WHOLE_SITE
from .locations import EGRESS, PATH
from .site import Site

TRAFFIC = "host-traffic backend-offline ping-failed"
ROUTERS = "router-* inbound-path"
# What the ovn-controller of a NIC's own host provides. Every DNS query passes through it.
SERVICES = "dhcp-failed name-failed resolver-*"
# Stands for the ping-failed findings whose target is beyond the uplink. Whatever explains a lost ping also explains a silent resolver.
OUTSIDE_PING = "outside-ping"
TUNNELS = f"tunnel-* gateway-missing {TRAFFIC}"
CHASSIS = f"chassis-* flows-missing port-binding nic-down packet-size {SERVICES} {ROUTERS} {TUNNELS}"
# The underlay can be an Open vSwitch bridge, and then the host loses all of its connections.
OFFLINE = f"host-address host-network raft-member database-unreadable northd-down controller-down feature-status {CHASSIS}"
DATABASE = "database-down raft-member timer-failed backup-age failover-service"
CLIENTS = "database-unreadable northd-* controller-down feature-status failover-service"
# Each sender reports these for a target. The first finding without another cause stands for the rest.
REPEATED = ("dhcp-failed", "resolver-down", "resolver-unconfirmed", "packet-size")
# What a finding can cause at its own location, which is a host, a network or a NIC. All IDs are glob patterns.
LOCAL = {
    "disk-full": f"disk-* database-storage metrics-stale {DATABASE}",
    "certificate-expired": OFFLINE,
    "certificate-missing": OFFLINE,
    "certificate-untrusted": OFFLINE,
    "host-unreachable": "*",
    "database-storage": DATABASE,
    "database-down": f"northd-down {DATABASE}",
    "ovsdb-down": f"vswitchd-down {OFFLINE}",
    "vswitchd-down": OFFLINE,
    "flow-restore-wait": OFFLINE,
    "chassis-unconfigured": f"uplink-* bridge-drift {OFFLINE}",
    "host-address": OFFLINE,
    "chassis-database": f"host-network controller-down *-rejected version-* {CHASSIS}",
    "chassis-identity": f"*-rejected {CHASSIS}",
    "chassis-duplicate": f"host-network *-rejected {CHASSIS}",
    "host-network": OFFLINE,
    "raft-member": "raft-member timer-failed",
    "controller-down": CHASSIS,
    "version-pinned": CHASSIS,
    "*-rejected": f"chassis-* nic-down gateway-missing {SERVICES} {ROUTERS}",
    "chassis-unregistered": CHASSIS,
    "conntrack-full": f"{SERVICES} {ROUTERS} {TRAFFIC}",
    "chassis-lag": f"nic-down {SERVICES} {ROUTERS}",
    "flows-missing": f"inbound-path chassis-lag {SERVICES} {TRAFFIC}",
    "uplink-down": f"gateway-missing gateway-demoted bridge-drift {ROUTERS} {TRAFFIC}",
    "uplink-firewall": f"{OUTSIDE_PING} {ROUTERS}",
    "uplink-gateway": f"{OUTSIDE_PING} {ROUTERS}",
    "bridge-drift": f"uplink-gateway {OUTSIDE_PING} {ROUTERS}",
    "uplink-mtu": "packet-size",
    "bridge-firewall": f"{OUTSIDE_PING} {ROUTERS}",
    "configuration-drift": f"gateway-missing inbound-path {SERVICES} {TRAFFIC}",
    "timer-failed": "metrics-stale backup-age",
    "tunnel-bridge": TUNNELS,
    "tunnel-down": f"tunnel-mtu gateway-missing {ROUTERS} {TRAFFIC}",
    "tunnel-mtu": "tunnel-mtu packet-size",
    "gateway-missing": "ping-failed inbound-path",
    "unmanaged-drop": f"unmanaged-rule {SERVICES} {ROUTERS} ping-failed",
    "address-conflict": OUTSIDE_PING,
    "gateway-mac": OUTSIDE_PING,
    "router-address": f"router-path* inbound-path {OUTSIDE_PING}",
    "router-path": "ping-failed inbound-path",
    "port-*": f"inbound-path nic-down {SERVICES} {TRAFFIC}",
    "host-traffic": TRAFFIC,
    "nic-down": f"{SERVICES} {TRAFFIC}",
    **{check: check for check in REPEATED},
    "ping-failed": "ping-failed",
    "firewall-missing": "underlay-firewall",
}
# What a finding can cause anywhere in the site, if it concerns a central host or no particular host.
SITE_WIDE = {
    "raft-quorum": f"{DATABASE} {CLIENTS} {SERVICES} {ROUTERS}",
    "host-unreachable": "database-unreadable failover-service",
    "database-down": "database-unreadable failover-service",
    "database-unreadable": CLIENTS,
    "northd-down": "northd-stalled",
    "configuration-drift": f"expectation-unmet host-traffic {ROUTERS}",
    "host-address": "database-unreadable",
}
# The findings of these checks have effects only at the locations in their `related`.
SCOPED = ("bridge-drift", "bridge-firewall", "configuration-drift")
# These affect only the paths in their `related`, and not the other networks of the gateway.
PATH_SCOPED = ("router-path", "gateway-mac", "address-conflict")
ADDRESS = re.compile(r"\d+(?:\.\d+){3}|\b[0-9a-f]{1,4}(?::[0-9a-f]{0,4}){1,6}:[0-9a-f]{1,4}\b")


def confirmed(findings: Sequence[Finding]) -> list[Finding]:
    """Return the findings, with a scoped warning raised to an error if a probe lost the traffic that it puts at risk."""
    probes = ("router-path", "resolver-down", "ping-failed")
    lost = {name for each in findings if each.id in probes and each.severity == ERROR for name in each.related}
    return [each._replace(severity=ERROR) if each.id in SCOPED and lost.intersection(each.related) else each for each in findings]


def root_causes(findings: Sequence[Finding], site: Site) -> list[int]:
    """Return the index of each finding's root cause, which may be the finding itself. Only an earlier finding can be a cause."""
    roots: list[int] = []
    # The first finding of each check at each location. None stands for the whole site.
    causes: dict[str | None, dict[str, int]] = {}
    for index, finding in enumerate(findings):
        locations = _locations(finding, site)
        effects = [finding.id]
        if (
            finding.id in ("ping-failed", "resolver-down", "resolver-unconfirmed")
            or finding.id.startswith("router-path")
            and not finding.host
        ):
            effects += ["ping-failed", OUTSIDE_PING] if any(each.startswith(EGRESS) for each in locations) else ["ping-failed"]
        candidates = [
            roots[earlier]
            for location in (*locations, None)
            for check, earlier in causes.get(location, {}).items()
            if any(_can_cause(check, effect, location is None) for effect in effects)
        ]
        roots.append(min(candidates, default=index))
        for location in _affected(finding, locations, site, is_root=not candidates):
            causes.setdefault(location, {}).setdefault(finding.id, index)
    return roots


def _affected(finding: Finding, locations: list[str], site: Site, is_root: bool) -> Sequence[str | None]:
    """Return the locations at which a finding can cause others. None stands for the whole site."""
    if finding.id in REPEATED:
        return locations[:1] if is_root else []
    if finding.severity == WARNING:
        return []
    if finding.id in SCOPED:
        return [None if name == WHOLE_SITE else site.aliases.get(name, name) for name in finding.related]
    if finding.id in PATH_SCOPED:
        return [name for name in finding.related if name.startswith(PATH) and is_root]
    # A consequence on another host, such as a lost RAFT connection, is no problem of that host.
    own = locations[:1] if is_root or not finding.host else []
    return [*own, None] if not finding.host or finding.host in site.central else own


@cache
def is_symptom(check: str) -> bool:
    """Return whether another check of the same feature can cause this one, which must then be reported after it."""
    return any(
        other != check and other.split("-")[0] == check.split("-")[0] and _can_cause(other, check, False) for other in _local_causes()
    )


def _locations(finding: Finding, site: Site) -> list[str]:
    """Return the location of a finding, followed by those that it depends on. These include the hosts whose addresses it mentions."""
    names = [name for name in (*finding.related, *(each for each in ADDRESS.findall(finding.message) if each in site.aliases)) if name]
    return [*filter(None, [finding.host]), *(site.aliases.get(name, name) for name in names)]


@cache
def _local_causes() -> dict[str, str]:
    """Return LOCAL with the findings that the features declare."""
    offline = " ".join([OFFLINE, *(check for feature in feature_classes() for check in feature.offline_findings)])
    return {
        **{cause: effects.replace(OFFLINE, offline) for cause, effects in LOCAL.items()},
        **{cause: effects for feature in feature_classes() for cause, effects in feature.causes.items()},
    }


@cache
def _can_cause(cause: str, effect: str, site_wide: bool) -> bool:
    return any(
        fnmatchcase(effect, pattern)
        for key, effects in (SITE_WIDE if site_wide else _local_causes()).items()
        if fnmatchcase(cause, key)
        for pattern in effects.split()
    )
