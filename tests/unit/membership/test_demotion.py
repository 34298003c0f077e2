# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tasks leave the demotion of a gateway in place, and plan with its normal priority."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.module_utils.features.uplink_failover.central import update_priorities
from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway.gateways import read_gateways
from ansible_collections.overlay.ovn.plugins.module_utils.tasks.gateway.handover_ports import Preparation, Router
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.gateway_moves import Prediction
from ansible_collections.overlay.ovn.plugins.plugin_utils.reports.status import overview, status

from ..health.conftest import run

ALL = ("host1", "host2", "host3")
PORT = "cr-overlay-net1-lr-lrp-ext"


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


def hold_host1(cluster):
    """Let host1 lose net1 to host2 and recover. Return the normal priorities."""
    cluster.network("net1", *ALL, chassis_order=list(ALL))
    normal = cluster.members()
    report(cluster, host1="UPLINK")
    cluster.bind(PORT, "host2")
    report(cluster, host1="")
    assert ranking(cluster) == ["host2", "host1", "host3"]
    return normal


def ranking(cluster):
    members = cluster.members()["overlay-net1"]
    return sorted(members, key=members.get, reverse=True)


def networks_info(cluster):
    return run("networks_info", membership=True, nb_connection=[cluster.north.endpoint], sb_connection=[cluster.south.endpoint])


def test_a_recovered_gateway_is_a_standby_until_it_returns_to_service(cluster):
    normal = hold_host1(cluster)
    assert not cluster.network("net1", *ALL, chassis_order=list(ALL))["changed"]
    assert not cluster.run("membership", name="host3")["changed"]
    info = networks_info(cluster)
    assert [sorted(each.keys() - {"name", "priority"}) for each in info["networks"][0]["chassis"]] == [["held"], [], []]
    for lines in (overview(info, ALL), status(info, ALL, ())["lines"]):
        assert sum("return_to_service" in line for line in lines) == 1
    prediction = Prediction(info)
    for moves in (prediction.leaving(["host2"]), prediction.returning({"host1": (), "host3": ()}, {})):
        assert [(move.network, move.source, move.targets) for move in moves] == [("net1", "host2", ["host1"])]
    cluster.four_steps("membership", name="host1")
    assert ranking(cluster) == list(ALL) and report(cluster) == normal
    assert not any(place.overrides.priorities for place in read_gateways(cluster.north.session(), frozenset()).places)


def test_a_member_that_regains_its_rank_gets_the_nat_state(cluster):
    hold_host1(cluster)
    group = read_gateways(cluster.north.session(), frozenset()).of("host1")[0]
    preparation = Preparation(set(), frozenset(ALL))
    preparation.add({"source": "host2", "passing": ["host1"], "ranked": []}, Router(group, "datapath", {"host1", "host3"}, None))
    assert set(preparation.copies) == {
        (phase, *step) for phase in ("before", "after") for step in (("export", "host2"), ("import", "host1"))
    }


@pytest.mark.parametrize("event", ["evacuation", "failure", "crash", "new order"])
def test_a_recovered_gateway_takes_over(cluster, event):
    hold_host1(cluster)
    if event == "evacuation":
        for name in ("host3", "host2"):
            cluster.run("membership", name=name, state="evacuated")
    elif event == "failure":
        report(cluster, host2="UPLINK")
    elif event == "crash":
        cluster.bind(PORT, "host1")
    else:
        cluster.network("net1", *ALL, chassis_order=["host1", "host3", "host2"])
        assert ranking(cluster) == ["host1", "host3", "host2"]
    assert report(cluster)["overlay-net1"]["host1"] == 32767


def test_a_gateway_regains_no_rank_while_its_uplink_is_down(cluster):
    report(cluster, host1="UPLINK")
    assert not cluster.run("membership", name="host1")["changed"]


def test_nothing_moves_when_the_last_uplink_fails_too(cluster):
    hold_host1(cluster)
    for uplinks in ("UPLINK", ""):
        report(cluster, **dict.fromkeys(ALL, uplinks))
        assert ranking(cluster)[0] == "host2"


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
    cluster.network("net1", *ALL, chassis_order=["host1"], network="DMZ", uplinks=[dmz], force=True)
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
