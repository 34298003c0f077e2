# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Detect central hosts whose packages were upgraded without converting the databases of their RAFT cluster."""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.module_utils.errors import UNTOUCHED, first_few

from ..contract.step import PlanError, Result
from ..runtime import run_state
from ..settings.site import Site
from ..summary import journal
from .control_plane import HOST

REMEDY = "Run the overlay.ovn.upgrade playbook to convert the databases."


def review(site: Site, needs_northd: bool) -> None:
    """Warn about packages with newer schemas. Fail if the run would wait for an ovn-northd that cannot write to the old ones."""
    members = {host: run_state.load(HOST.of(host), {}).get("cluster_info", {}) for host in site.hosts.central}
    upgraded = {host: member for host, member in members.items() if member.get("databases") and _has_newer_release(member)}
    for host, member in upgraded.items():
        served, wanted = member["databases"][1]["schema_version"], member.get("northd_schema_version", "")
        if needs_northd and _is_newer(wanted, served):
            raise PlanError(
                f"Schema mismatch: the active ovn-northd on {host} needs the southbound schema {wanted}, but the database has {served}, so "
                f"no network change can reach the chassis. {REMEDY} {UNTOUCHED}"
            )
    if upgraded:
        journal.warn(
            f"Schema mismatch: the OVN packages on {first_few(upgraded)} are newer than the databases. Network changes may not reach the "
            f"chassis while the new ovn-northd is active. {REMEDY}"
        )


def _has_newer_release(member: Result) -> bool:
    """A point release can change one schema, so both must differ."""
    return all(_is_newer(each.get("installed_schema_version", ""), each.get("schema_version", "")) for each in member["databases"])


def _is_newer(version: str, other: str) -> bool:
    """Compare the major and minor numbers of two schema versions, either of which may be unknown."""
    return bool(version and other) and list(map(int, version.split(".")[:2])) > list(map(int, other.split(".")[:2]))
