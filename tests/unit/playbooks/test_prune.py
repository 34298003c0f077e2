# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The site playbook lists and prunes resources that were removed from the inventory."""

from __future__ import annotations

import json

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.reconcile.summary import summary

from ...support.cloud import UPLINK, Cloud
from ..document.conftest import Site

pytest.importorskip("ansible.cli")
prune = pytest.importorskip("ansible_collections.overlay.ovn.plugins.plugin_utils.inventory.prune")
pytestmark = pytest.mark.once
HOSTS = ["h0", "h1"]
RUN = {
    "requested": True,
    "ignore": [],
    "only": [],
    "tags": ["all"],
    "host": "h0",
    "chassis": {"h0": "id0", "h1": "id1"},
    "known": ["id0", "id1"],
    "gateways": HOSTS,
    "selected": HOSTS,
    "active": HOSTS,
    "uplinks": [],
    "leaving": [],
    "undefined": [],
    "allow_empty": False,
}


@pytest.mark.parametrize(
    ("run", "variables", "deletes"),
    [
        ({}, {}, True),
        ({"requested": False}, {}, False),
        ({"selected": ["h0"]}, {}, False),
        ({"tags": ["nics"]}, {}, False),
        ({"only": ["c0"]}, {}, False),
        ({"known": ["id2"]}, {}, False),
        ({"known": ["id2"], "ignore": ["chassis id*"]}, {}, True),
        ({}, {"ovn_instances": [{"name": "c0"}]}, False),
    ],
)
def test_a_partial_run_prunes_nothing(monkeypatch, run, variables, deletes):
    # A plain dictionary does not show which inventory files were parsed.
    monkeypatch.setattr("ansible.constants.INVENTORY_ANY_UNPARSED_IS_FAILED", True)
    assert prune.prune_scope({"h0": {}, "h1": variables}, {**RUN, **run})["prune"]["delete"] is deletes


@pytest.mark.parametrize(
    ("run", "excluded", "chassis"),
    [
        ({"active": ["h0"]}, {"uplinks"}, ["id0"]),
        ({"tags": ["networks"]}, {"uplinks", "network_nics"}, ["id0", "id1"]),
        ({"undefined": ["ovn_instances"]}, {"network_nics"}, ["id0", "id1"]),
        ({"undefined": ["ovn_instances"], "allow_empty": True}, set(), ["id0", "id1"]),
    ],
)
def test_resources_with_host_interfaces_need_their_hosts_and_tags(run, excluded, chassis):
    scope = prune.prune_scope({"h0": {}, "h1": {}}, {**RUN, **run})["prune"]
    assert (prune.IDENTITY.keys() - scope["types"], scope["chassis"]) == (excluded, chassis)


@pytest.mark.parametrize("undefined", [[], ["ovn_container_pools"]])
def test_pools_are_kept_while_their_variable_is_undefined(undefined):
    patterns = prune.prune_scope({"h0": {}, "h1": {}}, {**RUN, "undefined": undefined})["ignore"]
    assert any(prune.fnmatchcase("NIC net1 db pool.apps", each) for each in patterns) == bool(undefined)


@pytest.fixture
def cloud(tmp_path_factory, schema_root):
    """A deployed site whose inventory has since lost the uplink OLD, the network net1 and the instance c1 on h1."""
    made = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=2, networks=2)
    made.variables["ovn_uplinks"] = [UPLINK, {**UPLINK, "name": "OLD", "parent": "eth3"}]
    made.variables["ovn_networks"][1]["network"] = "OLD"
    run = made.play("site.yml", "--tags", "networks")
    for name in ("ovn_uplinks", "ovn_networks", "ovn_instances"):
        made.variables[name].pop()
    try:
        assert run.status == 0, run.text
        nic = {"network": "net0", "instance": "c2", "requested_chassis": "h0"}
        Site(made.northbound).apply({"network_acls": [{"name": "extra"}], "network_nics": [nic]}, origin="ovn_extra")
        yield made
    finally:
        made.stop()


def stored(cloud: Cloud) -> set[str]:
    document = Site(cloud.northbound).info(document_only=True)["document"]
    return {each.get("instance", each["name"]) for resources in document.values() for each in resources}


@pytest.mark.long
def test_site_prunes_the_database_and_the_hosts(cloud):
    detached = {"changed": True, "plan": summary([("destroy", "link", "link ovn1c5f5d3a08a6")])}
    detached["changed_nics"] = [{"iface_id": "overlay-net1-instance-c1-eth0", "action": "detach"}]
    cloud.variables["scale_answers"] = {"overlay.ovn.nics": {"h1": detached}}
    run = cloud.play("site.yml", "--tags", "uplinks,networks,nics", "-e", "ovn_prune=true")
    assert "h1: detach c1 eth0." in run.text and "still active" not in run.text, run.text
    assert run.status == 0 and stored(cloud) == {"UPLINK", "net0", "web", "c0", "extra", "c2"}, run.text
    assert run.on("nics") == ["h0", "h1", "h1"] and run.on("uplink") == ["h0", "h0", "h1", "h1"]


@pytest.mark.long
def test_only_the_leftovers_of_the_inventory_cause_a_warning(cloud):
    task = {"overlay.ovn.network_acl": {"name": "theirs", "nb_connection": [cloud.northbound.endpoint]}}
    assert cloud.play([{"hosts": "h0", "gather_facts": False, "tasks": [task]}]).status == 0
    run = cloud.play("site.yml", "--tags", "networks")
    warning = " ".join(run.text.partition("[WARNING]")[2].split())
    assert run.status == 0 and "(3): uplink OLD, network net1, NIC net1 c1 eth0. " in warning and "theirs" not in run.text, run.text


@pytest.mark.long
def test_site_lists_what_it_does_not_prune(cloud):
    before = stored(cloud)
    cloud.variables["ovn_prune"] = True
    for arguments in (
        ["-e", "ovn_prune=false"],
        ["--limit", "h1"],
        ["--tags", "nics"],
        ["--check", "--tags", "uplinks,networks,nics"],
        ["-e", "ovn_prune_max_deletes=2"],
    ):
        run = cloud.play("site.yml", *arguments)
        assert (run.status != 0) == ("max_deletes" in arguments[-1]) and stored(cloud) == before, run.text
        assert "uplink OLD, network net1, NIC net1 c1 eth0" in run.text, run.text
        assert ("[WARNING]: Resources still active" in run.text) == (arguments[0] != "--check" and run.status == 0), run.text


@pytest.mark.long
def test_resources_of_unreachable_hosts_and_of_other_playbooks_survive(cloud):
    theirs = {"hosts": "h0", "roles": ["overlay.ovn.network"], "vars": {"ovn_networks": [{"name": "theirs"}], "ovn_instances": []}}
    assert cloud.play([theirs], "-e", "ovn_prune=true").status == 0
    before = stored(cloud)
    cloud.variables["ovn_instances"] = []
    cloud.variables["ansible_connection"] = "{{ 'ssh' if ovn_encap_ip | default('') == '198.18.4.2' else 'local' }}"
    run = cloud.play("site.yml", "-e", "ovn_prune=true")
    assert {"theirs", "c0", "c1"} <= before and stored(cloud) == before - {"c0"}, run.text


@pytest.mark.long
def test_the_summary_is_shown_when_an_expectation_fails(cloud):
    unmet = {"ovn_expectations": [{"from": "c0", "to": "c1"}], "ovn_simulate": "never"}
    run = cloud.play("site.yml", "--tags", "networks", "-e", json.dumps(unmet))
    assert run.status != 0 and "Networks: " in run.text, run.text
