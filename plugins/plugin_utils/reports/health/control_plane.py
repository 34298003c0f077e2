# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Health checks of the databases and daemons."""

from __future__ import annotations

from collections.abc import Iterator

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.info import HANGS
from ansible_collections.overlay.ovn.plugins.module_utils.errors import first_few
from ansible_collections.overlay.ovn.plugins.module_utils.finding import ERROR, UNKNOWN, WARNING, Finding

from .catalog import SITE
from .data_plane import broken_tunnels
from .site import Result, Site, not_evaluated, reason

# The site playbook starts a stopped server, but never kills one, because it may only be busy.
HUNG = {
    f"{database}: {HANGS}": f"If this persists, run 'kill -KILL $(cat /var/run/ovn/ovn{short}_db.pid)' on {{host}}, and then {SITE}."
    for database, short in (("OVN_Northbound", "nb"), ("OVN_Southbound", "sb"))
}
DAEMONS = {"northd": "ovn-northd", "controller": "ovn-controller", "vswitchd": "ovs-vswitchd", "ovsdb": "the ovsdb-server of Open vSwitch"}
# When a pool member starts, its chassis may report the status before ovn-northd has assigned the health check to it. A new chassis can be
# denied its first registration. It then retries without a pause, so that error matters only while it lasts.
TRANSIENT_REJECTIONS = ('"Service_Monitor"', 'row insertion into table "Chassis_Private"')
PORTS = {"northd": "ports 6641, 6642 and 16642", "controller": "port 6642"}


def quorum(site: Site) -> Iterator[Finding]:
    """Yield one finding if a clustered database has no leader. Stopped members alone prove nothing while the databases can be read."""
    members: dict[str, list[Result]] = {}
    for result in site.results("members").values():
        for each in result.get("databases", ()):
            if each["model"] == "clustered":
                members.setdefault(each["name"], []).append(each)
    lost = [
        name
        for name, some in members.items()
        if not any(each["leader"] and each["status"] == "cluster member" for each in some)
        and (not site.is_readable or any(each["running"] for each in some))
    ]
    if lost:
        yield Finding(
            "raft-quorum",
            f"RAFT quorum is lost for {' and '.join(lost)}: no reachable member has a leader, so the configuration cannot be changed",
        )


def databases(site: Site) -> Iterator[Finding]:
    """Yield the problems of each database server."""
    # A member that is cut off has more findings than each of the members that miss it.
    for host, result in sorted(site.results("members").items(), key=lambda item: -len(item[1].get("checks", ()))):
        if "databases" not in result:
            yield not_evaluated("database-down", "the database servers", reason(result), host)
        for each in result.get("checks", ()):
            yield Finding(
                each["id"],
                f"central host {host}: {each['message']}",
                HUNG.get(each["message"], ""),
                "" if each["evaluated"] else UNKNOWN,
                host,
                related=_lost_leaders(site, host, each["message"]) if each["id"] == "raft-member" else (),
            )
    if not site.is_readable:
        yield Finding("database-unreadable", f"cannot read the databases: {reason(site.info)}", related=(site.info.get("host", ""),))


def _lost_leaders(site: Site, host: str, message: str) -> tuple[str, ...]:
    """If the message says that a RAFT member has lost its leader, return the possible leaders to which it has no working tunnel."""
    database, _separator, problem = message.partition(": ")
    if "disconnected from the cluster" not in problem and "has no leader" not in problem:
        return ()
    leaders = [
        other
        for other, result in site.results("members").items()
        if any(each["name"] == database and each["role"] == "leader" for each in result.get("databases", ()))
    ]
    broken = broken_tunnels(site)
    return tuple(other for other in leaders or site.central if frozenset((host, other)) in broken)


