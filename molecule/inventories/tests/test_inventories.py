# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""An inventory means the same in every form and playbook, and the summary is complete when a run goes wrong."""

from __future__ import annotations

import json
import re
import signal
import subprocess
from contextlib import ExitStack, contextmanager

import pytest
from forms import FORMS, SITE, acl, command, instance
from lab import STATE, Instance, comes_true, host, rows, run_playbook_command, underlay

PENDING = {"ovn_network_acls": [acl(443)], "ovn_instances": [*SITE["ovn_instances"], instance("a3", "n3", 13)]}
DRY_RUNS = {
    "site": [],
    "instances": ["ovn_only=a2,a3"],
    "teardown": [],
    "evacuate": ["ovn_hosts=n2", "ovn_evacuate_nics=stop"],
    "return_to_service": ["ovn_hosts=n2"],
    "decommission": ["ovn_hosts=n2"],
    "central_remove": ["ovn_hosts=n2"],
    "central_recover": [],
    "central_restore": ["ovn_restore_backup=first", "ovn_central_confirm=true"],
    "backup": ["ovn_central_backup_name=second"],
    "rotate": [],
    "undo": ["ovn_undo=last"],
    "dns": [],
    "upgrade": [],
}


@pytest.fixture(scope="module")
def play(tmp_path_factory):
    def run(form, playbook, *options, changes=None, status=0):
        done = run_playbook_command([*command(form, tmp_path_factory.mktemp(form), playbook, changes), *options])
        assert status is None or done.rc == status, f"{form}: {done.text[-6000:]}"
        return done

    return run


def summary(run):
    """Return the lines of the summary, or the error of a run that has none."""
    if found := re.search(r'Show the summary of changes.*?"msg": (\[.*?\n    \])', run.text, re.DOTALL):
        return json.loads(found[1])
    return sorted(set(re.findall(r'^fatal: .*"msg": (.*)', run.text, re.MULTILINE)))


def plan(run):
    """Any member of the cluster can delete the southbound rows of a chassis."""
    return run.rc, sorted(re.sub(r"^n\d(?=: [^(]*\(destroy Chassis )", "", line) for line in summary(run) if not line.startswith("Plan ID"))


def connected():
    return comes_true(lambda: Instance("a1", "host1", "net1", "a1").pings("10.10.1.12"))


@contextmanager
def unreachable(name):
    pid = STATE / underlay(name) / "pid"
    hidden = pid.rename(pid.with_name("hidden"))
    try:
        yield
    finally:
        hidden.rename(pid)


@contextmanager
def paused(arguments, text):
    """Suspend a playbook when it prints a text. Afterwards, the yielded list has its exit status and the rest of its output."""
    outcome = []
    with subprocess.Popen(arguments, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as process:
        assert any(text in line for line in process.stdout)
        process.send_signal(signal.SIGSTOP)
        try:
            yield outcome
        finally:
            process.send_signal(signal.SIGCONT)
            output = process.stdout.read()
        outcome += [process.wait(), output]


def test_deployment_from_facts(play):
    play("facts", "site")
    play("facts", "backup", "-e", "ovn_central_backup_name=first")
    assert connected() and {row["name"] for row in rows("ovn-sbctl", "Chassis", "name")} == {"host1", "host2", "host3"}


@pytest.mark.parametrize("form", FORMS)
def test_no_form_changes_the_deployed_site(play, form):
    run = play(form, "site")
    assert not any(run.changed.values()), summary(run)


@pytest.mark.parametrize("playbook", DRY_RUNS)
def test_all_forms_have_the_same_plan(play, playbook):
    options = [f"--extra-vars={each}" for each in DRY_RUNS[playbook]]
    # A cluster that has its quorum is not recovered.
    runs = {
        form: play(form, playbook, "--check", *options, changes=PENDING, status=2 if playbook == "central_recover" else 0) for form in FORMS
    }
    assert summary(runs["literal"]), runs["literal"].text
    assert {form: plan(run) for form, run in runs.items()} == dict.fromkeys(FORMS, plan(runs["literal"]))
    assert re.findall(r"Plan ID: \S+", runs["exported"].text) == re.findall(r"Plan ID: \S+", runs["literal"].text)


def test_a_limit_uses_the_facts_of_excluded_hosts(play):
    runs = [play(form, "site", "--check", "--diff", "--limit=n1", changes=PENDING) for form in ("literal", "facts")]
    assert plan(runs[0]) == plan(runs[1]) and re.search(r"requested-chassis\W+host3", runs[1].text)


def test_instances_and_the_reports_use_facts(play):
    assert not any(play("facts", "instances", "-e", "ovn_only=a2").changed.values()) and connected()
    play("facts", "status")
    play("facts", "drift")


def test_an_unreachable_host_keeps_its_chassis_name(play):
    with unreachable("host2"):
        addresses = ("-e", json.dumps({"ovn_central_address": "{{ ansible_host }}"}))
        assert "host2 evacuated from" in play("facts", "evacuate", "--check", "-e", "ovn_hosts=n2", *addresses).text
        run = play("facts", "site", "--check", *addresses, status=4)
        assert "Networks: No changes." in summary(run) and "ovn_plan_id=" not in run.text, run.text
        assert re.search("ovn_central_address.*n2", play("facts", "site", "--check", "--limit=n1", status=2).text)


def test_a_run_that_ends_early_lists_the_remaining_work(play, tmp_path):
    changes = {"ovn_chassis_settings": {"monitor_all": True}, "ovn_network_acls": [acl(443)]}
    with (
        ExitStack() as stack,
        paused([*command("literal", tmp_path, "site", changes), "-e", "ovn_serial=1"], "PLAY [Configure Open vSwitch") as outcome,
    ):
        stack.enter_context(unreachable("host2"))
    line = re.search("Not applied: .*", outcome[1])[0]
    assert (
        outcome[0] == 4
        and re.search(r"n2(, n3)? \(chassis", line)
        and "n3 (chassis" in line
        and "change ACL web" in line
        and "n1 (chassis" not in line
    )


def test_pruning_spares_the_instance_of_a_concurrent_run(play, tmp_path):
    first, second = (
        {"ovn_prune": True, "ovn_instances": [*SITE["ovn_instances"], instance(f"f{number}", "n1", 20 + number)]} for number in (1, 2)
    )
    with paused(command("literal", tmp_path, "site", first), "Determine which roles must run") as outcome:
        play("literal", "site", changes=second)
    assert outcome[0] == 0 and "NIC net1 f2 eth0" in outcome[1], outcome[1]
    assert comes_true(lambda: Instance("f1", "host1", "net1", "f1").pings("10.10.1.22"))

    host("host1").check_output("ovn-nbctl --no-leader-only lsp-del overlay-net1-instance-f2-eth0")
    assert any("overlay-net1-instance-f2-eth0" in line for line in summary(play("literal", "site", changes=first)))
    second["ovn_instances"][-1]["state"] = "absent"
    play("literal", "site", changes=second)
    assert not re.search(r"\bf[12]\b", host("host1").check_output("ip netns"))
