# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Deviations that span several rows: the load balancer of a default target, and the ACLs that forwards and load balancers need."""

from __future__ import annotations

from ansible_collections.overlay.ovn.plugins.module_utils.network.listener.shared_rows import SHARED_PRIORITY


def in_lxd_layout(tables: dict[str, list[dict]]) -> dict[str, list[dict]]:
    """Return our rows without those ACLs, and with each default target of a router in the forward's TCP load balancer."""
    routed = {uuid for row in tables["Logical_Router"] for uuid in row["load_balancer"]}
    defaults = {
        row["name"].removesuffix("-default") + "-tcp": row
        for row in tables["Load_Balancer"]
        if row["name"].endswith("-default") and row["_uuid"] in routed
    }
    gone = {row["_uuid"] for row in defaults.values()} | {row["_uuid"] for row in tables["ACL"] if row["priority"] == SHARED_PRIORITY}
    result = {
        table: [
            {**row, **{column: row[column] - gone for column in ("acls", "load_balancer") if column in row}}
            for row in rows
            if row["_uuid"] not in gone
        ]
        for table, rows in tables.items()
    }
    for row in result["Load_Balancer"]:
        row["vips"] = {**row["vips"], **defaults.get(row["name"], row)["vips"]}
    return result
