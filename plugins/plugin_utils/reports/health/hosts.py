# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Health checks of host access, certificates, disks, backups and optional features."""

from __future__ import annotations

from collections.abc import Iterator

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.configuration import TLS
from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, WARNING, Finding
from ansible_collections.overlay.ovn.plugins.module_utils.pki import info as pki

from .catalog import FEATURE
from .recovery import Recovery
from .site import Result, Site, not_evaluated, reason

# The main check that depends on each subset of the health_info module, and what the subset describes.
SUBSETS = {
    "northd": ("northd-down", "ovn-northd"),
    "controller": ("controller-down", "ovn-controller"),
    "vswitchd": ("vswitchd-down", "ovs-vswitchd"),
    "disks": ("disk-low", "the disk space"),
    "backup": ("backup-age", "the backups"),
    "switch": ("tunnel-down", "the tunnels"),
    "paths": ("tunnel-mtu", "the path MTU"),
    "ovsdb": ("ovsdb-down", "the Open vSwitch database"),
    "forwarding": ("flows-missing", "the flows and interfaces"),
    "pings": ("ping-failed", "the instances with pings"),
    "routers": ("router-path", "the paths through its routers"),
    "services": ("dhcp-failed", "DHCP and DNS"),
}
# Disk space is low if it is below both limits.
LOW_SHARE, LOW_BYTES = 0.1, 2 << 30
ROTATE = "Replace the CA by running the overlay.ovn.rotate playbook with -e ovn_rotate=authorities."


def access(site: Site) -> Iterator[Finding]:
    """Yield the hosts, and the parts of hosts, that could not be inspected."""
    recovery = Recovery(site, site.shared["layout"]) if "layout" in site.shared else None
    for host, result in site.health.items():
        if result.get("unreachable"):
            why = "see the connection error above" if "earlier in this run" in reason(result) else reason(result)
            finding = Finding("host-unreachable", f"host {host} is unreachable: {why}", host=host)
            yield recovery.explain(finding) if recovery else finding
        elif result.get("failed"):
            yield not_evaluated("host-unreachable", "the daemons, tunnels and disks", reason(result), host)
        for subset, why in result.get("errors", {}).items():
            if subset != "pings" or not only_optional_pings(site, host):
                yield not_evaluated(*SUBSETS[subset], why, host)


def only_optional_pings(site: Site, host: str) -> bool:
    """Return whether a host's namespaces ping nothing but the uplink's gateway. Such a host does not need the program ping."""
    planned = (site.observed[host].get("tests") or {}).get("pings", ())
    return bool(planned) and all(each.get("optional") for each in planned)


def certificates(site: Site) -> Iterator[Finding]:
    """Yield the certificates and CAs that are missing, have expired or expire soon. A running daemon hides a missing file."""
    for host, switch in site.subsets("switch").items():
        if switch["tls"] and switch["missing_files"] and "controller" in site.health[host]:
            yield Finding(
                "certificate-missing",
                f"host {host}: ovn-controller is configured with {switch['missing_files'][0]}, which is missing",
                host=host,
            )
    cas = [each for result in site.results("certificates").values() for each in result.get("ends", ()) if each["kind"] == "authority"]
    announced = set()
    for host, result in site.results("certificates").items():
        if "findings" not in result:
            yield not_evaluated("certificate-expiring", "the certificates", reason(result), host)
        elif site.observed[host].get("members", {}).get("configuration", {}).get("transport") == TLS and not any(
            (each["kind"], each["name"]) == ("certificate", "central") for each in result["ends"]
        ):
            yield Finding("certificate-missing", f"host {host}: the databases use TLS, but the central certificate is missing", host=host)
        for each in result.get("ends", ()):
            kind = "certificate" if each["kind"] == "certificate" else "CA certificate"
            remedy = (pki.CA_RECOVERY if each["days"] < 0 else ROTATE) if pki.needs_new_ca(each, cas) else ""
            subject = f"host {host}: the {each['name']} {kind}"
            if each["days"] < 0:
                yield Finding("certificate-expired", f"{subject} expired on {each['date']}", remedy, host=host)
            elif each["days"] < pki.WARNING:
                yield Finding(
                    "certificate-expiring",
                    f"{subject} expires on {each['date']}",
                    remedy,
                    ERROR if each["days"] < pki.FINDING else WARNING,
                    host,
                )
            elif each["kind"] == "authority" and each["days"] < pki.CA_WARNING and (each["name"], each["date"]) not in announced:
                announced.add((each["name"], each["date"]))
                yield Finding("certificate-expiring", f"{subject} expires on {each['date']}", ROTATE, WARNING, host)


def untrusted_certificates(site: Site) -> Iterator[Finding]:
    """Yield the certificates that the database servers would reject. An open connection hides that."""
    results = site.results("certificates")
    servers = [host for host in results if site.observed[host].get("members", {}).get("configuration", {}).get("transport") == TLS]
    # A server that has lost its files trusts nothing, which is reported as a missing certificate.
    trusted = {pem for host in servers for pems in results[host].get("trusted", {}).values() for pem in pems}
    switches = site.subsets("switch")
    for host, result in results.items():
        # A host keeps the certificate of a role that it no longer has.
        is_client = switches[host]["tls"] if host in switches else bool(servers) and host not in site.central
        in_use = {"central": host in servers, "chassis": is_client}
        for name, issuers in result.get("issuers", {}).items():
            if in_use[name] and (not issuers or trusted and trusted.isdisjoint(issuers)):
                yield Finding("certificate-untrusted", f"host {host}: the {name} certificate was not issued by a trusted CA", host=host)


def is_low(disk: Result) -> bool:
    """Return whether a file system is almost full."""
    return bool(disk["free"] < min(LOW_BYTES, LOW_SHARE * disk["size"]))


def disks(site: Site) -> Iterator[Finding]:
    """Yield the file systems that are almost full."""
    for host, file_systems in site.subsets("disks").items():
        for each in file_systems:
            if is_low(each):
                yield Finding(
                    "disk-low",
                    f"host {host}: the file system of {each['path']} has {each['free'] >> 20} of {each['size'] >> 20} MiB free",
                    host=host,
                )


def backups(site: Site, max_hours: float) -> Iterator[Finding]:
    """Yield the central hosts that lack a recent backup. A limit of 0 disables the check."""
    for host, backup in site.subsets("backup").items() if max_hours else ():
        if not backup or backup["age"] > max_hours * 3600:
            yield Finding("backup-age", f"central host {host} has no backup from the last {max_hours:g} hours", host=host)


def feature_results(site: Site) -> Iterator[tuple[str, str, Result]]:
    """Yield the role, host and result of each feature that should have reported its status."""
    for host, reports in site.results("features").items():
        for role, result in reports.items():
            yield role, host, result


def features(site: Site) -> Iterator[Finding]:
    """Yield the findings of the optional features."""
    for role, host, result in feature_results(site):
        if "findings" not in result or result.get("failed"):
            yield not_evaluated(FEATURE, f"the {role} role", reason(result), host)
        for each in result.get("findings", ()):
            yield Finding(
                each["id"], f"host {host}: {each['message']}", each["remedy"], each["severity"], host, tuple(each.get("related", ()))
            )
