# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An absent uplink is removed from the gateways and the database, unless a network uses it."""

from __future__ import annotations

import importlib.util
import json

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.ovsdb import operations as op

from ...support.cloud import UPLINK, Cloud, Run, instance
from ...support.southbound import bind_ports

pytestmark = [
    pytest.mark.once,
    pytest.mark.long,
    pytest.mark.skipif(importlib.util.find_spec("ansible") is None, reason="playbooks are Ansible's"),
]

OTHER = {**UPLINK, "name": "OTHER", "parent": "eth3", "state": "present"}
STAGES = ("--tags", "uplinks,networks")


@pytest.fixture
def cloud(tmp_path_factory, schema_root):
    made = Cloud(tmp_path_factory.mktemp("c"), schema_root, hosts=2, instances=0, networks=2)
    made.variables.update(ovn_uplinks=[UPLINK, dict(OTHER)], ovn_max_gateways=2)
    made.variables["ovn_networks"][1]["network"] = "OTHER"
    yield made
    made.stop()


def stored_uplinks(cloud: Cloud) -> set[str]:
    rows = cloud.northbound.session().read([{"op": "select", "table": "Copp", "where": [], "columns": ["name"]}])[0]
    return {row["name"] for row in rows if "uplink" in row["name"]}


def test_an_uplink_is_deleted_with_its_last_network(cloud):
    assert cloud.play("site.yml", *STAGES).status == 0
    assert stored_uplinks(cloud) == {"overlay-uplink-UPLINK", "overlay-uplink-OTHER"}
    cloud.variables["ovn_uplinks"][1]["state"] = "absent"
    used = cloud.play("site.yml", *STAGES)
    assert used.status != 0 and "ovn_uplinks: uplink OTHER has state: absent" in " ".join(used.text.split()), used.text
    assert "changed: [" not in used.text
    cloud.variables["ovn_networks"][1]["network"] = "UPLINK"
    assert cloud.play("site.yml", *STAGES, "--check").status == 0, "the network will have left"
    gone = cloud.play("site.yml", *STAGES)
    assert gone.status == 0 and stored_uplinks(cloud) == {"overlay-uplink-UPLINK"}, gone.text
    assert {each["host"] for each in gone.modules if each["within"].endswith("deleted or disabled uplinks")} == set(cloud.hosts)
    again = cloud.play("site.yml", *STAGES)
    assert again.status == 0 and "changed: [" not in again.text, again.text


@pytest.mark.parametrize("tags", ["all,networks", "tagged,uplinks"])
def test_an_uplink_is_deleted_in_a_full_run_that_also_names_a_stage(cloud, tags):
    assert cloud.play("site.yml", *STAGES).status == 0
    cloud.variables["ovn_uplinks"][1]["state"] = "absent"
    cloud.variables["ovn_networks"][1]["network"] = "UPLINK"
    gone = cloud.play("site.yml", "--tags", tags)
    assert gone.status == 0 and stored_uplinks(cloud) == {"overlay-uplink-UPLINK"}, gone.text


def test_an_uplink_is_kept_for_a_network_outside_the_inventory(cloud):
    """Check mode reports the same, and no host is detached."""
    assert cloud.play("site.yml", *STAGES).status == 0
    del cloud.variables["ovn_networks"][1]
    cloud.variables["ovn_uplinks"][1]["state"] = "absent"
    for mode in (["--check"], []):
        run = cloud.play("site.yml", *STAGES, *mode)
        assert run.status != 0 and "uplink OTHER is in use by network net1" in " ".join(run.text.split()), run.text
        assert not [each for each in run.modules if each["within"].endswith("deleted or disabled uplinks")]


def gateways(cloud: Cloud, network: str) -> set[str]:
    session = cloud.northbound.session()
    groups, members = session.read(
        [
            op.select("HA_Chassis_Group", [["name", "==", f"overlay-{network}"]], ["ha_chassis"]),
            op.select("HA_Chassis", [], ["_uuid", "chassis_name"]),
        ]
    )
    session.close()
    return {row["chassis_name"] for row in members if row["_uuid"] in groups[0]["ha_chassis"]}


