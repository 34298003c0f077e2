# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Compare Linux sockets, the manual's rules and reachability on random sites whose configuration changes while traffic flows.

The tests use the userspace datapath, and fail if a forced recomputation changes the southbound flows or groups.
"""

from __future__ import annotations

import json

import pytest

from ...support.long import rounds, seeds
from ...support.recompute import recompute_differences
from .random_sites import UPLINK, RandomSite

pytestmark = pytest.mark.each_release
# For each state of a site: the new connections, and those that stay open during the next change.
REQUESTS, STREAMS = rounds(50, 100), rounds(30, 50)


def broken_streams(world, site: RandomSite) -> list[str]:
    """Change the site under traffic. TCP connections survive unless their translation changes, and UDP streams follow the change."""
    model = world.model
    streams = [each._replace(stream=str(each)) for each in site.requests(model, STREAMS) if model.answers(each)]
    before = {each: answer for each, answer in world.send(streams, set()).items() if answer}
    world.tell_all("flow", 2)
    world.apply(**site.change())
    kept = {each for each, answer in before.items() if answer in model.answers(each)}
    moved = [each for each in before if each.protocol == "udp" and each not in kept]
    due = {
        each
        for each in (*kept, *moved)
        if model.answers(each) and not model.is_unreliable(each) and (each in kept or not model.is_filtered(each))
    }
    # A new backend is in service until its first health checks fail, and a stream that chose it stays with it.
    due = {each for each in due if not model.receivers(each) & model.stopped}
    after = world.send([*kept, *moved], due)
    world.tell_all("close")
    return [
        f"stream {each[:4]}: before {before[each]}, after {answer}, model {sorted(model.answers(each))}"
        for each, answer in after.items()
        if (answer not in model.answers(each) if answer else each in due)
    ]


@pytest.mark.parametrize("seed", seeds(rounds(1, 4)))
@pytest.mark.parametrize("shared", [False, pytest.param(True, marks=pytest.mark.long)], ids=["separate", "shared"])
def test_random_sites(world, schema_root, seed, shared):
    site = RandomSite(f"{schema_root.name} {seed}", ("lxd", "incus")[(seed + (schema_root.name == "trixie")) % 2])
    world.apply(**{**site.config, "uplinks": [{**UPLINK, "shared_switch": shared}]})
    found = []
    for step in range(rounds(2, 3)):
        found += broken_streams(world, site) if step else []
        world.model.stopped = site.stopped()
        world.settle()
        found += world.disagreements(site.requests(world.model, REQUESTS))
        found += recompute_differences(world.fabric.northbound, world.fabric.southbound)
        print(json.dumps(vars(world.model), default=list), *found, sep="\n")
    assert not found, "\n".join(found)
