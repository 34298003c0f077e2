# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A deviation that spans several rows: ACL rules match addresses per network here, and across all networks in LXD and Incus."""

from __future__ import annotations

import re

from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.rule_rows import UNTRACKED_PRIORITY
from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.spoofing import ACL_POLICY_PRIORITIES

from .acl_selectors import by_addresses
from .one_stage import in_one_stage

NETWORK_SUFFIX = re.compile(r"__\w+(?=_ip[46])")
# The recorded rules name other ACLs only as their source.
UNUSED_ACL = re.compile(r"0 /\* (\w+) \*/")
INCUS_FAILSAFE = re.compile(r"inport == @(\w+_(?:all|ingress|egress|reversed))(?= \|\| outport)")
RECEIVER = re.compile(r"\(outport == @(\w+)\)")
BY_SOURCE = r"(ip4.src == $\1_ip4 || ip6.src == $\1_ip6)"
INCUS_PRIORITIES = {499: 500, 301: 300}


def unscoped(tables: dict[str, list[dict]]) -> dict[str, list[dict]]:
    """Return our rows with each member group merged into the ACL's own group, and without the anti-spoofing policies and untracking rows."""
    tables = in_one_stage(tables)
    rules = {row["_uuid"]: row for row in tables["ACL"] if row["priority"] != UNTRACKED_PRIORITY}
    groups = {row["name"]: {**row, "acls": row["acls"].intersection(rules)} for row in tables["Port_Group"]}
    for name in [name for name in groups if "__" in name]:
        for uuid in groups.pop(name)["acls"]:
            stateless = rules[uuid]["action"] == "allow-stateless" and RECEIVER.match(rules[uuid]["match"])
            groups[stateless[1] if stateless else name.partition("__")[0]]["acls"] |= {uuid}
    policies = {row["_uuid"] for row in tables["Logical_Router_Policy"] if row["priority"] in ACL_POLICY_PRIORITIES}
    return {
        **tables,
        "Port_Group": list(groups.values()),
        "ACL": [
            {**row, "match": _match(row["match"]), "priority": INCUS_PRIORITIES.get(row["priority"], row["priority"])}
            for row in rules.values()
        ],
        "Logical_Router_Policy": [row for row in tables["Logical_Router_Policy"] if row["_uuid"] not in policies],
        "Logical_Router": [{**row, "policies": row["policies"] - policies} for row in tables["Logical_Router"]],
    }


def _match(match: str) -> str:
    return INCUS_FAILSAFE.sub(BY_SOURCE, UNUSED_ACL.sub(BY_SOURCE, by_addresses(NETWORK_SUFFIX.sub("", match))))
