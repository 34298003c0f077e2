# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""On a managed bridge, the active gateway changes only if the user asks for it."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.network.gateway.priorities import HIGHEST, priorities, standby_priorities

from .conftest import Cluster

BRIDGE = {
    "name": "ovnbr0",
    "type": "bridge",
    "managed": True,
    "ipv4_nat": False,
    "ipv4_address": "10.173.0.1/24",
    "ipv4_ovn_ranges": ["10.173.0.100-10.173.0.199"],
}
GROUP = "overlay-apps"
HASHED = priorities(GROUP, ["host1", "host2", "host3"], {})
# On a physical uplink, each of these hosts would displace the one before it.
FIRST, SECOND, THIRD = sorted(HASHED, key=HASHED.__getitem__)


def apply(cluster: Cluster, *chassis: str, **options: Any) -> bool:
    return bool(
        cluster.run(
            "network",
            name="apps",
            network="ovnbr0",
            uplinks=[BRIDGE],
            ipv4_address="10.173.1.1/24",
            ipv4_nat=True,
            ipv6_address="none",
            chassis=list(chassis),
            wait="none",
            **options,
        )["changed"]
    )


def ranking(cluster: Cluster) -> list[str]:
    members = cluster.members()[GROUP]
    return sorted(members, key=members.get, reverse=True)


def test_new_hosts_stand_by_and_evacuated_hosts_regain_their_rank(cluster: Cluster) -> None:
    apply(cluster, FIRST)
    apply(cluster, FIRST, SECOND)
    cluster.four_steps("membership", name=THIRD, networks=["apps"])
    for name in HASHED:
        assert ranking(cluster) == [FIRST, SECOND, THIRD]
        cluster.run("membership", name=name, state="evacuated")
        assert not apply(cluster, *HASHED)
        cluster.run("membership", name=name)
    assert ranking(cluster) == [FIRST, SECOND, THIRD]
    assert not apply(cluster, *HASHED)


def test_chassis_order_moves_the_gateway_and_its_removal_does_not(cluster: Cluster) -> None:
    apply(cluster, *HASHED)
    assert cluster.members()[GROUP] == HASHED
    for order, active in (([SECOND], SECOND), ([FIRST], FIRST), ([], FIRST)):
        apply(cluster, *HASHED, chassis_order=order)
        assert ranking(cluster)[0] == active
        assert not apply(cluster, *HASHED, chassis_order=order)


@pytest.mark.parametrize(
    ("members", "order", "expected"),
    [
        ({"a": 9, "b": 0}, (), {"a": 9, "b": 1, "new": 0}),
        ({"a": 5, "b": 5}, (), {"b": 5, "a": 4, "new": 3}),
        ({"a": HIGHEST}, ("new",), {"new": HIGHEST, "a": HIGHEST - 1}),
    ],
)
def test_priorities_stay_distinct_and_in_range(members: dict[str, int], order: tuple[str, ...], expected: dict[str, int]) -> None:
    assert standby_priorities(GROUP, ["new"], members, order) == expected
    assert standby_priorities(GROUP, [], expected, order) == expected
