# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Playbooks with templates, imports and failures. The databases are real and the hosts simulated; see also molecule/inventories."""

from __future__ import annotations

import pytest

from ....support.cloud import ACL, UPLINK, Cloud, instance, network
from ...document.conftest import Site

pytest.importorskip("ansible.cli")
pytestmark = pytest.mark.once


@pytest.fixture
def cloud(short_path, schema_root):
    cloud = Cloud(short_path, schema_root, hosts=2, instances=0, networks=1)
    try:
        Site(cloud.northbound).apply(
            {"uplinks": [UPLINK], "networks": [{**network(0), "chassis": cloud.hosts}], "network_acls": [ACL]}, origin="inventory"
        )
        cloud.register_chassis()
        cloud.variables.update(scale_converged=["central", *cloud.hosts], ovn_max_gateways=2)
        yield cloud
    finally:
        cloud.stop()


def places(cloud):
    return {
        each["instance"]: each["requested_chassis"] for each in Site(cloud.northbound).info(document_only=True)["document"]["network_nics"]
    }


@pytest.mark.parametrize(
    "arguments",
    [
        ("instances.yml", "-e", "ovn_only=c1"),
        pytest.param(("site.yml", "--limit=h0", "--tags=networks"), marks=pytest.mark.long),
        pytest.param(([{"hosts": "h0", "gather_facts": False, "roles": ["overlay.ovn.network"]}],), marks=pytest.mark.long),
    ],
    ids=["instances", "limit", "role"],
)
def test_a_system_id_from_facts_is_the_same_everywhere(cloud, arguments):
    cloud.variables.update(
        ovn_system_id="{{ ansible_facts.hostname | default(inventory_hostname) }}",
        ovn_instances=[instance(1, 2, 1)],
        scale_facts={"h1": {"hostname": "second"}},
    )
    run = cloud.play(*arguments)
    assert (run.status, places(cloud)) == (0, {"c1": "second"}), run.text


def test_a_port_does_not_move_to_an_unregistered_chassis(cloud):
    Site(cloud.northbound).apply({"network_nics": [{"network": "net0", "instance": "c1", "requested_chassis": "h1"}]})
    cloud.variables.update(ovn_system_id="new-{{ inventory_hostname }}", ovn_instances=[instance(1, 2, 1)])
    run = cloud.play("instances.yml", "-e", "ovn_only=c1")
    assert (run.status, places(cloud)) == (2, {"c1": "h1"}) and "new-h1" in run.text, run.text


@pytest.mark.long
@pytest.mark.parametrize("check", [False, pytest.param(True, marks=pytest.mark.long)])
def test_a_role_after_the_site_playbook_applies_its_own_instances(cloud, check):
    del cloud.variables["ovn_network_acls"]
    run = cloud.play(
        [
            {
                "import_playbook": "overlay.ovn.site",
                "vars": {"ovn_network_acls": [{**ACL, "ingress": []}, {"name": "more"}]},
            },
            {
                "hosts": "ovn_chassis",
                "gather_facts": False,
                "roles": [{"role": "overlay.ovn.instance_nic", "ovn_instances": [instance(0, 2, 1)]}],
            },
        ],
        *["--check"] * check,
    )
    assert run.status == 0 and "add ACL more; change ACL web" in run.text and places(cloud) == ({} if check else {"c0": "h0"}), run.text
    assert [nic["netns"] for each in run.modules for nic in each["args"].get("nics", ())] == ["c0"]


@pytest.mark.long
def test_a_second_import_acts_only_on_its_own_hosts(cloud):
    run = cloud.play([{"import_playbook": "overlay.ovn.evacuate", "vars": {"ovn_hosts": host}} for host in cloud.hosts], "--check")
    assert [run.text.count(f"{host} evacuated from") for host in cloud.hosts] == [1, 1], run.text


@pytest.mark.parametrize("task", ["Run the planned roles*", pytest.param("Gather facts", marks=pytest.mark.long)])
def test_starting_at_a_task_is_an_error(cloud, task):
    run = cloud.play("site.yml", "--start-at-task", task)
    assert run.status == 2 and "--start-at-task" in run.text, run.text


@pytest.mark.long
@pytest.mark.parametrize(
    ("options", "expected"),
    [
        (["-e", "ovn_serial=1"], "Not applied: h0 (chassis, uplink, instance_nic); change ACL web"),
        (["--check"], "Not previewed: h0 (chassis"),
    ],
)
def test_a_failed_run_lists_the_remaining_work_and_issues_no_id(cloud, options, expected):
    cloud.variables.update(
        scale_converged=["central", "h1"], scale_failing="overlay.ovn.chassis", ovn_network_acls=[{**ACL, "ingress": []}]
    )
    run = cloud.play("site.yml", *options)
    assert run.status == 2 and expected in run.text and "ovn_plan_id=" not in run.text, run.text
