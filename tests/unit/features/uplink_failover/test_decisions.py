# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules of uplink failover that need no database."""

from __future__ import annotations

from itertools import combinations, permutations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover.damping import Damper
from ansible_collections.overlay.ovn.plugins.module_utils.network.gateway.demotion import desired_overrides
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.uplink_failover import HOLD_TIME, UplinkFailover

from ....support.planning import Inventory

pytestmark = pytest.mark.once


def transitions(*periods):
    """Return the seconds at which the state changes, given pairs of a carrier and its duration in seconds."""
    damper, found = Damper(10), []
    for tick, carrier in enumerate(carrier for carrier, seconds in periods for _tick in range(int(4 * seconds))):
        before = damper.failed
        damper.update(carrier, tick / 4, 3)
        found += [tick / 4] * (damper.failed != before)
    return found


@pytest.mark.parametrize(
    ("periods", "expected"),
    [
        ([(False, 2), (True, 1)] * 20, []),
        ([(False, 4), (True, 9)] * 20, [3]),
        ([(False, 4), (True, 16)] * 3, [3, 14, 23, 34, 43, 54]),
        ([(None, 20), (False, 4), (None, 20)], [23]),
    ],
)
def test_damping(periods, expected):
    assert transitions(*periods) == expected


def test_failed_members_rank_last_even_among_the_lowest_priorities():
    for numbers in combinations((0, 1, 2, 3, 4, 32767), 4):
        normal = dict(zip("dacb", numbers))
        assert not desired_overrides(normal, normal, normal, None).priorities
        for failed in (each for count in range(4) for each in combinations(normal, count)):
            overrides = desired_overrides(normal, normal, failed, "b")
            result = normal | overrides.priorities
            assert sorted(result, key=result.get) == [*failed, *(name for name in normal if name not in failed)]
            assert len(set(result.values())) == 4 and overrides.demoted(normal) == set(failed)


@pytest.mark.parametrize("numbers", [(0, 1, 2, 3), (0, 1, 9000, 32767), (32764, 32765, 32766, 32767)])
def test_no_member_overtakes_a_working_gateway(numbers):
    normal = dict(zip("dacb", numbers))
    for order in permutations(normal):
        active, current = order[-1], {name: rank for rank, name in enumerate(order)}
        for failed in (each for count in (0, 1, 2, 3) for each in combinations(order[:-1], count)):
            overrides = desired_overrides(normal, current, failed, active)
            result = normal | overrides.priorities
            standbys = [name for name in normal if name not in (*failed, active)]
            assert sorted(result, key=result.get) == [*(name for name in normal if name in failed), *standbys, active]
            assert len(set(result.values())) == 4 and overrides.demoted(normal) == set(failed)
            assert overrides.waiting(normal) == {name for name in standbys if normal[name] > normal[active]}
            assert desired_overrides(normal, result, failed, active) == overrides
        assert desired_overrides(normal, current, normal, active) == desired_overrides(normal, current, (), active)


@pytest.mark.parametrize(("variables", "path"), [({HOLD_TIME: 0}, HOLD_TIME), ({HOLD_TIME: "5s"}, HOLD_TIME), ({}, "ovn_uplink_failover")])
def test_invalid_settings(variables, path):
    site = Inventory({"h0": {}, "h1": {"ovn_uplink_failover": True, **variables}}).site("h1")
    with pytest.raises(InvalidInput) as caught:
        UplinkFailover(site).validate_offline()
    assert [each.path for each in caught.value.faults] == [path]
