# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rows that make a third chassis the witness of a network's two gateways.

A gateway that has lost all other members of its group is active only while it has a BFD session with a chassis that has bound a port
behind the router (ref_chassis in ovn-sb(5)). A chassis binds a port of the type external without an interface. The port is disabled and
has no addresses, so it carries no traffic.
"""

from __future__ import annotations

from collections.abc import Collection

from ...model import northbound as nb
from ...model.rows import Row, row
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
    group = row(nb.HA_CHASSIS_GROUP, (names.witness_group,), {"external_ids": derived_marks(names)})
    port = {"type": "external", "enabled": False, "ha_chassis_group": group.ref, "external_ids": derived_marks(names)}
    return [
        group,
        row(nb.HA_CHASSIS, (witness,), {"priority": 1, "external_ids": network_marks(names)}, parent=group.ref),
        *(row(nb.HA_CHASSIS, (name,), state="absent", parent=group.ref) for name in current if name != witness),
        row(nb.LOGICAL_SWITCH_PORT, (names.witness_port,), port, parent=switch),
    ]
