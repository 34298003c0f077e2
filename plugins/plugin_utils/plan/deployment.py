# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Stop a run before it changes a host that serves another OVN deployment, or databases that do not fit the run."""

from __future__ import annotations

from typing import Any

from ansible.utils.display import Display

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED

from ..cluster.deployments import Deployment
from ..contract.step import Context, PlanError, Result, succeeded
from ..inventory.addresses import MAY_FALL_BACK, TUNNEL_ADDRESS, connection_address
from ..inventory.required_ports import save_sources
from ..runtime import run_state
from ..runtime.survey import Check, checks
from ..settings import contributions
from ..settings.chassis import CERTIFICATES
from ..settings.site import RoleSettings, Site
from ..summary import journal, progress
from . import site_guards
from .site_guards import FORCE

REMEDY = (
    "Delete the host from this inventory. To move it here, first remove it with the decommission or central_remove playbook of the other "
    f"deployment. To continue anyway, and interrupt the other deployment's use of the host, add -e {FORCE}=true."
)
REBUILT = (
    "If you replaced a lost central host and it has come back, keep its replacement in ovn_central, and follow "
    "'If the lost host comes back' in the recovery guide instead."
)
MAX_HOSTS = 20
REPORT: run_state.Key[dict[str, Any]] = run_state.Key("run/deployment.report")
DELEGATE_REPORT: run_state.Key[dict[str, Any]] = run_state.Key("run/deployment.delegate")
VERIFIED: run_state.Key[list[str]] = run_state.Key("run/deployment.verified")


class Verification(RoleSettings):
    """What the roles need to know when they run outside the collection's playbooks."""

    @property
    def pending(self) -> bool:
        """Without southbound endpoints, as in a play with only the uplink role, there is no deployment to compare with."""
        return self.site.host.name not in run_state.load(VERIFIED.of(self.site.hosts.site_id), []) and bool(self.site.db.southbound)


def check(site: Site, backup: str | None = None) -> Check:
    """Return the check for the survey module. A host that has no TLS settings in Open vSwitch uses those of the inventory."""
    # These templates may need variables that only a chassis has, or the facts of a host that is down.
    ssl, connection = site.variables.optional("ovn_ovs_ssl") or {}, site.variables.optional("ovn_ovs_connection")
    files = {option: ssl.get(option) for option in CERTIFICATES}
    # Another tool keeps its databases elsewhere, and those in the default places may be obsolete.
    if site.host.manages_services:
        files |= {"database_folder": "/var/lib/ovn", "ovs_file": None if connection else "/etc/openvswitch/conf.db"}
    if site.host.name in site.hosts.central:
        files |= {"contents": "local"} if site.host.manages_services else _remote_contents(site)
    if connection_ip := connection_address(site.host.name, site.variables, "ovn_encap_ip"):
        files |= {"connection_address": connection_ip, "fall_back": run_state.load(MAY_FALL_BACK.of(site.host.name))}
    (only,) = checks([files], "deployment", sb_connection=site.db.southbound, ovs_connection=connection, backup=backup)
    return {**only, "independent": True}


def _remote_contents(site: Site) -> dict[str, Any]:
    files = {option: path for option in CERTIFICATES if (path := site.db.credentials.get(f"OVN_{option.upper()}"))}
    return {"contents": "remote", "nb_connection": site.db.northbound, **files}


def inspect_databases(context: Context) -> None:
    """Read the databases from the host for northbound tasks if no central host does, as with --limit."""
    site = context.site
    if set(site.hosts.central).isdisjoint(site.hosts.active):
        survey = context.module(
            "survey", {"checks": checks([_remote_contents(site)], "deployment", sb_connection=site.db.southbound, ovs_connection=[])}
        )
        contents = succeeded(survey["checks"][0]["result"]).get("contents")
        run_state.save(DELEGATE_REPORT.of(site.hosts.site_id), {"contents": contents, "force": site.variables.flag(FORCE)})


