# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tasks leave the demotion of a gateway in place, and plan with its normal priority."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover.central import update_priorities
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

ALL = ("host1", "host2", "host3")


def report(cluster, **failed):
    with cluster.north.session() as north, cluster.south.session() as south:
        for name, uplinks in failed.items():
            config = ["map", [["ovn-cms-options", f"rack=1,overlay_failed_uplinks={uplinks}"]]]
            south.commit([op.update("Chassis", [["name", "==", name]], {"other_config": config})])
        assert update_priorities(north, south)
    return cluster.members()


def test_only_the_networks_of_the_failed_uplink_change(cluster):
    cluster.foreign_group("foreign", *ALL)
    normal = cluster.members()
    assert report(cluster, host1="DMZ") == normal
    assert report(cluster, host1="DMZ:UPLINK") == normal | {name: normal[name] | {"host1": 0} for name in ("overlay-net1", "overlay-net2")}
    assert not cluster.network("net1", *ALL)["changed"]
    assert report(cluster, host2="UPLINK", host3="UPLINK") == normal


def test_a_new_order_applies_after_the_recovery(cluster):
    report(cluster, host1="UPLINK")
    cluster.network("net1", *ALL, chassis_order=["host1"])
    assert cluster.members()["overlay-net1"]["host1"] == 0
    assert report(cluster, host1="")["overlay-net1"]["host1"] == 32767
    assert not cluster.network("net1", *ALL, chassis_order=["host1"])["changed"]


def test_a_network_that_moves_to_a_failed_uplink_avoids_the_gateway(cluster):
    cluster.network("net1", *ALL, chassis_order=["host1"])
    assert report(cluster, host1="DMZ")["overlay-net1"]["host1"] == 32767
    dmz = {"name": "DMZ", "ipv4_gateway": "198.18.2.1/24", "ipv4_ovn_ranges": ["198.18.2.100-198.18.2.199"]}
    cluster.network("net1", *ALL, chassis_order=["host1"], network="DMZ", uplinks=[dmz])
    assert report(cluster)["overlay-net1"]["host1"] == 0


def test_the_only_gateway_with_a_carrier_cannot_be_evacuated(cluster):
    normal = cluster.members()
    report(cluster, host1="UPLINK", host2="UPLINK")
    with pytest.raises(InvalidInput):
        cluster.run("membership", name="host3", state="evacuated")
    cluster.run("membership", name="host1", state="evacuated")
    cluster.run("membership", name="host1")
    assert report(cluster, host1="", host2="") == normal


def test_a_returning_gateway_without_carrier_is_not_awaited(cluster):
    cluster.network("net1", *ALL, chassis_order=["host1"])
    cluster.run("membership", name="host1", state="evacuated")
    cluster.bind("cr-overlay-net1-lr-lrp-ext", "host2")
    report(cluster, host1="UPLINK")
    assert cluster.run("membership", name="host1", wait=True)["gateways"][0]["chassis"] == "host2"
