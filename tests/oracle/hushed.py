# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Deviations that span several rows: a switch's rules for ARP, DNS and direct routing, its peers' names, and a router's policies against loops."""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.module_utils.model.marks import DERIVED_MARK
from ansible_collections.overlay.ovn.plugins.module_utils.network.network.baseline import HUSHED_PRIORITY
from ansible_collections.overlay.ovn.plugins.module_utils.network.network.direct_routing import EXEMPT_PRIORITY, PRIVATE_PRIORITY
from ansible_collections.overlay.ovn.plugins.module_utils.network.network.loops import LOOP_PRIORITY, OWN_REPLY_PRIORITY
from ansible_collections.overlay.ovn.plugins.module_utils.network.nic.resolvers import RESOLVER_PRIORITY


def unhushed(tables: dict[str, list[dict]]) -> dict[str, list[dict]]:
    """Our rows without them."""
    rules = {
        row["_uuid"] for row in tables["ACL"] if row["priority"] in (HUSHED_PRIORITY, RESOLVER_PRIORITY, PRIVATE_PRIORITY, EXEMPT_PRIORITY)
    }
    policies = {row["_uuid"] for row in tables["Logical_Router_Policy"] if row["priority"] in (LOOP_PRIORITY, OWN_REPLY_PRIORITY)}
    names = {row["_uuid"] for row in tables["DNS"] if DERIVED_MARK in row["external_ids"]}
    return {
        **tables,
        "DNS": [row for row in tables["DNS"] if row["_uuid"] not in names],
        "Logical_Router_Policy": [row for row in tables["Logical_Router_Policy"] if row["_uuid"] not in policies],
        "Logical_Router": [{**row, "policies": row["policies"] - policies} for row in tables["Logical_Router"]],
        "ACL": [row for row in tables["ACL"] if row["_uuid"] not in rules],
        "Logical_Switch": [
            {**row, "acls": row["acls"] - rules, "dns_records": row["dns_records"] - names} for row in tables["Logical_Switch"]
        ],
    }
