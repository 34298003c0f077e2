# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Build the input of the survey module from the roles' desired state, and interpret its reports.

A stage is the name of a role. Each role lists its desired state on a host in the method checks() of its settings.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

Check = dict[str, Any]
HostVars = Mapping[str, Mapping[str, Any]]

DIFFERENCES = {
    "pki_certificate": "a host certificate is missing or must be replaced",
    "ovs_ssl": "the TLS settings of Open vSwitch differ from the inventory",
    "external_ports": "the external interfaces or tunnels differ from the inventory",
    "interconnect": "the peerings with other sites differ from the inventory",
    "interconnect_daemon": "ovn-ic is not running with the inventory's settings",
    "ipsec_host": "the IPsec services, files or policies differ from the inventory",
    "lxd_connection": "the OVN connection of LXD or Incus differs from the inventory",
    "underlay_firewall": "the underlay firewall is missing or outdated",
    "host_firewall": "the rules in ufw or firewalld are missing or outdated",
    "package_holds": "the package holds are missing or outdated",
    "nics": "the instance interfaces differ from the inventory",
}


def without_nulls(arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Return module arguments without those that are null, so that the module's defaults apply."""
    return {name: value for name, value in arguments.items() if value is not None}


def checks(items: Iterable[Any], kind: str, /, **shared: Any) -> list[Check]:
    """Return one check per item. An item holds the check's arguments, and C(shared) those that all items have in common."""
    # An invalid item fails its check. The role then runs and reports the error with the name of the variable.
    arguments = [without_nulls({**shared, **item}) if isinstance(item, Mapping) else {"invalid": item} for item in items]
    return [{"type": kind, "args": args, "item": {key: args[key] for key in ("name", "state") if key in args}} for args in arguments]


def host_state(survey: Mapping[str, Any], stages: Sequence[str]) -> dict[str, Any]:
    """Return the C(converged) stages of one host, the C(reason) why the next stage is not, and their C(results) by type of check."""
    state: dict[str, Any] = {"converged": [], "reason": "", "results": {}, "optional_roles": survey.get("optional_roles", [])}
    if "checks" not in survey:
        return state
    for stage in stages:
        reports = [report for report in survey["checks"] if report["stage"] == stage]
        state["reason"] = next(filter(None, map(_difference, reports)), "")
        if state["reason"]:
            break
        state["converged"].append(stage)
        for report in reports:
            state["results"].setdefault(report["type"], []).append({**report["result"], "item": report["item"]})
    return state


def _difference(report: Mapping[str, Any]) -> str:
    """Return why a role must run because of this check, or an empty string. Roles also wait for what is configured but not working."""
    kind, result = report["type"], report["result"]
    if result.get("failed"):
        return f"the {kind} check could not be completed"
    if not report["converged"]:
        return result.get("msg") or DIFFERENCES.get(kind, f"the {kind} configuration differs from the inventory")
    if kind == "chassis" and (result["stale"] or result["replaced"] or not result["registered"]):
        return "the chassis is not registered correctly in the southbound database"
    if kind == "nics" and (result["down"] or result["left_out"]):
        return "a NIC is down or cannot be attached"
    return ""
