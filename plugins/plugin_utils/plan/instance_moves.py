# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Warn if separate calls of the instance_nic role in one play put an instance on different hosts.

A loop over a list in host_vars makes one call for each host, so a name that two hosts use looks like an intended move.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from ...module_utils.errors import first_few
from ...module_utils.inventory.nics import PRESENT
from ...module_utils.inventory.places import nic_hosts
from ..runtime import run_state
from ..summary import journal

# By play: the hosts of each logical port, as its last call defined them.
PLACES: run_state.Key[dict[str, list[str]]] = run_state.Key("run/instances.places")


def warn_of_moves(play: str, nics: Iterable[Mapping[str, Any]]) -> None:
    """Record the hosts of this call's NICs, and warn about those that an earlier call gave to another host and did not delete."""
    places = run_state.load(PLACES.of(play), {})
    moves = []
    for nic in nics:
        before, hosts = places.get(nic["lsp"], []), nic_hosts(nic)
        is_elsewhere = bool(before) and set(before).isdisjoint(hosts)
        if nic["state"] == PRESENT:
            places[nic["lsp"]] = hosts
            if is_elsewhere:
                moves.append(f"{nic['named']['instance']} from {before[0]} to {hosts[0]}")
        elif not is_elsewhere:
            places.pop(nic["lsp"], None)
    run_state.save(PLACES.of(play), places)
    if moves:
        journal.warn(
            "ovn_instances: this call of the role moves instances that an earlier call in the play put on another host: "
            f"{first_few(dict.fromkeys(moves))}. They lose their connection on the former host. Unless you intend that, give each "
            "host's instance its own name, for example with inventory_hostname."
        )
