# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The site playbook skips only what its survey compared. The databases are real and the hosts simulated; see also molecule/day2."""

from __future__ import annotations

import importlib.util
import re

import pytest

from ansible_collections.overlay.ovn.plugins.module_utils.survey.run import run_survey

from ...support.cloud import ACL, Cloud

pytestmark = [pytest.mark.once, pytest.mark.skipif(importlib.util.find_spec("ansible") is None, reason="needs ansible-core")]

# Modules that only read, and options that change how a task runs but not what it configures.
# undo_history belongs to the network change.
READ_ONLY = {"_ping_routers", "survey", "package_facts", "cluster_info", "pki_info", "undo_history"}
EXECUTION_OPTIONS = {"wait", "wait_timeout", "report_rows"}
DEFAULTS = {"state": "present", "force": False, "renew": False}


@pytest.fixture
def cloud(short_path, schema_root):
    cloud = Cloud(short_path, schema_root, hosts=2, instances=2, networks=1)
    cloud.register_chassis()
    yield cloud
    cloud.stop()


def site(cloud, *arguments):
    run = cloud.play("site.yml", *arguments)
    assert run.status == 0, run.text
    return run


def host_modules(run):
    """Return the name, host and arguments of each module of this collection that could modify a host."""
    calls = [
        (each["module"].rpartition(".")[2], each["host"], each["args"]) for each in run.modules if each["module"].startswith("overlay.ovn.")
    ]
    return [call for call in calls if call[0] not in READ_ONLY]


def desired(arguments):
    return {name: value for name, value in arguments.items() if name not in EXECUTION_OPTIONS and (name, value) not in DEFAULTS.items()}


def test_the_survey_covers_every_host_task_and_only_hosts_with_work_run_them(cloud):
    cloud.variables |= {
        "ovn_ovs_bridges": [{"name": "br-a", "fail_mode": "secure"}],
        "ovn_ovs_managers": [{"target": "punix:/run/manager"}],
        "ovn_ovs_bonds": [{"name": "bond0", "bridge": "br-a", "interfaces": ["eth2", "eth3"]}],
        "ovn_ovs_patches": [{"name": "a", "bridge": "br-a", "peer": "b", "peer_bridge": "br-b"}],
        "ovn_chassis_settings": {"monitor_all": True},
        "ovn_bridge_datapath_type": "netdev",
        "scale_converged": ["central", "h1"],
    }
    first = site(cloud)
    surveyed = [(check["type"], each["host"], desired(check["args"])) for each in first.modules for check in each["args"].get("checks", ())]
    applied = [
        ("services", host, args["config"]) if name == "_host_config" else (name, host, args) for name, host, args in host_modules(first)
    ]
    assert {name for name, _host, _args in applied} == {
        "host_integration",
        "services",
        "chassis",
        "ovs_bridge",
        "ovs_bond",
        "ovs_patch",
        "ovs_manager",
        "uplink",
        "nics",
    }
    for name, host, arguments in applied:
        assert host == "h0"
        assert (name, host, desired(arguments)) in surveyed, f"add {name} with these arguments to the role's checks"

    cloud.variables["scale_converged"].append("h0")
    unchanged = site(cloud)
    assert not host_modules(unchanged) and "changed: [" not in unchanged.text and "Networks: No changes." in unchanged.text
    assert unchanged.text.count("\nTASK [") <= 20

    cloud.variables["ovn_network_acls"] = [{**ACL, "ingress": []}]
    rejected = cloud.play("site.yml", "-e", "ovn_plan_id=plan-0")
    assert rejected.status != 0 and "change ACL web" in rejected.text and "changed: [" not in rejected.text, rejected.text
    edited = site(cloud, "-e", re.search(r"ovn_plan_id=plan-\w+", rejected.text)[0])
    assert not host_modules(edited) and "change ACL web" in edited.text and edited.text.count("changed: [") == 1


@pytest.mark.long
def test_settings_of_the_central_group_are_compared(cloud):
    cloud.strangers = ["127.0.0.1"]
    cloud.variables |= {"ovn_tls": True, "scale_tls": True, "scale_converged": ["central", *cloud.hosts]}
    assert "update central: central" not in site(cloud, "--check", "--tags", "central").text
    cloud.centrals["central"]["ovn_rbac"] = False
    assert "update central: central" in site(cloud, "--check", "--tags", "central").text


@pytest.mark.long
def test_a_second_import_reports_only_its_own_changes(cloud):
    cloud.variables["scale_converged"] = ["central", *cloud.hosts]
    imported = {"ansible.builtin.import_playbook": "overlay.ovn.site"}
    run = cloud.play([imported, imported])
    assert run.status == 0 and run.text.count("Networks: No changes.") == 1, run.text
    _start, first, second = run.text.split("Show the summary")
    assert "add uplink UPLINK, network net0" in first and "network net0" not in second, run.text


def check(kind, **arguments):
    return {"type": kind, "args": arguments, "stage": None, "item": None}


@pytest.mark.parametrize("difference", [{"content": "b\n"}, {"mode": "0600"}, {"owner": "someone-else"}, {"unknown_option": 1}])
def test_a_difference_is_reported_without_being_repaired(tmp_path, difference):
    file = tmp_path / "file"
    file.write_text("a\n")
    file.chmod(0o644)
    same = check("file", path=str(file), content="a\n", mode="0644", owner=file.owner())
    reports = run_survey({"checks": [same, check("file", path=str(file), **difference), same], "timeout": 5}, False)["checks"]
    assert [report["converged"] for report in reports] == [True, False, False]
    assert next(iter(difference)) in reports[1]["result"]["msg"] and reports[2]["result"] == {"skipped": True}
    assert file.read_text() == "a\n" and file.stat().st_mode & 0o777 == 0o644
