# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A playbook stops when it loses a host that it needs, and finishes beside a dead host that it does not need."""

import json
import shutil

import pytest

from ansible_collections.overlay.ovn.plugins.modules import networks
from ansible_collections.overlay.ovn.plugins.plugin_utils.summary.unfinished import STOPPED

from ..support.cloud import DOWN, Cloud
from ..support.environments import Platform, application
from ..support.upgrade_states import membership, site
from .test_strategies import form_cluster, restarts

LATER = {"hosts": "ovn_central", "gather_facts": False, "tasks": [{"ping": {}}]}
CONFIRMED = ("-e", "ovn_teardown_confirm=true")
TEARDOWN = (*CONFIRMED, "-e", "ovn_teardown_central=true")
# Every task name begins with this.
FROM_THE_START = ""


@pytest.fixture
def cloud(short_path, schema_root):
    created = Cloud(short_path, schema_root, hosts=2, instances=1, networks=1)
    created.register_chassis()
    created.variables["ovn_networks"] = [{"name": "net0", "ipv4_address": "10.10.0.1/16", "ipv6_address": "none"}]
    yield created
    created.stop()


def deploy_networks(cloud):
    run = cloud.play("site.yml", "--tags=networks")
    assert run.status == 0 and "duplicate" not in run.text, run.text


def assert_stopped(run, lost):
    advice = run.text.rpartition(STOPPED)[2]
    assert run.status in (2, 4) and STOPPED in run.text and f"Cannot reach {lost}." in advice, run.text


@pytest.mark.parametrize(
    ("in_handler", "playbook"),
    [
        pytest.param(False, "upgrade.yml", id="task"),
        pytest.param(True, "upgrade.yml", id="handler", marks=pytest.mark.long),
        pytest.param(False, [{"import_playbook": "overlay.ovn.upgrade", "when": "patch | default(true)"}], id="conditional import"),
    ],
)
def test_upgrade_does_not_patch_the_next_host(cloud, in_handler, playbook):
    reboot, role = "- {name: Reboot, ping: }", cloud.folder / "role"
    for directory, text in {"tasks": "- {debug: , changed_when: true, notify: Reboot}", "handlers": reboot}.items():
        (role / directory).mkdir(parents=True)
        (role / directory / "main.yml").write_text(text)
    # With ansible-core 2.16, a static import evaluates the name of the task file again, without a host.
    (cloud.folder / "reboot.yml").write_text(reboot)
    imported = f"- import_tasks: {cloud.folder}/reboot.yml"
    (tasks := cloud.folder / "tasks.yml").write_text(f"- include_role: {{name: {role}}}" if in_handler else imported)
    states = site("25.03.0", "25.03.0", central="a", chassis="de")
    states["a"]["databases"]["OVN_Northbound"]["convert"] = False
    for state in states.values():
        state["changes"] = {}
    cloud.centrals, cloud.hosts, cloud.variables["ovn_instances"] = {"a": {}}, ["d", "e"], []
    answers = {
        "overlay.ovn.upgrade_info": {host: {"state": state} for host, state in states.items()},
        "overlay.ovn.chassis_membership_info": dict.fromkeys(states, membership(states)),
        "overlay.ovn.upgrade_step": dict.fromkeys(states, {"maintenance": True}),
    }
    # With privilege escalation, the database modules are simulated too.
    cloud.variables |= {"scale_answers": answers, "ansible_become": True, "ansible_become_user": "nobody"}
    cloud.variables["scale_lost"] = {"d": "Reboot"}
    run = cloud.play(playbook, "-e", json.dumps({"ovn_upgrade_tasks": str(tasks), "ovn_upgrade_tasks_always": True}))
    assert not run.on("ping"), run.text
    assert "UNREACHABLE" in run.text and run.status in (2, 4) and "which ran on d." in run.text.rpartition(STOPPED)[2], run.text


