# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plays and steps that the site playbook plans, and the plan ID."""

from __future__ import annotations

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.reconcile.summary import summary
from ansible_collections.overlay.ovn.plugins.plugin_utils.contract.step import PlanError
from ansible_collections.overlay.ovn.plugins.plugin_utils.plan.orphans import report_interfaces
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.networks import Networks
from ansible_collections.overlay.ovn.plugins.plugin_utils.settings.work import Work
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary import journal

from ....support.cloud import ACL, UPLINK
from ....support.planning import CONVERGED, ManagedSite, SurveyedSite, trusted

pytestmark = pytest.mark.once
ACL_CHANGE = {"plan": summary([("change", "ACL", "ACL web")]), "diff": [{"before": {"match": "tcp.dst == 80"}, "after": {}}]}


@pytest.fixture
def site():
    return SurveyedSite()


def steps(site):
    return [f"{step.role}/{step.entry}" for name, play in site.plan().plays.items() if name != "summary" for step in play.steps]


def plan_id(site):
    site.play["ansible_check_mode"] = True
    site.plan()
    site.play["ansible_check_mode"] = False
    return journal.read().plan_id


def test_the_plan_id_does_not_depend_on_the_order_of_hosts(site):
    before = plan_id(site)
    for group in site.inventory.groups.values():
        group.hosts.reverse()
        group.clear_hosts_cache()
    site.inventory.reconcile_inventory()
    assert site.site().hosts.gateways == ["h2", "h1", "h0"] and plan_id(site) == before


def test_only_the_planned_orphans_are_pruned(site):
    site.variables["ovn_prune"] = True
    site.change = {**ACL_CHANGE, "orphans": [{"type": "network_acls", "name": "old", "label": "ACL old", "status": "deleted"}]}
    site.plan()
    assert Networks(site.site()).site_arguments["prune"]["only"] == ["ACL old"]


def test_an_interface_without_a_port_is_reported(site, monkeypatch):
    monkeypatch.setitem(CONVERGED, "others", ["overlay-net0-instance-lost-eth0", "port-of-another-tool", "overlay-net0-tunnel-a"])
    site.plan()
    report_interfaces(site.site())
    text = dict(journal.read().warnings)["h1"]
    assert "instance-lost" in text and "another-tool" not in text and "tunnel" not in text


def test_a_matching_site_has_no_work(site):
    assert not steps(site) and journal.read().networks_checked


def test_a_site_with_all_defaults_works_only_on_the_host_that_differs():
    site = ManagedSite()
    assert not steps(site)
    site.differing = {"h3": "pki_certificate"}
    assert site.plan().work["pki"] == ["h3"]


def test_an_acl_change_runs_nothing_on_the_hosts(site):
    site.change = ACL_CHANGE
    assert steps(site) == ["network/apply"]


def test_a_difference_invalidates_the_later_stages_of_its_host_only(site):
    site.differing = {"h1": "uplink", "h3": "nics"}
    assert site.plan().work == {"pki": [], "central": [], "chassis": [], "uplink": ["h1"], "instance_nic": ["h1", "h3"]}


@pytest.mark.parametrize(
    ("tags", "of_import", "roles"),
    [
        (["chassis"], [], {"chassis"}),
        (["nics"], [], {"instance_nic"}),
        (["nics", "mine"], [], {"instance_nic"}),
        (["mine"], ["mine"], {"chassis", "uplink", "network", "instance_nic"}),
    ],
)
def test_tags_select_stages(site, tags, of_import, roles):
    site.differing, site.play["ansible_run_tags"], site.task_tags = {"h1": "chassis", "h2": "nics"}, tags, of_import
    assert {step.partition("/")[0] for step in steps(site)} == roles


def test_an_evacuated_host_is_in_no_play_that_changes_chassis(site):
    site.differing, site.evacuated = {"h1": "chassis", "h2": "chassis"}, ["h1"]
    assert site.plan().work["chassis"] == ["h2"]
    site.play["__common_play"] = "networks"
    assert Work(site.site()).pattern == ["ovn_chassis", "!h1"]


def participants(site):
    return {name: play.participants for name, play in site.plan().plays.items()}


