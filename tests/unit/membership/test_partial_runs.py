# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A run that attaches no uplink gives a network the gateways that already serve its uplink."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import networks
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.work import SitePlan
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ...support.cloud import UPLINK
from ...support.gateways import NETWORK, GatewaySite
from ...support.planning import Inventory

HOSTS = ["host1", "host2", "host3"]
NEW = {**NETWORK, "name": "new", "ipv4_address": "10.20.0.1/24"}
DMZ = {"name": "DMZ", "parent": "eth2", "ipv4_gateway": "198.18.2.1/24", "ipv4_ovn_ranges": ["198.18.2.100-198.18.2.199"]}


@pytest.fixture
def site(cluster):
    site = GatewaySite(cluster.north, cluster.south, HOSTS, HOSTS[:2])
    site.run("networks", networks=[{"name": "net1"}, {"name": "net2"}], state="absent", wait="none")
    site.variables["ovn_uplinks"] = [UPLINK, DMZ]
    site.apply()
    attach(cluster, "UPLINK:br0", *HOSTS)
    return site


@pytest.fixture
def warnings(monkeypatch):
    found = []
    monkeypatch.setattr(journal, "warn", found.append)
    return found


def attach(cluster, mappings, *names):
    settings = {"other_config": ["map", [["ovn-bridge-mappings", mappings]]]}
    cluster.south.session().commit([op.update("Chassis", [["name", "==", name]], settings) for name in names])


def apply_role(site, *listed, failed=(), in_site=False):
    """Write the networks as the network role does without the uplink role."""
    site.variables["ovn_networks"] = list(listed)
    endpoints = dict(zip(("ovn_northbound_connection", "ovn_southbound_connection"), site.connections.values()))
    inventory = Inventory(site.chassis, ovn_tls=False, **endpoints, **site.variables)
    inventory.add_group("ovn_gateways", site.gateways)
    inventory.active = [name for name in site.chassis if name not in failed]
    if in_site:
        inventory.play["__common_play"] = "networks"
        SitePlan({}, HOSTS, {}, False, []).save()
    context = Context(inventory.site(), lambda name, arguments: site.run(name, document_only=True, membership=arguments["membership"]))
    return site.run("networks", networks=networks.prepare(context)["arguments"]["networks"], wait="none")


@pytest.mark.parametrize("limit", [None, 1, 2])
def test_a_new_network_is_as_after_a_complete_run(site, limit, warnings):
    site.variables["ovn_max_gateways"] = limit
    site.apply()
    apply_role(site, NETWORK, NEW)
    assert site.group("new")["members"] == site.gateways[:limit] and not warnings
    assert not apply_role(site, NETWORK, NEW)["changed"] and site.is_settled()


def test_an_empty_group_is_filled_unless_the_inventory_requests_it(site, warnings):
    apply_role(site, {**NEW, "chassis": []})
    assert not site.group("new")["members"] and not warnings
    apply_role(site, NEW)
    assert site.group("new")["members"] == site.gateways


@pytest.mark.parametrize("reason", ["failed", "evacuated", "former"])
def test_only_gateways_in_service_join(site, reason):
    if reason == "evacuated":
        site.set("host2", "evacuated")
    site.gateways = ["host1"] if reason == "former" else HOSTS
    apply_role(site, NEW, failed=["host2"] if reason == "failed" else [])
    assert site.group("new")["members"] == ["host1"]


def test_an_inventory_of_one_host_keeps_the_witnesses(site):
    site.chassis, site.gateways = {"host1": {}}, ["host1"]
    apply_role(site, NETWORK, NEW)
    assert site.group("new")["members"] == ["host1"] and site.group()["witness"] == "host3"


def test_the_first_network_of_an_uplink(site, cluster, warnings):
    apply_role(site, {**NEW, "network": "DMZ"})
    assert not site.group("new")["members"] and "DMZ" in warnings.pop()
    attach(cluster, "UPLINK:br0,DMZ:br1", "host2", "host3")
    apply_role(site, {**NEW, "network": "DMZ"})
    assert site.group("new")["members"] == ["host2"] and not warnings


def test_a_working_network_moves_only_to_an_attached_uplink(site, cluster):
    cluster.bind("cr-overlay-web-lr-lrp-ext", "host1")
    with pytest.raises(PlanError):
        apply_role(site, {**NETWORK, "network": "DMZ"}, in_site=True)
    attach(cluster, "DMZ:br1", "host2")
    apply_role(site, {**NETWORK, "network": "DMZ"}, in_site=True)
    assert site.group()["members"] == ["host2"]


def test_the_role_names_the_gateway_that_becomes_a_cold_standby(site, cluster, monkeypatch):
    notices = []
    monkeypatch.setattr(journal, "notice", notices.append)
    cluster.bind("cr-overlay-web-lr-lrp-ext", "host2")
    del site.chassis["host3"]
    assert apply_role(site, NETWORK, NEW)["changed"] and not apply_role(site, NETWORK, NEW)["changed"]
    assert [site.group(name)["members"] for name in ("web", "new")] == [["host2"], ["host1"]]
    (notice,) = notices
    assert notice.startswith("host1 ") and "ovn_max_gateways: 2" in notice