@pytest.mark.long
def test_upgrade_stops_if_the_tasks_fail_on_one_host_of_a_batch(cloud):
    (tasks := cloud.folder / "tasks.yml").write_text("- ping:\n- {fail: , when: inventory_hostname == 'e'}")
    states = site("25.03.0", "25.03.0", central="a", chassis="defg")
    states["a"]["databases"]["OVN_Northbound"]["convert"] = False
    for state in states.values():
        state["changes"] = {}
    cloud.centrals, cloud.hosts, cloud.variables["ovn_instances"] = {"a": {}}, list("defg"), []
    answers = {
        "overlay.ovn.upgrade_info": {host: {"state": state} for host, state in states.items()},
        "overlay.ovn.chassis_membership_info": dict.fromkeys(states, membership(states, gateways="")),
        "overlay.ovn.upgrade_step": dict.fromkeys(states, {"maintenance": True}),
    }
    cloud.variables |= {"scale_answers": answers, "ansible_become": True, "ansible_become_user": "nobody"}
    cloud.variables |= {"ovn_upgrade_tasks": str(tasks), "ovn_upgrade_tasks_always": True, "ovn_upgrade_batch_size": 2}
    run = cloud.play("upgrade.yml")
    assert (run.status, run.on("ping")) == (2, ["d", "e", "f"]), run.text
    assert "e" in [each["host"] for each in run.modules if each["args"].get("step") == "release"], run.text


def refuse_teardown(cloud):
    """Leave a NIC that the inventory does not list, beside a dead chassis."""
    deploy_networks(cloud)
    cloud.variables |= {"ovn_instances": [], "scale_lost": {"h1": FROM_THE_START}}


@pytest.mark.long
def test_a_refused_teardown_keeps_the_databases(cloud):
    refuse_teardown(cloud)
    run = cloud.play([{"import_playbook": "overlay.ovn.teardown"}, LATER], *TEARDOWN)
    assert not run.on("_host_config") and not run.on("ping"), run.text
    assert_stopped(run, "h1")


def test_central_remove_removes_a_dead_host(cloud):
    form_cluster(cloud, behind=[])
    for member in cloud.variables["scale_members"].values():
        for database in member["databases"]:
            database["servers"] = [{**server, "connected": server["id"] != "db3"} for server in database["servers"]]
    cloud.centrals["db3"] |= DOWN
    run = cloud.play("central_remove.yml", "-e", "ovn_hosts=db3")
    assert run.status == 0 and len(run.on("cluster_member")) == 2, run.text


def test_undo_finishes_beside_a_dead_chassis(cloud):
    answers = {
        "overlay.ovn.undo_history": {"central": {"files": [{"path": "1.json"}]}},
        "overlay.ovn.networks": {"central": {"plan": {"text": "Rolled back."}, "stale_udp": {"streams": [], "nb_cfg": 1}}},
    }
    cloud.variables |= {"scale_answers": answers, "scale_lost": {"h0": FROM_THE_START}}
    cloud.variables |= {"ansible_become": True, "ansible_become_user": "nobody"}
    run = cloud.play("undo.yml", "-e", "ovn_undo=last ovn_undo_confirm=true")
    assert run.status == 0 and len(run.on("udp_flush")) == 1 and "Not updated: h0" in run.text, run.text


@pytest.mark.long
@pytest.mark.parametrize("options", [(), ("--check",), ("--skip-tags=always",)], ids=str)
def test_the_next_import_for_the_same_site_does_not_start(cloud, options):
    refuse_teardown(cloud)
    run = cloud.play([{"import_playbook": "overlay.ovn.teardown"}] * 2, *TEARDOWN, *options)
    assert run.status and STOPPED in run.text and not run.on("_host_config"), run.text


@pytest.mark.long
@pytest.mark.parametrize("options", [(), ("--skip-tags=always",)], ids=str)
def test_a_playbook_can_run_twice(cloud, options):
    run = cloud.play([{"import_playbook": "overlay.ovn.teardown"}] * 2, *CONFIRMED, *options)
    assert run.status == 0 and STOPPED not in run.text, run.text


@pytest.mark.long
@pytest.mark.parametrize("options", [(), ("--tags=central,chassis",), ("--limit=db1,db2,h0", "-e", "ovn_serial=1")], ids=str)
def test_site_stops_after_it_refused_to_restart_the_databases(cloud, options):
    form_cluster(cloud)
    cloud.centrals["db3"] |= DOWN
    run = cloud.play("site.yml", *options)
    assert run.status and "already down: db3" in run.text and not run.on("chassis") and not restarts(run), run.text


@pytest.mark.long
def test_site_restarts_no_member_after_it_has_lost_another(cloud):
    """The followers db2 and db3 restart before the leader db1."""
    form_cluster(cloud)
    cloud.variables["scale_lost"] = {"db1": "Restart the OVN central services"}
    run = cloud.play("site.yml")
    assert restarts(run) == 1 and not run.on("chassis"), run.text
    assert_stopped(run, "db1")


