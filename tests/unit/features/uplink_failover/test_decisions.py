# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules of uplink failover that need no database."""

from __future__ import annotations

from itertools import combinations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover.damping import Damper
from ansible_collections.overlay.ovn.plugins.module_utils.network.gateway.demotion import demoted, desired_overrides
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.uplink_failover import HOLD_TIME, UplinkFailover

from ....support.planning import Inventory

pytestmark = pytest.mark.once


def transitions(*periods):
    """Return the seconds at which the state changes, given pairs of a carrier and its duration in seconds."""
    damper, found = Damper(10), []
    for tick, carrier in enumerate(carrier for carrier, seconds in periods for _tick in range(int(4 * seconds))):
        before = damper.failed
        damper.update(carrier, tick / 4)
        found += [tick / 4] * (damper.failed != before)
    return found


@pytest.mark.parametrize(
    ("periods", "expected"),
    [
        ([(False, 0.25), (True, 1)] * 20, []),
        ([(False, 1), (True, 9)] * 20, [0.5]),
        ([(False, 1), (True, 14)] * 20, [0.5, 11, 15.5]),
        ([(False, 1), (True, 299)] * 2, [0.5, 11, 300.5, 311]),
        ([(None, 20), (False, 1), (None, 20)], [20.5]),
    ],
)
def test_damping(periods, expected):
    assert transitions(*periods) == expected


def test_failed_members_rank_last_even_among_the_lowest_priorities():
    for numbers in combinations((0, 1, 2, 3, 4, 32767), 4):
        normal = dict(zip("dacb", numbers))
        assert desired_overrides(normal, normal) == {}
        for failed in (each for count in range(4) for each in combinations(normal, count)):
            overrides = desired_overrides(normal, failed)
            result = normal | overrides
            assert sorted(result, key=result.get) == [*failed, *(name for name in normal if name not in failed)]
            assert len(set(result.values())) == 4 and demoted(normal, overrides) == set(failed)


@pytest.mark.parametrize(("variables", "path"), [({HOLD_TIME: 0}, HOLD_TIME), ({HOLD_TIME: "5s"}, HOLD_TIME), ({}, "ovn_uplink_failover")])
def test_invalid_settings(variables, path):
    site = Inventory({"h0": {}, "h1": {"ovn_uplink_failover": True, **variables}}).site("h1")
    with pytest.raises(InvalidInput) as caught:
        UplinkFailover(site).validate_offline()
    assert [each.path for each in caught.value.faults] == [path]