def taken_off(run: Run) -> list[str]:
    return [each["host"] for each in run.modules if each["within"].endswith("deleted or disabled uplinks")]


def test_a_gateway_that_loses_one_uplink_leaves_only_its_networks(cloud):
    """This also holds for a run of only uplinks and networks, in which no host reports its attached uplinks."""
    assert cloud.play("site.yml", *STAGES).status == 0
    bind_ports(cloud)
    both = set(cloud.hosts)
    assert gateways(cloud, "net0") == gateways(cloud, "net1") == both
    cloud.variables["ovn_uplink_parents"] = "{{ {'OTHER': 'none'} if inventory_hostname == 'h1' else {} }}"
    predicted = cloud.play("site.yml", *STAGES, "--check")
    assert predicted.status == 0 and "changed: [" in predicted.text and gateways(cloud, "net1") == both, predicted.text
    left = cloud.play("site.yml", *STAGES)
    assert left.status == 0 and taken_off(left) == ["h1"], left.text
    assert gateways(cloud, "net1") == {"h0"} and gateways(cloud, "net0") == both
    again = cloud.play("site.yml", *STAGES)
    assert again.status == 0 and "changed: [" not in again.text, again.text


def test_a_host_that_becomes_another_chassis_leaves_under_its_old_name(cloud):
    assert cloud.play("site.yml", *STAGES).status == 0
    bind_ports(cloud)
    cloud.variables["ovn_system_id"] = "{{ 'node1' if inventory_hostname == 'h1' else inventory_hostname }}"
    cloud.variables["ovn_gateway_tunnel_test"] = False  # The simulated hosts have no tunnels.
    renamed = cloud.play("site.yml", "-e", json.dumps({"scale_answers": {"overlay.ovn.chassis": {"h1": {"replaced": ["h1"]}}}}))
    assert renamed.status == 0 and gateways(cloud, "net0") == gateways(cloud, "net1") == {"h0", "node1"}, renamed.text


def test_the_last_gateway_keeps_its_uplink_and_instances_are_still_configured(cloud):
    bind_ports(cloud)
    assert cloud.play("site.yml", *STAGES).status == 0
    cloud.variables["ovn_uplink_parents"] = {"OTHER": "none"}
    cloud.variables["ovn_instances"] = [instance(0, 2, 1)]
    cloud.variables["scale_answers"] = {"overlay.ovn.nics": {"h0": {"left_out": [{"iface_id": "c0", "message": "no such namespace"}]}}}
    refused = cloud.play("site.yml", "--tags", "uplinks,networks,nics")
    assert refused.status != 0 and "is the last gateway of network net1" in " ".join(refused.text.split()), refused.text
    assert gateways(cloud, "net1") and not taken_off(refused)
    assert "c0: no such namespace" in refused.text.partition("is the last gateway")[2]


def test_an_evacuated_gateway_does_not_rejoin_an_uplink_that_it_lost(cloud):
    bind_ports(cloud)
    assert cloud.play("site.yml", *STAGES).status == 0
    databases = {"nb_connection": "{{ ovn_northbound_connection }}", "sb_connection": "{{ ovn_southbound_connection }}"}
    evacuated = {"overlay.ovn.chassis_membership": {"name": "h1", "state": "evacuated", **databases}}
    assert cloud.play([{"hosts": "central", "gather_facts": False, "tasks": [evacuated]}]).status == 0
    cloud.variables["ovn_uplink_parents"] = {"OTHER": "none"}
    run = cloud.play("return_to_service.yml", "-e", "ovn_hosts=h1", "-e", "ovn_wait_timeout=1")
    assert gateways(cloud, "net1") == {"h0"} and gateways(cloud, "net0") == set(cloud.hosts), run.text
