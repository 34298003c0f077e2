# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Update a running site that the previous release deployed and an administrator adapted.

The site has RAFT, TLS, ACLs, BGP, metrics, backups and a managed bridge. The administrator adds a drop-in that copies the backups, one that
also extends the sandbox, an instance whose outside traffic is restricted on purpose, and an evacuated gateway.

A difference in the exit status of status, in the hosts or in the administrator's jobs needs an entry in accepted.yml, also if it repairs
the older release. A command that fails with both releases counts as a difference. Comments in files do not.

The tests run in order, and each continues after the failure of an earlier one. UPDATE_FROM and UPDATE_TO select other commits.
"""

from __future__ import annotations

import json
import os
import subprocess
from dataclasses import replace
from pathlib import Path

import adaptations
import controller
import host_state
import pytest
import traffic
from lab import PROJECT, STATE, host
from outages import SERVE, USE_ROUTER
from steps import Lifecycle

from ansible_collections.overlay.ovn.tests.support.effects import inputs
from ansible_collections.overlay.ovn.tests.support.effects.differences import changed_lines, changed_status


def export(commit):
    return subprocess.check_output([PROJECT / "tests/tools/previous-release", "--export", commit], text=True).strip()


def require_accepted(old, differences):
    lines = inputs.unaccepted(inputs.version_of(Path(old)), (f"update: {line}" for line in differences))
    if lines:
        pytest.fail("\n".join(["Restore the behavior, or name the corrected result in effects/accepted.yml:", *lines]), pytrace=False)


@pytest.fixture(scope="module")
def old():
    """The directory of the older release."""
    return export(os.environ.get("UPDATE_FROM", ""))


@pytest.fixture(scope="module")
def site(old):
    if commit := os.environ.get("UPDATE_TO"):
        os.environ["ANSIBLE_COLLECTIONS_PATH"] = str(Path(export(commit)).parents[2])
    model = adaptations.AdaptedModel(managed_bridge=True)
    if not controller.load():
        for name in model.gateways:
            host(name).check_output(USE_ROUTER)
        adaptations.restart_instances(adaptations.CLIENT, adaptations.WORKER)
        controller.save(model)
        controller.run("site", checkout=old)
        host("host3").check_output(SERVE)
        adaptations.adapt(old)
    running = Lifecycle()
    running.model = model
    return running


@pytest.fixture(scope="module")
def before(old, site):
    """The results of the jobs with the older release, and then the state of the hosts. A file keeps them for another run on this lab."""
    file = STATE / "before-update.json"
    if not file.exists():
        file.write_text(json.dumps({"jobs": adaptations.run_jobs(old), "hosts": host_state.snapshot()}))
    return json.loads(file.read_text())


def status(checkout=""):
    output, findings = controller.status(checkout)
    print(f"status of {checkout or 'the newer release'}: exit status {output.rc}")
    print(*(f"  {each['severity']} {each['id']}: {each['message']}" for each in findings), sep="\n")
    return output.rc


def test_status_exits_alike_before_the_update(old, site):
    require_accepted(old, (f"status: {line}" for line in changed_status(status(old), status())))


def test_site_does_what_it_planned_and_keeps_connections(site, before):
    site.update()


def test_the_hosts_have_only_accepted_changes(old, before):
    require_accepted(old, changed_lines(before["hosts"], host_state.snapshot()))


def test_the_jobs_of_the_administrator_work(old, before):
    jobs = adaptations.run_jobs()
    require_accepted(old, (f"{name}: {line}" for name in jobs for line in changed_status(before["jobs"][name], jobs[name])))


@pytest.mark.parametrize(
    "stop",
    ["systemctl stop ovn-controller", "ovn-appctl -t ovn-controller exit --restart && systemctl stop ovn-controller"],
    ids=["unregistered", "registered"],
)
def test_a_routine_play_leaves_a_stopped_evacuated_host_alone(stop):
    assert adaptations.run_play_for_stopped_host(stop) == (0, False)
    controller.run(str(STATE / "evacuated-play.yml"))
    assert host(adaptations.EVACUATED).run(f"ip -n {adaptations.WORKER['name']} link show eth0").rc == 0


def test_a_maintenance_play_configures_the_uplinks_of_a_stopped_host():
    stopped, file = host(adaptations.EVACUATED), STATE / "maintenance-play.yml"
    roles = [f"overlay.ovn.{name}" for name in ("uplink", "external_ports", "published_ports", "instance_nic")]
    file.write_text(json.dumps([{"hosts": adaptations.EVACUATED, "roles": roles}]))
    read = "ovs-vsctl get Open_vSwitch . external_ids:ovn-bridge-mappings | tr -d '\"' | tr , '\\n' | sort"
    mappings = stopped.check_output(read)
    stopped.check_output("systemctl stop ovn-controller && ovs-vsctl remove Open_vSwitch . external_ids ovn-bridge-mappings")
    try:
        controller.run(str(file))
        assert mappings and stopped.check_output(read) == mappings
        assert not stopped.service("ovn-controller").is_running
    finally:
        stopped.check_output("systemctl restart ovn-controller")


def test_the_updated_site_is_healthy_and_has_no_drift(site):
    assert status() == 0
    controller.run("drift")


def test_the_updated_site_survives_an_edit_and_a_reboot(site):
    adaptations.lift_restriction()
    controller.run("return_to_service", "-e", f"ovn_hosts={adaptations.EVACUATED}")
    traffic.require_working(site.model)
    host("host3").check_output("systemctl stop app")
    edited = replace(site.model, port_8080_open=True, managed_bridge=False)
    with traffic.undisturbed(site.model, edited):
        site.model = edited
        controller.save(edited)
        controller.run("site")
    site.reboot("host2")
