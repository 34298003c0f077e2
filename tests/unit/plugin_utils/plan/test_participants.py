# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""After the survey, the site playbook includes no role for hosts without work. The databases are real, and the hosts simulated."""

import re

import pytest

from ....support.cloud import DOWN, Cloud

pytestmark = pytest.mark.once


@pytest.fixture
def cloud(short_path, schema_root):
    cloud = Cloud(short_path, schema_root, hosts=7, instances=7, networks=1)
    cloud.register_chassis()
    cloud.variables |= {
        "ovn_tls": True,
        "scale_tls": True,
        "scale_converged": ["central", *cloud.hosts[:6]],
        "ovn_networks": [{"name": "net0", "ipv4_address": "10.10.0.1/16", "ipv6_address": "none", "security_acls": ["web"]}],
    }
    yield cloud
    cloud.stop()


def tasks_of(run, host):
    return int(re.search(rf"^{host} +: ok=(\d+)", run.text, re.MULTILINE)[1])


def test_a_host_without_work_runs_only_the_survey(cloud):
    run = cloud.play("site.yml")
    assert run.status == 0 and run.on("chassis") == run.on("nics") == ["h6"], run.text
    assert tasks_of(run, "h4") == tasks_of(run, "h5") == 3


@pytest.mark.long
def test_the_run_continues_if_the_first_host_is_down_and_the_only_busy_host_fails(cloud):
    (cloud.folder / "host_vars").mkdir()
    (cloud.folder / "host_vars/h0.yml").write_text(str(DOWN))
    cloud.variables["scale_failing"] = "overlay.ovn.chassis"
    run = cloud.play("site.yml")
    summary = run.text.partition("Show the summary")[2]
    assert run.status == 4 and all(
        text in summary for text in ("network net0", "h0 (unreachable)", "h6 (chassis, uplink, instance_nic)")
    ), run.text


@pytest.mark.long
@pytest.mark.parametrize("options", [("--limit", "h6"), ("--limit", "h4,h5,h6")])
def test_limits(cloud, options):
    run = cloud.play("site.yml", *options)
    assert run.status == 0 and run.on("chassis") == run.on("nics") == ["h6"], run.text


@pytest.mark.long
def test_a_failed_task_that_runs_once_ends_the_playbook(cloud):
    cloud.variables |= {
        "scale_converged": ["central", *cloud.hosts],
        "ovn_undo_history": True,
        "ovn_undo_dir": str(cloud.folder / "log/not-a-directory"),
    }
    run = cloud.play([{"import_playbook": "overlay.ovn.site"}, {"hosts": "all", "gather_facts": False, "tasks": [{"ping": {}}]}])
    assert run.status == 2 and "Plan the network configuration" in run.text and not run.on("ping"), run.text


@pytest.mark.long
def test_only_the_central_host_with_a_bad_setting_fails(cloud):
    cloud.centrals["central"]["ovn_rbac"] = "{{ 'perhaps' }}"
    run = cloud.play("site.yml", "--tags", "central")
    assert run.status == 2 and re.findall(r"^fatal: \[(\w+)", run.text, re.MULTILINE) == ["central"] and "ovn_rbac" in run.text, run.text


@pytest.mark.long
def test_one_chassis_without_root_stops_the_run(cloud):
    cloud.variables |= {
        "scale_facts": {"h5": {"ansible_effective_user_id": 1000}},
        "scale_answers": {"overlay.ovn.cluster_info": {"h5": {"configuration": {"root": False}}}},
    }
    run = cloud.play("site.yml")
    assert run.status == 2 and "required on h5" in run.text and not run.on("survey"), run.text
