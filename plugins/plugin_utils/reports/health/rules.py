# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Health checks of rules that the collection did not create. Only a declared rule excuses a lost packet."""

from __future__ import annotations

import shlex
from collections.abc import Iterator

from ansible_collections.overlay.ovn.plugins.module_utils.finding import Finding
from ansible_collections.overlay.ovn.plugins.module_utils.network.base.filters import sets_filters
from ansible_collections.overlay.ovn.plugins.module_utils.reach.reasons import OFFSET

from .site import Result, Site


def of_network(site: Site, network: str) -> list[Result]:
    """Return the rules that apply to a network besides the generated ones."""
    return [each for each in site.diagnostics.get("rules", ()) if site.networks[network]["base_name"] in each["networks"]]


def can_block(site: Site, network: str) -> bool:
    """Return whether a network has a rule besides the generated ones that drops or reroutes packets."""
    return any(each["columns"].get("action") in ("drop", "reject", "reroute") for each in of_network(site, network))


def filtered_networks(site: Site) -> set[str]:
    """Return the networks in which a declared rule can deny packets."""
    denying = [
        each for each in site.diagnostics.get("rules", ()) if each["declared"] and each["columns"].get("action") in ("drop", "reject")
    ]
    base_names = {name for each in denying for name in each["networks"]}
    return {
        *(name for name, each in site.networks.items() if each["base_name"] in base_names),
        *(name for name, each in site.stored["networks"].items() if sets_filters(each)),
        *(nic["network"] for nic in site.info.get("nics", ()) if sets_filters(site.nic_options(nic))),
    }


def behind_flow(site: Site, network: str, flow: Result | None) -> Result | None:
    """Return the ACL or router policy that drops or reroutes packets with a logical flow, unless it is a generated one."""
    if not flow:
        return None
    table, priority = ("ACL", flow["priority"] - OFFSET) if "_acl" in flow["stage"] else ("Logical_Router_Policy", flow["priority"])
    return next(
        (
            each
            for each in of_network(site, network)
            for row in [each["columns"]]
            if each["table"] == table
            and row["priority"] == priority
            and row["action"] in ("drop", "reject", "reroute")
            and (row["match"] == flow["match"] or f"({row['match']})" in flow["match"])
        ),
        None,
    )


def describe(rule: Result) -> str:
    columns = ", ".join(f"{name} {value}" for name, value in sorted(rule["columns"].items()))
    return f"{rule['table']} {rule['uuid'][:8]} of {rule['parent']} ({columns})"


def blocking(site: Site, rule: Result) -> Finding:
    """Return the finding for an unmanaged rule that stopped a test packet."""
    return Finding("unmanaged-drop", f"the unmanaged {describe(rule)} blocks traffic", _remedy(site, rule), related=(location(rule),))


def location(rule: Result) -> str:
    return f"rule {rule['uuid']}"


def unmanaged(site: Site) -> Iterator[Finding]:
    for rule in site.diagnostics.get("rules", ()):
        if not rule["declared"]:
            yield Finding(
                "unmanaged-rule",
                f"the unmanaged {describe(rule)} applies to a managed network",
                _remedy(site, rule),
                related=(location(rule),),
            )


def _remedy(site: Site, rule: Result) -> str:
    command = shlex.join(["ovn-nbctl", "--no-leader-only", "remove", rule["parent_table"], rule["parent"], rule["column"], rule["uuid"]])
    return f"To delete it, run '{command}' on {site.database_host}. If you need the rule, declare it in the inventory instead."
