# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The planning steps that remove central hosts."""

from __future__ import annotations

from typing import Any

from ..cluster.plans import cluster_removal
from ..contract.step import Context, PlanError, StepResult
from ..settings.central import NO_FIREWALL, NORTHD_FILE, SERVICES, Central
from ..settings.pki import Pki
from ..summary import journal
from .central import read_members
from .central_rebuild import MARKER


class MemberRemoval(StepResult):
    hosts: list[str]
    answering: list[str]
    steps: list[dict[str, Any]]


def members(context: Context) -> MemberRemoval:
    """Plan how the hosts in ovn_hosts leave the clusters. Fail if data or the quorum would be lost."""
    site = context.site
    context.require_linear("remove members of the database cluster", site.hosts.selected)
    removal = cluster_removal(read_members(site), site.db.central["places"], site.hosts.named)
    if removal["faults"]:
        raise PlanError(removal["faults"])
    return {"hosts": removal["hosts"], "answering": removal["answering"], "steps": removal["steps"]}


def next_steps(context: Context) -> None:
    """Report what the operator must do after the `hosts` were removed."""
    if hosts := context.options["hosts"]:
        context.lines.append(
            f"Delete {', '.join(hosts)} from the group {context.site.hosts.central_group}; otherwise the site playbook adds the host to the "
            "cluster again. If the host is also a chassis that will not return, run the decommission playbook for it. Then run the site "
            "playbook without --tags and --limit to update the database endpoints on all hosts. Do this before you remove another central host."
        )
        if not context.site.run.check_mode:
            journal.notice(context.lines[0])


class HostRemoval(StepResult):
    config: dict[str, Any]


def host(context: Context) -> HostRemoval:
    """Return the `config` that removes the central services. User-provided CAs, and those of ovn_pki_host, are kept."""
    site, central = context.site, Central(context.site)
    # The host may remain a chassis, and must not keep the rights of its central certificate.
    paths = [
        MARKER,
        "/var/lib/ovn/ovnnb_db.db",
        "/var/lib/ovn/ovnsb_db.db",
        central.options_file,
        NORTHD_FILE,
        f"{site.run.pki_dir}/central",
        *(file["path"] for file in central.unit_files),
    ]
    if Pki(site).named_host != site.host.name:
        stored = context.module("pki_info", {"authorities_folder": site.run.ca_dir})["authorities"]
        paths += [f"{site.run.ca_dir}/{name}" for name, ca in stored.items() if not ca["given"]]
    optional = site.host.lacks_central or bool(central.unit_files)
    units = [
        {"name": unit["name"], "state": "stopped", "optional": optional, **({"enabled": False} if "enabled" in unit else {})}
        for unit in SERVICES
    ]
    return {
        "config": {"units": units, "firewall": NO_FIREWALL, "files": [{"path": path} for path in paths], "removed_component": "central"}
    }
