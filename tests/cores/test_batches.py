# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Every host with planned work does it, or the run fails."""

import pytest

LATER = {"hosts": "all", "gather_facts": False, "tasks": [{"ping": {}}]}


def batches(run):
    return run.text.count("PLAY [Configure Open vSwitch")


@pytest.mark.long
def test_the_last_host_of_a_batch_works_after_an_idle_batch(cloud):
    cloud.variables["ovn_serial"] = 1
    run = cloud.play("site.yml", "-e", "ovn_serial=2")
    assert (run.status, batches(run), run.on("chassis"), run.on("nics")) == (0, 2, ["h3"], ["h3"]), run.text


@pytest.mark.long
@pytest.mark.parametrize(("serial", "count"), [("50%", 2), ([1, 3], 2), (1, 4)])
def test_batch_sizes_of_an_import(cloud, serial, count):
    cloud.variables["scale_converged"].remove("h2")
    run = cloud.play([{"import_playbook": "overlay.ovn.site", "vars": {"ovn_serial": serial}}], "--tags=chassis")
    assert (run.status, batches(run), run.on("chassis")) == (0, count, ["h2", "h3"]), run.text


def test_a_batch_size_in_the_inventory_protects_the_later_hosts(cloud):
    cloud.variables |= {"ovn_serial": 1, "scale_converged": ["central", "h0"], "scale_failing": "overlay.ovn.chassis"}
    run = cloud.play("site.yml", "--tags=chassis")
    assert (run.status, run.on("chassis")) == (2, ["h1"]) and "Not applied: h1, h2, h3 (chassis)" in run.text, run.text


def test_a_condition_can_exclude_a_host(cloud):
    cloud.variables["scale_converged"].remove("h2")
    run = cloud.play([{"import_playbook": "overlay.ovn.site", "when": "inventory_hostname != 'h3'"}, LATER], "--tags=chassis,untagged")
    assert (run.status, run.on("chassis"), run.on("ping")) == (0, ["h2"], ["central", *cloud.hosts]), run.text
    assert "import: h3." in run.text and "Not applied" not in run.text, run.text


@pytest.mark.long
def test_an_excluded_host_is_not_verified(cloud):
    plays = [{"import_playbook": "overlay.ovn.site", "when": "inventory_hostname != 'h3'"}]
    run = cloud.play(plays, "--tags=chassis", "--check", "-e", "ovn_plan_verify=true")
    assert run.status == 2 and "ovn_plan_verify:" in run.text, run.text


def test_work_that_is_skipped_after_the_survey_fails_the_run(cloud):
    # As when a maintenance window closes.
    condition = "ansible_play_name is match('Validate|Compare')"
    run = cloud.play([{"import_playbook": "overlay.ovn.site", "when": condition}, LATER], "--tags=chassis,untagged")
    assert (run.status, run.on("chassis"), run.on("ping")) == (2, [], []) and "did not run: h3 (chassis)" in run.text, run.text


@pytest.mark.long
def test_a_skipped_plan_fails_the_run(cloud):
    run = cloud.play([{"import_playbook": "overlay.ovn.site", "when": "inventory_hostname != 'h0'"}])
    assert (run.status, run.on("chassis")) == (2, []), run.text


@pytest.mark.long
def test_a_condition_can_exclude_the_host_of_an_instance(cloud):
    assert cloud.play("site.yml", "--tags=networks").status == 0
    run = cloud.play([{"import_playbook": "overlay.ovn.instances", "when": "inventory_hostname != 'h3'"}], "-e", "ovn_only=c2,c3")
    assert (run.status, set(run.on("nics"))) == (0, {"h2"}) and "import: h3." in run.text, run.text
    condition = "inventory_hostname != 'h3' or ansible_play_name != 'Configure instance NICs'"
    run = cloud.play([{"import_playbook": "overlay.ovn.instances", "when": condition}], "-e", "ovn_only=c2,c3")
    assert run.status == 2 and "did not run: h3 (instance_nic)" in run.text, run.text


def test_a_group_name_in_the_inventory_is_rejected(cloud):
    cloud.strangers, cloud.variables["ovn_chassis_group"] = ["other"], "others"
    run = cloud.play("site.yml")
    assert (run.status, run.modules) == (2, []) and "-e ovn_chassis_group=others" in run.text, run.text
