# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rows that make a third chassis the witness of the two gateways of a network, or of a peering between sites.

A gateway that has lost all other members of its group is active only while it has a BFD session with a chassis that has bound a port
behind the router (ref_chassis in ovn-sb(5)). A chassis binds a port of the type external without an interface. The port is disabled and
has no addresses, so it carries no traffic.
"""

from __future__ import annotations

from collections.abc import Collection

from ...model import northbound as nb
from ...model.edits import Merge
from ...model.rows import Ref, Row, row
from ..base.names import Names
from ..base.refs import derived_marks, network_marks, refs_of


def witness_rows(names: Names, witness: str | None, current: Collection[str]) -> list[Row]:
    """Return the rows that replace the C(current) members of the witness group, or that delete the group and its port."""
    switch = refs_of(names).internal_switch
    if witness is None:
        return (
            [
                row(nb.LOGICAL_SWITCH_PORT, (names.witness_port,), parent=switch, state="absent"),
                row(nb.HA_CHASSIS_GROUP, (names.witness_group,), state="absent"),
            ]
            if current
            else []
        )
    group, port = group_and_port(names, names, derived_marks(names))
    return [group, *witness_member_rows(names, witness, current, network_marks(names)), port]


def witness_member_rows(names: Names, witness: str | None, current: Collection[str], marks: Merge) -> list[Row]:
    """Return the rows that replace the C(current) members of an existing witness group."""
    group = Ref(nb.HA_CHASSIS_GROUP, (names.witness_group,))
    joining = [row(nb.HA_CHASSIS, (witness,), {"priority": 1, "external_ids": marks}, parent=group)] if witness else []
    return [*joining, *(row(nb.HA_CHASSIS, (name,), state="absent", parent=group) for name in current if name != witness)]


def host_witness_rows(names: Names, chassis: str) -> list[Row]:
    """Return the rows of a further witness port, which always stays on one chassis."""
    group, port = group_and_port(names, Names(f"{names.base}:{chassis}"), derived_marks(names))
    return [group, row(nb.HA_CHASSIS, (chassis,), {"priority": 1, "external_ids": derived_marks(names)}, parent=group.ref), port]


def group_and_port(network: Names, witness: Names, marks: Merge) -> tuple[Row, Row]:
    """Return a witness group, and its port on a network's switch."""
    group = row(nb.HA_CHASSIS_GROUP, (witness.witness_group,), {"external_ids": marks})
    columns = {"type": "external", "enabled": False, "ha_chassis_group": group.ref, "external_ids": marks}
    return group, row(nb.LOGICAL_SWITCH_PORT, (witness.witness_port,), columns, parent=refs_of(network).internal_switch)
