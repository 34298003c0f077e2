# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan changes to the RAFT clusters and the CAs from the results of cluster_info and pki_info."""

from __future__ import annotations

from typing import Any

from ansible_collections.overlay.ovn.plugins.module_utils.cluster import plan
from ansible_collections.overlay.ovn.plugins.module_utils.cluster.site import looks_of, sites
from ansible_collections.overlay.ovn.plugins.module_utils.errors import Fault, InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.cluster import listeners, rebuild, removal, trust

from .site_detection import detect_site


def cluster_plan(
    results: list[dict[str, Any]],
    addresses: dict[str, str],
    running: list[str],
    tls: bool = False,
    probe: int = 60000,
    *,
    rbac: bool = True,
    keep_transport: bool = False,
) -> dict[str, Any]:
    looks = looks_of(results)
    found = sites(looks, addresses, running, tls)
    faults, steps = plan.cluster_plan(looks, addresses, running, tls)
    faults += [fault for site in found if tls for fault in listeners.tls_faults(site)]
    if keep_transport and detect_site(results, tls)["tls"] != tls:
        faults = [
            Fault(
                "ovn_tls",
                "the transport of the existing databases was not detected at the start of this run. Run the playbook again "
                "when all central hosts are reachable, or set this variable.",
            )
        ]
    return {
        "faults": _message(rebuild.interrupted_restore(looks) or faults),
        "steps": steps,
        "moves": any(steps.values()),
        "restarts": plan.restarts(looks, found),
        "rejoins": plan.rejoins(found),
        "failing": sorted({host for site in found for host in site.failing}),
        "listeners": [step for site in found for step in listeners.changes(site, tls, probe, rbac)],
        "serving": listeners.is_serving(found[0], tls),
        "sources": sorted({source for look in looks.values() if look for source in look["sources"]}),
    }


def cluster_removal(results: list[dict[str, Any]], addresses: dict[str, str], asked: list[str]) -> dict[str, Any]:
    looks = looks_of(results)
    faults, hosts, steps = removal.cluster_removal(looks, addresses, asked)
    return {"faults": _message(faults), "hosts": hosts, "answering": [host for host in hosts if looks[host]], "steps": steps}


def cluster_rebuild(
    results: list[dict[str, Any]], backups: dict[str, list[dict[str, Any]]] | None = None, asked: str = ""
) -> dict[str, Any]:
    looks = looks_of(results)
    serving = [host for host, look in looks.items() if look and all(each["running"] for each in look["databases"])]
    faults, sources = rebuild.recovery(sites(looks, {}, [])) if backups is None else rebuild.restoration(backups, asked, serving)
    return {"faults": _message([*rebuild.unreached(looks), *faults]), "sources": sources}


def pki_plan(results: list[dict[str, Any]], central: list[str], keeper: str, missed: list[str], force: bool = False) -> dict[str, Any]:
    if failed := [Fault(each["item"], each["msg"]) for each in results if each.get("failed") and not each.get("unreachable")]:
        return {"faults": _message(failed)}
    faults, planned = trust.pki_plan(looks_of(results), central, keeper, missed, force)
    return {"faults": _message(faults), **planned}


def _message(faults: list[Fault]) -> str:
    return str(InvalidInput(faults)) if faults else ""
