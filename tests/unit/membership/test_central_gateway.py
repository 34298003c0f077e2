# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The only central host is the last choice as a gateway, and existing networks keep their ranking."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.network.gateway.groups import ranked
from ansible_collections.overlay.ovn.plugins.module_utils.network.gateway.priorities import priorities
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import availability
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.gateway_moves import Prediction

from ...support.cloud import UPLINK
from ...support.gateways import NETWORK, GatewaySite

HOSTS = ["host1", "host2", "host3"]
NETWORKS = [{**NETWORK, "name": f"web{index}", "ipv4_address": f"10.10.{index}.1/24"} for index in range(6)]
BRIDGE = {
    "name": "UPLINK",
    "type": "bridge",
    "managed": True,
    "ipv4_nat": False,
    "ipv4_address": "10.99.0.1/24",
    "ipv4_ovn_ranges": ["10.99.0.10-10.99.0.99"],
}
# The names alone make the central host the gateway of the first network.
CENTRAL = ranked(priorities("overlay-web0", HOSTS, {}))[0]
OTHERS = [name for name in HOSTS if name != CENTRAL]


@pytest.fixture
def site(cluster):
    site = GatewaySite(cluster.north, cluster.south, [CENTRAL, *OTHERS], HOSTS)
    site.run("networks", networks=[{"name": "net1"}, {"name": "net2"}], state="absent", wait="none")
    site.run("networks", uplinks=[{"name": "UPLINK"}], state="absent", wait="none")
    site.variables["ovn_networks"] = NETWORKS
    return site


def rankings(site):
    groups = site.run("chassis_membership_info")["gateways"]
    return {each["network"]: ranked({member["name"]: member["priority"] for member in each["chassis"]}) for each in groups}


def warnings(site):
    return [each.text for each in availability.planned(site.layout().site).impacts() if each.unexpected]


@pytest.mark.parametrize(("uplink", "limit"), [(UPLINK, None), (UPLINK, 2), (BRIDGE, None)])
def test_new_networks_are_spread_over_the_other_hosts(site, uplink, limit):
    site.variables.update(ovn_uplinks=[uplink], ovn_max_gateways=limit)
    assert not warnings(site)
    site.apply()
    assert {tuple(each) for each in rankings(site).values()} == {(*order, CENTRAL)[:limit] for order in (OTHERS, OTHERS[::-1])}
    assert not warnings(site) and site.is_settled()


def test_the_ranking_survives_later_changes(site, cluster, tmp_path):
    site.apply(origin="inventory")
    before = rankings(site)
    site.set(CENTRAL, "evacuated")
    cluster.bind("cr-overlay-web0-lr-lrp-ext", before["web0"][0])
    assert site.is_settled()
    assert not list(Prediction(site.run("networks_info", document_only=True, membership=True)).returning({CENTRAL: ()}, {}))
    site.set(CENTRAL, "present")
    assert not site.run("networks", networks=NETWORKS, origin="inventory", wait="none")["changed"]
    site.variables["ovn_networks"] = []
    site.apply(origin="inventory", prune={"delete": True}, allow_empty=True, backup=True, backup_dir=str(tmp_path / "undo"))
    site.run("networks", rollback="last", backup_dir=str(tmp_path / "undo"), wait="none")
    site.further_central, site.variables["ovn_networks"] = OTHERS, NETWORKS
    assert rankings(site) == before and site.is_settled()
    site.set(CENTRAL, "absent")
    assert not site.group("web0")["last"]


def test_chassis_order_takes_precedence(site):
    site.variables["ovn_networks"] = [{**NETWORKS[0], "chassis_order": [CENTRAL]}]
    site.apply()
    assert rankings(site)["web0"][0] == CENTRAL and warnings(site)
    site.variables["ovn_networks"] = NETWORKS[:1]
    site.apply()
    assert rankings(site)["web0"][-1] == CENTRAL


def test_a_deployed_network_keeps_its_gateway(site):
    site.run("networks", uplinks=[UPLINK], networks=[{**each, "chassis": HOSTS} for each in NETWORKS], wait="none")
    assert site.is_settled() and rankings(site)["web0"][0] == CENTRAL and warnings(site)
    site.set(CENTRAL, "evacuated")
    assert site.is_settled()


@pytest.mark.parametrize(("uplink", "moves"), [(UPLINK, len(NETWORKS)), (BRIDGE, 0)])
def test_further_gateways_take_over_except_on_a_managed_bridge(site, uplink, moves):
    site.gateways, site.variables["ovn_uplinks"] = [CENTRAL], [uplink]
    site.apply()
    site.gateways = HOSTS
    assert len(site.apply().get("gateway_moves", ())) == moves
    assert {each.index(CENTRAL) for each in rankings(site).values()} == {2 if moves else 0} and site.is_settled()
