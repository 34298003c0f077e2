# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Find the networks whose preferred gateway a change replaces."""

from __future__ import annotations

from ..model import northbound as nb
from ..model.rows import Row
from ..network.document.compiler import Compiled
from ..network.state.overrides import Overrides


def gateway_moves(compiled: Compiled) -> list[dict[str, str]]:
    """Return the old and new chassis with the highest priority, for each existing network in which they differ."""
    desired: dict[str, list[Row]] = {}
    for row in compiled.want.rows:
        if row.ref.table is nb.HA_CHASSIS and row.state == "present":
            desired.setdefault(row.place.parent.key[0], []).append(row)
    observed = compiled.document.observed
    moves = []
    # The dictionary's own method does not add all networks to the read set.
    for name, network in sorted(dict.items(compiled.document.networks)):
        group = network.settings.names.chassis_group
        before = {**observed.members.get(group, {}), **observed.priority_overrides.get(group, Overrides()).priorities}
        after = {row.ref.key[0]: row.columns["priority"] for row in desired.get(group, ())}
        if before and after and _preferred(before) != _preferred(after):
            moves.append({"network": name, "from": _preferred(before), "to": _preferred(after)})
    return moves


def _preferred(priorities: dict[str, int]) -> str:
    return max(sorted(priorities), key=priorities.__getitem__)
