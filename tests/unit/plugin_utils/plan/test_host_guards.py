# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The guards that concern hosts, on chassis with their own system IDs, and in a play with `serial: 1`.

Each test has an input that passes and one that does not, because a confusion of names or host lists can cause either mistake.
"""

import pytest
from jinja2 import UndefinedError

from ansible_collections.overlay.ovn.plugins.module_utils.errors import InvalidInput
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import Context, PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.features import host_firewall
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.interconnect.feature import Interconnect
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.ipsec.feature import Ipsec
from ansible_collections.overlay.ovn.plugins.plugin_utils.features.underlay_firewall.layout import read_layout
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan import (
    central,
    deployment,
    evacuated_hosts,
    gateways,
    host_instances,
    maintenance,
    nics,
    pki,
    provider_networks,
    role_review,
    site_guards,
)
from ansible_collections.overlay.ovn.plugins.plugin_utils.runtime import run_state
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.networks import Networks
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.nics import Nics
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.pki import CA_PLAN, Pki
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.serving_gateways import ServingGateways
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support.cloud import UPLINK, network
from ....support.planning import AUTHORITIES, CLUSTER, Inventory, trusted

pytestmark = pytest.mark.once
HOSTS = ("h0", "h1", "h2")
PROVIDER = {"name": "lan", "provider": "UPLINK"}


def instance(host, network="net0"):
    return {"name": "vm", "host": host, "nics": [{"network": network, "type": "tap"}]}


class Deployed(Inventory):
    """Three registered chassis. h0 is also the central host, h1 is the only gateway, and the instance vm is on h2."""

    def __init__(self, ids, serial):
        super().__init__(
            {host: {"ansible_host": f"198.18.0.1{host[1]}", "ovn_system_id": ids[host]} for host in HOSTS},
            ovn_uplinks=[UPLINK],
            ovn_networks=[network(0)],
            ovn_instances=[instance("h2")],
        )
        self.add_group("ovn_gateways", ["h1"])
        self.ids, self.serial = ids, serial
        self.nic = {"network": "net0", "instance": "vm", "requested_chassis": ids["h2"]}
        self.document = {"networks": [network(0)], "network_nics": [self.nic]}
        self.chassis = {
            host: {"name": name, "registered": True, "evacuated": False, "remote": False, "left": [], "member_of": []}
            for host, name in ids.items()
        }
        self.group = {
            "network": "net0",
            "group": "overlay-net0",
            "uplink": "UPLINK",
            "active_chassis": ids["h1"],
            "chassis": [{"name": ids["h1"], "priority": 1}],
            "standby": [],
        }
        self.results = {}

    @property
    def membership(self):
        return {
            "chassis": list(self.chassis.values()),
            "gateways": [self.group],
            "evacuated": [each["name"] for each in self.chassis.values() if each["evacuated"]],
            "attached_uplinks": {self.ids["h1"]: ["UPLINK"]},
        }

    def set(self, host, **variables):
        self.inventory.get_host(host).vars.update(variables)

    def limit(self, *hosts):
        self.hosts, self.active = list(hosts), list(hosts)

    def site(self, host=None):
        if self.serial:
            self.play["ansible_play_batch"] = [host or self.hosts[0]]
        site = super().site(host)
        site.stored.save_membership(self.membership)
        site.stored.save_networks({"document": self.document})
        return site

    def context(self, host=None, **fields):
        results = {"chassis_membership_info": self.membership, "networks_info": {"document": self.document}, **self.results}
        return Context(self.site(host), lambda name, _arguments: results[name], **fields)


@pytest.fixture(params=["own system IDs", "partial batch"])
def site(request, monkeypatch, tmp_path):
    monkeypatch.setattr(run_state.C, "DEFAULT_LOCAL_TMP", str(tmp_path))
    serial = request.param == "partial batch"
    return Deployed({host: host if serial else f"node-{host[1]}" for host in HOSTS}, serial)


def test_an_instance_of_a_provider_network_needs_the_uplink(site):
    def paths(host):
        site.variables.update(ovn_networks=[PROVIDER], ovn_instances=[instance(host, "lan")])
        return [each.path for each in provider_networks.placement_faults(site.site())]

    assert (paths("h1"), paths("h2")) == ([], ["ovn_instances[0].host"])


def test_a_host_keeps_the_uplink_of_its_provider_nics(site):
    site.document["networks"] = [PROVIDER]
    site.nic.update(network="lan", requested_chassis=site.ids["h1"])
    provider_networks.require_uplinks_kept(Networks(site.site()), [], {"uplinks", "networks"})
    site.set("h1", ovn_uplink_parents={"UPLINK": "none"})
    with pytest.raises(PlanError, match=r"UPLINK from h1 .* vm"):
        provider_networks.require_uplinks_kept(Networks(site.site()), [], {"uplinks", "networks"})


def test_the_roles_skip_an_evacuated_host_unless_the_play_selects_only_it(site):
    def skipped():
        evacuated_hosts.read(site.context("h1"), "chassis")
        return site.site("h1").hosts.skipped

    site.chassis["h1"]["evacuated"] = True
    assert skipped() == ["h1"]
    site.limit("h1")
    assert skipped() == []


def test_an_evacuation_does_not_stop_a_host_with_instances(site):
    site.variables["ovn_hosts"] = "h1"
    maintenance.require_no_instances(site.context())
    site.variables["ovn_hosts"] = "h2"
    with pytest.raises(PlanError, match="vm"):
        maintenance.require_no_instances(site.context())


def test_a_host_is_decommissioned_under_its_registered_name(site):
    site.variables["ovn_hosts"] = "h2"
    maintenance.start_decommissioning(site.context())
    site.set("h2", ovn_system_id="new")
    site.chassis["h2"]["name"] = "h2"
    with pytest.raises(PlanError, match="ovn_system_id of h2 is new"):
        maintenance.start_decommissioning(site.context())


def test_the_gateway_of_an_unmanaged_router_is_not_decommissioned(site):
    site.chassis["h1"]["member_of"] = ["foreign-group"]
    site.variables.update(ovn_hosts="h2", ovn_decommission_confirm=True)
    maintenance.require_no_memberships(site.context())
    site.variables["ovn_hosts"] = "h1"
    with pytest.raises(PlanError, match="foreign-group"):
        maintenance.require_no_memberships(site.context())


def test_a_nic_moves_only_to_a_registered_chassis(site):
    site.variables["ovn_instances"] = [instance("h1")]
    nics.require_registered(Nics(site.site()), HOSTS)
    site.chassis["h1"]["registered"] = False
    with pytest.raises(PlanError, match=f"h1 is {site.ids['h1']}"):
        nics.require_registered(Nics(site.site()), HOSTS)


def test_a_later_batch_does_not_take_the_instance_of_an_earlier_one(site):
    site.variables["ovn_instances"] = [instance("h0")]
    host_instances.require_unclaimed(site.site(), {"vm": "h1"})
    with pytest.raises(InvalidInput, match=r"vm \(h2, h0\)"):
        host_instances.require_unclaimed(site.site(), {"vm": "h2"})


def test_only_an_instance_outside_the_play_is_reported_as_unattached(site):
    site.document["network_nics"] = []
    role_review.warn_unselected(Nics(site.site()))
    assert not journal.read().notices
    site.limit("h0", "h1")
    role_review.warn_unselected(Nics(site.site()))
    assert "vm on h2" in journal.read().notices[0]


def test_the_only_gateway_is_not_renamed_by_a_run_that_adds_none(site):
    run_state.save(deployment.REPORT.of("h0", "h1"), {"chassis": {"name": site.ids["h1"]}})
    gateways.require_unchanged_names(site.site(), {"chassis"})
    site.set("h1", ovn_system_id="new")
    with pytest.raises(PlanError, match=f"renaming {site.ids['h1']}"):
        gateways.require_unchanged_names(site.site(), {"chassis"})


def test_a_former_gateway_leaves_its_groups_only_if_the_play_selects_it(site):
    site.group["chassis"].append({"name": site.ids["h2"], "priority": 0})
    assert gateways.leaving(Networks(site.site())) == [{"name": site.ids["h2"]}]
    site.limit("h0", "h1")
    assert gateways.leaving(Networks(site.site())) == []


def test_a_failed_host_does_not_become_the_gateway_of_a_new_network(site):
    def chassis():
        (entry,) = ServingGateways(site.site()).complete([{**network(1), "chassis": []}])
        return entry["chassis"]

    assert chassis() == [site.ids["h1"]]
    site.active = ["h0", "h2"]
    assert chassis() == []


def test_the_tunnels_of_a_new_gateway_are_tested(site):
    site.variables["ovn_gateway_tunnel_test"] = True
    assert not gateways.plan_tunnel_test(site.context())["test"]
    site.add_group("ovn_gateways", ["h2"])
    site.set("h2", __uplink_wired={"results": [{"item": UPLINK}]})
    test = gateways.plan_tunnel_test(site.context())["test"]
    assert test["joins"] == [[site.ids["h2"], site.ids["h1"], [site.ids["h1"]]]] and not journal.read().notices
    assert {probe["host"]: probe["chassis"] for probes in test["probes"].values() for probe in probes} == site.ids


def test_a_disabled_tunnel_test_needs_no_system_ids(site):
    site.variables["ovn_gateway_tunnel_test"] = True
    site.set("h2", ovn_system_id=trusted("{{ ansible_facts.hostname }}"))
    with pytest.raises(UndefinedError, match="ovn_system_id"):
        gateways.plan_tunnel_test(site.context("h1"))
    site.variables["ovn_gateway_tunnel_test"] = False
    assert gateways.plan_tunnel_test(site.context("h1")) == {"test": {}}


def test_the_databases_must_serve_the_chassis_of_the_inventory(site):
    """The registered address is an old one, so only the name can match."""
    contents = {"newer_format": "", "origins": {}}
    site_guards.verify(site.site(), [{"force": False, "contents": {**contents, "chassis": [site.ids["h2"] + "@198.18.9.1"]}}], {})
    with pytest.raises(PlanError) as error:
        site_guards.verify(site.site(), [{"force": False, "contents": {**contents, "chassis": ["other@198.18.9.1"]}}], {})
    assert error.value.result["chassis"] == ["other"]


def test_a_chassis_of_another_deployment_is_rejected(site):
    def verify(**chassis):
        report = {"name": site.ids["h2"], "id": "other", "remote": "tcp:198.18.9.1:6642", "addresses": [], **chassis}
        deployment.record(site.site("h2"), {"chassis": report})
        deployment.verify(site.context())

    verify(uses_target=True)
    with pytest.raises(PlanError) as error:
        verify(uses_target=False)
    assert error.value.result["hosts"] == ["h2"]


def test_a_listener_closes_only_if_the_run_reconfigures_all_chassis(site):
    site.variables["ovn_tls"] = False
    site.results["cluster_info"] = CLUSTER
    central.preflight(site.context())
    site.limit("h0", "h1")
    with pytest.raises(PlanError, match=rf": {site.ids['h2']} \(excluded from this run\)\."):
        central.preflight(site.context())


def test_a_certificate_keeps_the_name_of_its_chassis(site):
    def inspect(name):
        result = {"differs": False, "usable": True, "reason": "", "common_name": name}
        site.results["_certificates"] = {"certificates": {"chassis": result}}
        pki.inspect(site.context("h1"))

    run_state.save(CA_PLAN, {"keeper": "h0", "dead": [], "trusted": AUTHORITIES, "signing": AUTHORITIES})
    inspect(site.ids["h1"])
    with pytest.raises(PlanError, match="former"):
        inspect("former")


def test_a_rotation_misses_only_the_hosts_that_failed(site):
    site.active = ["h0", "h1"]
    assert Pki(site.site()).missed == ["h2"]


def test_encryption_is_enabled_only_if_the_run_reaches_all_chassis_in_service(site):
    site.variables["ovn_ipsec"] = True
    Ipsec(site.site()).save_plan()
    site.limit("h0", "h1")
    with pytest.raises(InvalidInput, match="disconnect h2,"):
        Ipsec(site.site()).save_plan()
    site.chassis["h2"]["evacuated"] = True
    Ipsec(site.site()).save_plan()


def test_pruning_needs_all_chassis(site):
    site.variables["ovn_prune"] = True
    site.play["__common_origin"] = "inventory"
    prune = Networks(site.site()).prune_scope["prune"]
    assert prune["delete"] and prune["chassis"] == list(site.ids.values())
    site.limit("h0", "h1")
    assert not Networks(site.site()).prune_scope["prune"]["delete"]


def test_the_underlay_firewall_keeps_addresses_while_a_chassis_is_unknown(site):
    assert read_layout(site.site(), list(HOSTS)).knows_all_hosts
    site.chassis["h2"]["name"] = "other"
    assert not read_layout(site.site(), list(HOSTS)).knows_all_hosts


def test_the_host_firewall_keeps_its_rules_while_a_chassis_is_unknown(site):
    def kept():
        host_firewall.prepare(site.context())
        return "tunnels" in run_state.require(host_firewall.PLAN.of("h0"))["keep"]

    run_state.save(host_firewall.SCOPE, {"tags": ["central", "chassis"]})
    assert not kept()
    site.chassis["h2"]["name"] = "other"
    assert kept()


def test_an_emptied_group_of_interconnection_gateways_needs_their_hosts(site):
    site.variables["ovn_interconnect_site"] = "east"
    site.add_group("ovn_interconnect", ["h0"])
    site.add_group("ovn_interconnect_gateways", [])
    site.group["network"] = None
    Interconnect(site.site()).validate_offline()
    site.group["chassis"] = [{"name": "other"}]
    with pytest.raises(InvalidInput, match="ovn_interconnect_gateways"):
        Interconnect(site.site()).validate_offline()


def test_a_concurrent_strategy_is_rejected_for_several_hosts_of_the_play(site):
    context = site.context(concurrent_strategy="free")
    context.require_linear("restart", ["h1"])
    with pytest.raises(PlanError, match="free"):
        context.require_linear("restart", ["h1", "h2"])
