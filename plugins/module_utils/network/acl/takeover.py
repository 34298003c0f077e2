# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""ACLs that LXD or Incus made and that are taken over: rules of theirs that are none of ours go, or they would hold on."""

from __future__ import annotations

import re

from ...model import northbound as nb
from ...model.marks import ACL_MARK, MARK_PREFIX
from ...model.rows import Ref, Row

MARKS = ("lxd_port_group", "incus_port_group")
# Their baseline rule for DHCP, which allows any destination. The name of the router's port begins with that of the switch.
WIDE_DHCP = re.compile(r'outport == "(.+)-lsp-router" && \(\(ip4 && udp.dst == 67\) \|\| \(ip6 && udp.dst == 547\)\)')


def superseded(rows: list[Row], rules: list[dict]) -> list[Row]:
    """C(rows) are all that a task wants; C(rules) those of the table ACL, each with C(_uuid), its key and C(external_ids)."""
    if not rules:
        return []
    groups = {row.ref.key[0] for row in rows if _is_group(row)}
    wanted = {(row.ref.scope.key[0], *row.ref.key[:3]) for row in rows if row.ref.table is nb.ACL and row.ref.scope}
    # A default action of a NIC can have the same match as ours at another priority, or in another direction.
    matches = {(group, match) for group, _direction, _priority, match in wanted}
    return _wide_dhcp_rules(rows, rules) + [
        Row(Ref(nb.ACL, (rule["direction"], rule["priority"] or None, rule["match"], None), Ref(nb.PORT_GROUP, (group,)), rule["_uuid"]),
            state="absent")
        for rule in rules
        if (group := _their_group(rule)) in groups or (group, rule["match"]) in matches
        if (group, rule["direction"], rule["priority"] or None, rule["match"]) not in wanted
    ]


def _wide_dhcp_rules(rows: list[Row], rules: list[dict]) -> list[Row]:
    """Return the deletion of that rule for each switch whose baseline rules the task writes."""
    written = {(row.ref.scope, row.ref.key[1]) for row in rows if row.ref.table is nb.ACL}
    absent = []
    for rule in rules:
        found = WIDE_DHCP.fullmatch(rule["match"])
        switch = Ref(nb.LOGICAL_SWITCH, (found[1],)) if found else None
        if switch and (switch, rule["priority"]) in written:
            absent.append(Row(Ref(nb.ACL, (rule["direction"], rule["priority"], rule["match"], None), switch, rule["_uuid"]), state="absent"))
    return absent


def _is_group(row: Row) -> bool:
    marks = row.columns.get("external_ids")
    return row.ref.table is nb.PORT_GROUP and row.state == "present" and marks is not None and ACL_MARK in marks.items


def _their_group(rule: dict) -> str | None:
    """The group that a rule is in, when a daemon made it and nobody has taken it over yet."""
    marks = rule["external_ids"]
    if any(key.startswith(MARK_PREFIX) for key in marks):
        return None
    return next((marks[mark] for mark in MARKS if mark in marks), None)