def daemons(site: Site) -> Iterator[Finding]:
    """Yield the daemons that are stopped, paused, disconnected or unable to write."""
    for subset, program in DAEMONS.items():
        for host, daemon in site.subsets(subset).items():
            subject = f"host {host}: {program}"
            if daemon["state"] not in ("active", "standby", "running"):
                yield Finding(f"{subset}-down", f"{subject} is {daemon['state']}", host=host)
            elif daemon.get("disconnected"):
                yield Finding(
                    f"{subset}-down",
                    f"{subject} is not connected to the {' or '.join(daemon['disconnected'])} database",
                    f"Make sure that {host} can reach TCP {PORTS[subset]} of the central hosts, then run {SITE}.",
                    host=host,
                    related=tuple(site.central) if subset == "northd" else (),
                )
            elif "rejected" in daemon:
                yield from _rejections(host, subject, daemon, _moved_members(site, host) if subset == "controller" else [])


def _moved_members(site: Site, host: str) -> list[str]:
    """Return the ports on a host whose health checks are not assigned to its chassis."""
    return sorted(port for port, chassis in site.diagnostics.get("stale_monitors", {}).items() if chassis == site.system_ids.get(host))


def _rejections(host: str, subject: str, daemon: Result, moved: list[str]) -> Iterator[Finding]:
    error = daemon["last_error"]
    is_harmless = not daemon["rejected"] and any(text in (error or "") for text in TRANSIENT_REJECTIONS)
    if moved:
        yield Finding(
            "rbac-rejected",
            f"{subject} cannot write to the southbound database, because the health checks of {first_few(moved)} are not yet assigned "
            "to it",
            f"Run {SITE}, or repeat an overlay.ovn.networks task with sb_connection, or on a central host with the default connections.",
            ERROR if daemon["rejected"] else WARNING,
            host,
        )
    elif error and "RBAC" in error and not is_harmless:
        when = "is being" if daemon["rejected"] else "was recently"
        yield Finding(
            "rbac-rejected", f"{subject} {when} denied write access: {error}", severity=ERROR if daemon["rejected"] else WARNING, host=host
        )
    elif daemon["rejected"]:
        yield Finding(
            "transaction-rejected",
            f"{subject} cannot commit its transactions: {error or 'its log file does not give the reason'}",
            host=host,
        )


def progress(site: Site) -> Iterator[Finding]:
    """Yield a finding if ovn-northd or a chassis has not applied the current configuration."""
    sync = site.sync
    if "nb_cfg" not in sync:
        if sync:
            for check, subject in (
                ("northd-stalled", "the progress of ovn-northd"),
                ("chassis-lag", "the progress of the chassis"),
                ("version-skew", "the OVN versions"),
                ("router-path", "the paths through the routers, and unmanaged rules"),
            ):
                yield not_evaluated(check, subject, reason(sync))
        return
    northds = site.subsets("northd")
    if sync["sb_cfg"] < sync["nb_cfg"]:
        yield Finding(
            "northd-stalled", f"ovn-northd has not applied the latest change: it is at sequence number {sync['sb_cfg']} of {sync['nb_cfg']}"
        )
    elif len(northds) == len(site.central) and not any(each["state"] == "active" for each in northds.values()):
        yield Finding("northd-stalled", "ovn-northd is not active on any central host, so changes will not reach the chassis")
    for each in sync["lagging"]:
        if host := site.in_service.get(each["name"]):
            yield Finding(
                "chassis-lag",
                f"chassis {each['name']} has not applied the latest change: it is at sequence number {each['nb_cfg']} of {sync['sb_cfg']}",
                host=host,
            )


def versions(site: Site) -> Iterator[Finding]:
    """Yield the daemons whose release differs from that of the active ovn-northd. A point release matters only to a pinned chassis."""
    for kind in sorted({switch.get("unfinished", "") for switch in site.subsets("switch").values()} - {""}):
        yield Finding("upgrade-unfinished", f"an OVN {kind} has started but is not complete")
    active = site.sync.get("northd_version")
    for subset in ("northd", "controller") if active else ():
        for host, daemon in site.subsets(subset).items():
            version = daemon.get("version", active)
            text = f"host {host}: ovn-{subset} has version {version}, but the active ovn-northd has {active}"
            if version != active and subset == "controller" and site.health[host].get("switch", {}).get("match_northd_version"):
                yield Finding(
                    "version-pinned", f"{text}. The chassis ignores all changes, because ovn-match-northd-version is set", host=host
                )
            elif version.split(".")[:2] != str(active).split(".")[:2]:
                yield Finding("version-skew", text, host=host)
