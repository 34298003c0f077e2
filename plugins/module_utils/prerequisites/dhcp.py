# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn if a low-level module changes a DHCP option that the next run of its network would revert."""

from __future__ import annotations

from collections.abc import Iterator

from ..errors import Fault
from ..model.marks import DHCP_KEYS_MARK, NETWORK_MARK, NIC_NETWORK_MARK
from ..model.nb.dhcp import DERIVED, DHCP_OPTIONS
from ..ovsdb import operations as op
from ..ovsdb.database import Database
from ..reconcile.state.change import Plan


def reverted_options(plan: Plan, northbound: Database) -> Iterator[Fault]:
    """Yield a warning for each such row."""
    changes = {
        each.uuid: each for each in plan.changes if (each.table, each.action) == (DHCP_OPTIONS.name, "update") and "options" in each.columns
    }
    if not changes:
        return
    queries = [op.select(DHCP_OPTIONS.name, [op.by_uuid(uuid)], ["_uuid", "cidr", "external_ids"]) for uuid in changes]
    for row in (row for rows in northbound.read_in_pieces(queries) for row in rows):
        change, marks = changes[row["_uuid"]], row["external_ids"]
        options, network = change.columns["options"], marks.get(NETWORK_MARK) or marks.get(NIC_NETWORK_MARK)
        managed = (*DERIVED[6 if ":" in row["cidr"] else 4], *marks.get(DHCP_KEYS_MARK, "").split())
        if network and (keys := [key for key in managed if options.old.get(key) != options.new.get(key)]):
            yield change.wanted.fault(
                "options",
                f"the network {network} manages {', '.join(keys)}, and its next run reverts this change. "
                "Change the network's options instead.",
            )