@pytest.mark.long
def test_site_continues_after_a_batch_whose_host_was_lost_earlier(cloud):
    cloud.variables["scale_lost"] = {"h0": FROM_THE_START}
    run = cloud.play("site.yml", "-e", "ovn_serial=1")
    assert run.status == 4 and run.on("chassis") == ["h1"] and STOPPED not in run.text, run.text


@pytest.mark.long
@pytest.mark.parametrize("book", ["rotate", "central_restore", "central_recover", "teardown"])
def test_nothing_changes_if_all_hosts_of_the_checking_play_were_lost_before_it(cloud, book):
    lost = cloud.hosts if book == "teardown" else ["central"]
    cloud.variables |= {"scale_lost": dict.fromkeys(lost, FROM_THE_START), "ovn_tls": book != "teardown", "ovn_pki_host": "h0"}
    run = cloud.play(f"{book}.yml", *TEARDOWN)
    assert not run.on("_certificates") and not run.on("_host_config"), run.text
    assert_stopped(run, ", ".join(lost))


@pytest.mark.long
def test_a_forced_teardown_needs_no_chassis(cloud):
    cloud.variables["scale_lost"] = dict.fromkeys(cloud.hosts, FROM_THE_START)
    run = cloud.play("teardown.yml", *TEARDOWN, "-e", "ovn_networks_force=true")
    assert run.status == 4 and "delete their databases" in run.text and STOPPED not in run.text, run.text


@pytest.mark.long
def test_site_stops_if_it_loses_the_central_host_before_the_databases(cloud):
    cloud.variables |= {"ovn_underlay_firewall": True, "scale_lost": {"central": "Load the rules of the underlay firewall"}}
    run = cloud.play("site.yml")
    assert "The next play needs" in run.text and not run.on("chassis"), run.text
    assert_stopped(run, "central")


@pytest.mark.long
@pytest.mark.parametrize(("schedule", "heading"), [(False, "Show the summary"), (True, "Summary of the changes before the playbook ended")])
def test_the_summary_is_shown_before_the_run_ends(cloud, schedule, heading):
    """If a later play has work for the central host, the host stops there, and none is left for the summary's play."""
    cloud.variables |= {"scale_lost": {"h0": FROM_THE_START}, "scale_failing": "overlay.ovn.uplink"}
    cloud.variables["ovn_central_backup_schedule"] = schedule
    run = cloud.play([{"import_playbook": "overlay.ovn.site"}, LATER])
    assert "Failed: h1." in run.text.partition(heading)[2] and not run.on("ping"), run.text
    assert_stopped(run, "h0")


@pytest.mark.long
def test_a_condition_that_changes_with_the_facts_stops_nothing(cloud):
    cloud.variables["scale_facts"] = {"central": {"os_family": "RedHat"}}
    plays = [{"import_playbook": "overlay.ovn.evacuate", "when": "ansible_facts.os_family | default('Debian') == 'Debian'"}]
    run = cloud.play(plays, "-e", "ovn_hosts=h1")
    assert run.status == 0 and STOPPED not in run.text, run.text


@pytest.mark.long
def test_decommission_removes_a_dead_host(cloud):
    cloud.variables["scale_lost"] = {"h1": FROM_THE_START}
    run = cloud.play("decommission.yml", "-e", "ovn_hosts=h1 ovn_decommission_confirm=true")
    assert run.status == 0 and "Remove h1 from the inventory" in run.text and STOPPED not in run.text, run.text


@pytest.mark.long
@pytest.mark.parametrize("places", [{"web": "h2"}, {}], ids=["apply", "delete"])
def test_an_environment_loses_each_host_before_each_task(short_path, schema_root, request, places):
    """The apply moves one instance and removes the other."""
    cloud = Platform(short_path, schema_root)
    request.addfinalizer(cloud.stop)

    def play(**lost):
        cloud.variables["scale_lost"] = lost
        return cloud.apply("pr1", application("pr1", **places)) if places else cloud.delete("pr1")

    def finish():
        run = play()
        assert run.status == 0 and cloud.places() == {f"pr1-{name}": host for name, host in places.items()}, run.text
        assert bool(cloud.origins()) == bool(places)
        shutil.rmtree(cloud.folder / "attached")
        cloud.module(networks, origin="environment/pr1", prune={"delete": True}, allow_empty=True)
        return run

    cloud.store("pr1", web="h1", db="h3")
    for host, task in dict.fromkeys((each["target"], each["within"]) for each in finish().modules):
        cloud.store("pr1", web="h1", db="h3")
        run = play(**{host: task})
        assert run.status in (2, 4) and cloud.attached() <= cloud.ports(), (host, task, run.text)
        finish()