def record(site: Site, result: Result) -> None:
    """Save the result of a host's check."""
    report = {key: succeeded(result).get(key) for key in ("database", "chassis", "target", "backup", "contents")}
    run_state.save(REPORT.of(site.hosts.site_id, site.host.name), {**report, "force": site.variables.flag(FORCE)})
    save_sources(site.host.name, result.get("sources", {}))
    if "tunnel_address" in result:
        run_state.save(TUNNEL_ADDRESS.of(site.host.name), result["tunnel_address"])


def is_new_chassis(site: Site, host: str) -> bool:
    """Return whether a host has reported that its Open vSwitch is not configured for OVN."""
    report = run_state.load(REPORT.of(site.hosts.site_id, host))
    return report is not None and not report["chassis"]


def has_abandoned_pause(site: Site) -> bool:
    """Return whether all central hosts report that MAC aging is paused without an unfinished upgrade."""
    reports = [run_state.load(REPORT.of(site.hosts.site_id, host), {}) for host in site.hosts.central]
    return bool(reports) and all((report.get("contents") or {}).get("abandoned_pause") for report in reports)


def inspect(context: Context) -> None:
    """Inspect one host. The option `sources` lists the backups that are about to be restored."""
    site = context.site
    backup = next(
        (each["src"] for each in context.options.get("sources", ()) if (each["host"], each["name"]) == (site.host.name, "OVN_Southbound")),
        None,
    )
    record(site, context.module("survey", {"checks": [check(site, backup)]})["checks"][0]["result"])


def verify(context: Context) -> None:
    """Fail if an inspected host of this play serves another deployment, or if the databases do not fit, unless the user forces it."""
    site, hosts = context.site, context.site.hosts
    reports = {
        host: report
        for host in dict.fromkeys([*hosts.certified, *hosts.active])
        if (report := run_state.load(REPORT.of(hosts.site_id, host)))
    }
    deployment = Deployment(
        reports,
        hosts.central,
        set(hosts.chassis),
        lambda: [address for each in hosts.identities for address in each["encap_ips"]],
        site.variables.is_set("ovn_southbound_connection"),
    )
    # Other hosts matter only if they get a client certificate, which would replace that of a central host.
    members = {
        *hosts.central,
        *hosts.chassis,
        *((*hosts.clients, *hosts.dns, *contributions.northbound_clients(site)) if site.db.tls else ()),
    }
    affected = [host for host in hosts.active if host in reports and host in members]
    conflicts = {host: f"{host} serves another OVN deployment: {reason}." for host in affected if (reason := deployment.conflict(host))}
    if rejected := [host for host in conflicts if not reports[host]["force"]]:
        remedies = [REMEDY, REBUILT] if any(reports[host]["database"] for host in rejected) else [REMEDY]
        raise PlanError(" ".join([*(conflicts[host] for host in rejected[:MAX_HOSTS]), *remedies, UNTOUCHED]), hosts=rejected)
    if not site.variables.flag("common_reads_only"):
        sources = [*reports.values(), run_state.load(DELEGATE_REPORT.of(hosts.site_id), {})]
        site_guards.verify(site, [each for each in sources if each.get("contents")], reports)
    for conflict in conflicts.values():
        warning = (
            f"{conflict} The run continues because {FORCE} is set. Delete the host from the other inventory, and decommission it there."
        )
        Display().warning(warning)
        journal.notice(warning)
    run_state.save(
        VERIFIED.of(hosts.site_id), [*run_state.load(VERIFIED.of(hosts.site_id), []), *(host for host in hosts.active if host in reports)]
    )
    if site.variables.flag("common_access_optional"):
        forget_unreachable(set(hosts.chosen) - set(hosts.central))
    else:
        run_state.save(progress.SKIPPED, sorted(set(hosts.active).difference(reports, hosts.lost)))


def forget_unreachable(hosts: set[str]) -> None:
    """Keep hosts that the playbook does not need to reach out of the failed hosts of its summary."""
    remaining = [host for host in run_state.items(run_state.UNREACHABLE) if host not in hosts]
    run_state.discard(run_state.UNREACHABLE)
    for host in remaining:
        run_state.append(run_state.UNREACHABLE, host)
