# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Survey the RAFT clusters and the CAs, on which the desired certificates and firewall rules of all hosts depend."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field
from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.cluster.files import ABSENT

from ..cluster.election_timer import timer_changes
from ..cluster.plans import cluster_plan, pki_plan
from ..contract.step import Context, Result
from ..runtime import run_state
from ..runtime.survey import checks
from ..settings.central import CLUSTER, Central
from ..settings.pki import CA_PLAN, CA_RESULTS, SURVEYED, Pki
from ..settings.site import Site
from ..settings.variables import require_resolved

KEY: run_state.Key[dict[str, Any]] = run_state.Key("run/control-plane")
CLUSTER_WORK = ("faults", "moves", "restarts", "rejoins", "failing", "listeners", "timers")
HOST: run_state.Key[dict[str, Any]] = run_state.Key("run/control-plane.host")


@dataclass(frozen=True)
class ControlPlane:
    """What the survey found. Nothing is settled unless all central and CA hosts were read."""

    tls: bool = False
    # The clusters are healthy and match the inventory, and the CAs that they need exist.
    central_settled: bool = False
    # The CAs exist, and no previous CA is still trusted.
    pki_settled: bool = False
    # The planned changes to the clusters and the CAs. They do not depend on which member is the leader.
    pending: list[str] = field(default_factory=list)

    @classmethod
    def load(cls) -> ControlPlane:
        return cls(**run_state.load(KEY, {}))


def read(context: Context) -> None:
    """Save the state of a central or CA host, and its settings, because ovn_rbac and others may be defined only for its group."""
    site = context.site
    central, pki = Central(site), Pki(site)
    if site.host.name not in pki.ca_hosts:
        return
    pki.certificate_days()  # validate it before any change
    wanted = [
        *checks([{"authorities_folder": site.run.ca_dir}] if site.db.tls else [], "pki_info"),
        *checks([central.info_arguments] if site.host.is_central and site.host.manages_services else [], "cluster_info"),
    ]
    reports = context.module("survey", {"checks": wanted})["checks"] if wanted else []
    run_state.save(
        HOST.of(site.host.name),
        require_resolved(
            {
                **{report["type"]: report["result"] for report in reports if report["converged"]},
                "cluster": central.plan_arguments,
                "pki": pki.plan_arguments,
                "ca_hosts": pki.ca_hosts,
                "firewall": central.uses_firewall,
                "election_timer": central.election_timer if site.host.is_central else None,
            }
        ),
    )


def has_no_databases(site: Site) -> bool:
    """Return whether the survey read all central hosts and found no database, and the inventory names no other endpoints."""
    members = _results(site.hosts.central, "cluster_info") if site.variables.value("__common_play") == "survey" else []
    external = any(site.variables.is_set(f"ovn_{name}_connection") for name in ("northbound", "southbound"))
    return (
        bool(members)
        and not external
        and all(each["model"] == ABSENT and not each["running"] for member in members for each in member["databases"])
    )


def has_failed_member(site: Site) -> bool:
    """Return whether the survey found a central host whose databases or ovn-northd do not work."""
    members = [_saved(host).get("cluster_info") for host in site.hosts.central]
    return any(member and not member["ready"] for member in members)


def compare(site: Site) -> ControlPlane:
    """Plan the changes to the clusters and the CAs from what read() saved, and save the plans for the roles."""
    run_state.save(SURVEYED, site.hosts.active)
    settings = next(filter(None, map(_saved, Pki(site).ca_hosts)), None)
    control = _compare(site, settings) if settings else ControlPlane(site.db.tls)
    run_state.save(KEY, asdict(control))
    return control


def _compare(site: Site, settings: Mapping[str, Any]) -> ControlPlane:
    members, ca_hosts = _results(site.hosts.central, "cluster_info"), _results(settings["ca_hosts"], "pki_info")
    cluster = cluster_plan(members, running=site.hosts.active, **settings["cluster"]) if members else {}
    if cluster:
        cluster["timers"] = timer_changes(members, _saved(site.hosts.central[0])["election_timer"])
    cas = pki_plan(ca_hosts, missed=Pki(site).missed, **settings["pki"]) if ca_hosts else {}
    run_state.save(CLUSTER, {"members": members, "plan": cluster})
    run_state.save(CA_RESULTS, {"results": ca_hosts, **settings["pki"]})
    run_state.save(CA_PLAN, cas)
    tls = settings["cluster"]["tls"]
    has_cas = bool(cas) and not cas["faults"] and not cas["missing"]
    healthy = all(member["ready"] and member["guarded"] is (_saved(member["item"])["firewall"] or None) for member in members)
    settled = bool(cluster) and healthy and not any(cluster[key] for key in CLUSTER_WORK)
    return ControlPlane(tls, settled and (has_cas or not tls), has_cas and cas["trusted"] == cas["signing"], sorted(_pending(cluster, cas)))


def _saved(host: str) -> dict[str, Any]:
    return run_state.load(HOST.of(host), {})


def _results(hosts: Sequence[str], module: str) -> list[Result]:
    """Return the results of a module in the form of a loop over the hosts, or an empty list if a host has none."""
    results = [{**result, "item": host} for host in hosts if (result := _saved(host).get(module))]
    return results if len(results) == len(hosts) else []


def _pending(cluster: Mapping[str, Any], cas: Mapping[str, Any]) -> Iterator[str]:
    if cas.get("missing"):
        yield f"{cas['keeper']}: create the CAs"
    actions = {
        "found": "bootstrap the cluster of",
        "join": "join the cluster of",
        "alone": "dissolve the cluster of",
        "": "remove stale members of",
    }
    for host, steps in cluster.get("steps", {}).items():
        yield from (f"{host}: {actions[step['action']]} {step['name']}" for step in steps)
    for key, action in (("restarts", "restart"), ("rejoins", "switch the RAFT transport of")):
        yield from (f"{turn['host']}: {action} {', '.join(turn['daemons'])}" for turn in cluster.get(key, ()))
    yield from (
        f"{each['name']}: change the election timer from {each['before']} to {each['after']} ms" for each in cluster.get("timers", ())
    )
    for each in cluster.get("listeners", ()):
        yield (
            f"{each['name']}: listener {each['target']} {each['state']}, RBAC role {each['role'] or 'none'}, "
            f"inactivity probe {each['inactivity_probe']} ms"
        )
