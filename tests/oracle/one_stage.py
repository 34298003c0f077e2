# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A deviation that spans several rows: the recorded releases of LXD and Incus evaluate both ends of a packet in one stage."""

from __future__ import annotations

import re

from ansible_collections.overlay.ovn.plugins.module_utils.network.acl.rule_rows import AFTER_LB

# Those of an egress rule that allows, and of a default ingress action that blocks.
THEIR_PRIORITIES = {130: 300, 150: 100}
ROUTED_COPY = re.compile(r'\(inport == @(\w+)\)(.*) && \(ip && outport == "[^"]+-lsp-router"\)')
ROUTED_DEFAULT = re.compile(r'(inport == "[^"]+") && outport == "[^"]+-lsp-router"')
FAILSAFE = re.compile(r"outport == @(\w+)")


def in_one_stage(tables: dict[str, list[dict]]) -> dict[str, list[dict]]:
    """Return our rows with the daemons' priorities, and with one row for each egress rule and default action."""
    copies = {row["_uuid"] for row in tables["ACL"] if row["options"] == AFTER_LB or row["match"].endswith(" && (eth.mcast)")}
    rules = [_as_theirs(row) for row in tables["ACL"] if row["_uuid"] not in copies]
    parents = {table: [{**row, "acls": row["acls"] - copies} for row in tables[table]] for table in ("Port_Group", "Logical_Switch")}
    return {**tables, "ACL": rules, **parents}


def _as_theirs(rule: dict) -> dict:
    match = ROUTED_COPY.sub(r"((ip && (inport == @\1)))\2", rule["match"])
    if default := ROUTED_DEFAULT.fullmatch(match):
        match = default[1]
    if failsafe := FAILSAFE.fullmatch(match):
        match = f"(inport == @{failsafe[1]} || {match})"
    return {**rule, "match": match, "priority": THEIR_PRIORITIES.get(rule["priority"], rule["priority"])}
