# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A deviation that spans several rows: in LXD and Incus, what the sender allows also opens the receiver."""

from __future__ import annotations

import re

from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.rule_rows import AFTER_LB

# Those of an egress rule that allows, and of a default ingress action that blocks.
THEIR_PRIORITIES = {130: 300, 150: 100}
ROUTED_COPY = re.compile(r'\(inport == @(\w+_egress_reversed)\)(.*) && \(ip && outport == "[^"]+-lsp-router"\)')


def in_one_stage(tables: dict[str, list[dict]]) -> dict[str, list[dict]]:
    """Return our rows with the daemons' priorities, and with one row for each reversed egress rule."""
    copies = {row["_uuid"] for row in tables["ACL"] if row["options"] == AFTER_LB or row["match"].endswith(" && (eth.mcast)")}
    rules = [_as_theirs(row) for row in tables["ACL"] if row["_uuid"] not in copies]
    return {**tables, "ACL": rules, "Port_Group": [{**row, "acls": row["acls"] - copies} for row in tables["Port_Group"]]}


def _as_theirs(rule: dict) -> dict:
    match = ROUTED_COPY.sub(r"((ip && (inport == @\1)))\2", rule["match"])
    return {**rule, "match": match, "priority": THEIR_PRIORITIES.get(rule["priority"], rule["priority"])}
