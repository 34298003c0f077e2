# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the rules that are not generated from the network configuration, and whose rank among those changes with the format update."""

from __future__ import annotations

from ..model.marks import ENTRY_MARKS
from ..network.acl.default_actions import BLOCKING_INGRESS_PRIORITY, EGRESS_PRIORITY
from ..network.base.filters import BLOCKING
from ..network.base.flavors import ORDINARY
from ..network.network.sender_stage import SERVICES_PRIORITY
from ..ovsdb import operations as op
from ..ovsdb.database import Database

# The former priorities of a default ingress action and of an egress rule that allows.
FORMER_DEFAULT, FORMER_EGRESS = 100, 300
DAEMON_PREFIXES = ("lxd_", "incus_")


def reordered_rules(database: Database) -> tuple[str, ...]:
    """Return the priority, match and action of each such rule."""
    between = [["priority", ">", FORMER_DEFAULT], ["priority", "<", FORMER_EGRESS]]
    (rules,) = database.read([op.select("ACL", between, ["priority", "match", "action", "external_ids"])])
    found = []
    for rule in rules:
        priority, action = rule["priority"], rule["action"]
        changes_rank = priority >= ORDINARY["egress"]["allow"] if action in BLOCKING else priority <= BLOCKING_INGRESS_PRIORITY
        if changes_rank and not _is_generated(rule):
            found.append(f"{priority} ({rule['match']}) {action}")
    return tuple(sorted(found))


def rules_beside_senders(database: Database) -> tuple[str, ...]:
    """Return the rules whose rank changes where egress rules move from to-lport to the from-lport stage after load balancing."""
    (rules,) = database.read([op.select("ACL", [], ["direction", "priority", "match", "action", "options", "external_ids"])])
    found = [rule for rule in rules if not _is_generated(rule) and _competes_with_senders(rule)]
    return tuple(sorted(f"{rule['direction']} {rule['priority']} ({rule['match']}) {rule['action']}" for rule in found))


def _competes_with_senders(rule: dict) -> bool:
    is_before = rule["direction"] == "from-lport"
    if is_before and rule["options"].get("apply-after-lb", "").lower() != "true":
        return False
    if rule["action"] not in BLOCKING:
        return rule["priority"] >= EGRESS_PRIORITY
    return rule["priority"] <= (SERVICES_PRIORITY if is_before else ORDINARY["egress"]["allow"])


def _is_generated(rule: dict) -> bool:
    return any(key in ENTRY_MARKS or key.startswith(DAEMON_PREFIXES) for key in rule["external_ids"])