def test_a_new_host_involves_only_the_first_host_and_hosts_with_ufw():
    site = SurveyedSite(8, 8)
    site.differing, site.ufw = {"h6": "chassis"}, ["h4"]
    assert participants(site) == {
        "validation": ["h0", "h4"],
        "chassis": ["h0", "h6"],
        "uplinks": ["h0", "h6"],
        "networks": ["h0", "h6"],
        "removal": ["h0", "h6"],
        "summary": ["h0"],
    }
    site.play["__common_play"] = "chassis"
    assert Work(site.site()).pattern == ["ovn_chassis"]


@pytest.mark.parametrize(
    "edit",
    [
        lambda site: site.differing.update(h1="uplink"),
        *(
            lambda site, table=table: site.change.update(plan=summary([("change", table, "row")]))
            for table in ("NAT", "Load_Balancer", "HA_Chassis")
        ),
        lambda site: site.change.update(plan={}),
        lambda site: site.change.update(orphans=[{"type": "uplinks", "name": "old", "label": "uplink old", "status": "deleted"}]),
    ],
)
def test_all_chassis_take_part_in_changes_that_can_concern_them(edit):
    site = SurveyedSite(8, 8)
    site.change = dict(ACL_CHANGE)
    assert participants(site)["networks"] == ["h0"]
    edit(site)
    assert participants(site)["networks"] is None


def test_the_gateways_take_part_in_a_routing_change():
    site = SurveyedSite(8, 8)
    site.change = {"plan": summary([("change", "Logical_Router_Port", "row")])}
    assert participants(site)["networks"] == ["h0", "h1", "h2", "h3"] and "uplink/ping_routers" in steps(site)


def test_a_result_from_an_earlier_playbook_is_not_used(site):
    site.variables["__chassis_registered"] = {"replaced": ["old"]}
    assert not steps(site)


def test_the_real_run_accepts_the_id_of_its_dry_run(site):
    site.change, site.differing = ACL_CHANGE, {"h1": "chassis"}
    site.variables["ovn_plan_graph"] = "plan.html"
    site.variables["ovn_plan_id"] = plan_id(site)
    del site.variables["ovn_plan_graph"]
    assert "network/apply" in steps(site)


@pytest.mark.parametrize(
    "edit",
    [
        lambda site: site.variables.update(ovn_network_acls=[{**ACL, "ingress": []}]),
        lambda site: site.variables.update(ovn_prune=True),
        lambda site: site.variables["ovn_instances"][0]["nics"][0].update(netns="other"),
        lambda site: site.inventory.get_host("h1").vars.update(ovn_chassis_settings={"monitor_all": True}),
        lambda site: site.inventory.get_host("h1").vars.update(ansible_host="198.18.9.9"),
        lambda site: site.differing.update(h2="nics"),
        lambda site: site.active.remove("h3"),
        lambda site: site.play.update(ansible_run_tags=["networks"]),
        lambda site: site.change.update(diff=[{"before": {"match": "tcp.dst == 22"}, "after": {}}]),
        lambda site: site.variables.update(ovn_plan_id=""),
        lambda site: site.variables.update(ovn_plan_id=trusted("{{ ovn_plan.id }}")),
    ],
)
def test_a_plan_that_was_not_approved_is_rejected(site, edit):
    site.change, site.differing = dict(ACL_CHANGE), {"h1": "chassis"}
    site.variables["ovn_plan_id"] = plan_id(site)
    edit(site)
    with pytest.raises(PlanError) as error:
        site.plan()
    assert Work(site.site()).plan is None and "change ACL web" in str(error.value)
    site.variables["ovn_plan_id"] = error.value.result["plan_id"]
    assert site.plan()


def test_the_id_covers_bgp_peers_but_reveals_nothing_about_their_passwords(site):
    def with_peer(**peer):
        site.variables.update(ovn_bgp_asn=65000, ovn_uplinks=[{**UPLINK, "bgp_peers": [{"name": "r", "address": "198.18.1.1", **peer}]}])
        return plan_id(site)

    assert with_peer(asn=65001, password="a") == with_peer(asn=65001, password="b") != with_peer(asn=65002, password="a")


def test_the_work_for_a_host_does_not_grow_with_the_site(monkeypatch):
    def hostvars_reads(chassis):
        site, reads = SurveyedSite(chassis, chassis), []
        raw_get = site.hostvars.raw_get
        monkeypatch.setattr(site.hostvars, "raw_get", lambda host: reads.append(host) or raw_get(host))
        site.plan()
        return len(reads)

    assert hostvars_reads(40) <= 4 * hostvars_reads(10)
