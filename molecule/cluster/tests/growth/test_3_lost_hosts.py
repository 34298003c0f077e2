# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""A host crashes during a playbook. The other hosts are not harmed, and the same command finishes the job once the host is back."""

from __future__ import annotations

import json
from contextlib import ExitStack, contextmanager

import pytest
from conftest import C1, C2, DATABASES, FILES, THREE, Site
from hardware import powered_off
from lab import CHASSIS, comes_true, host, with_event

SEPARATE = Site(["host4"])
STOPPED = "no host finished the play"
TEARDOWN = ("teardown.yml", "-e", "ovn_teardown_confirm=true", "-e", "ovn_teardown_central=true")
PATCH_TASKS = """
- name: Install updates
  ansible.builtin.shell: echo done >> /root/patched
- name: Reboot {{ inventory_hostname }}
  ansible.builtin.ping:
"""


@pytest.fixture
def patch_command(tmp_path):
    (tasks := tmp_path / "os-upgrade.yml").write_text(PATCH_TASKS)
    return "upgrade.yml", "-e", f"ovn_upgrade_tasks={tasks}", "-e", "ovn_upgrade_tasks_always=true"


@contextmanager
def crashed(site, victim, task, *command):
    """Crash a host when the playbook reaches a task. The host stays down inside this context, which begins when the playbook has ended."""
    with ExitStack() as stack, site.inventory() as inventory:
        run = with_event(task, lambda: stack.enter_context(powered_off(victim)), *command, *inventory)
        assert run.rc in (2, 4), run.text[-5000:]
        yield run


def assert_explained(run, victim):
    assert STOPPED in run.text and victim in run.text.rpartition(STOPPED)[2], run.text[-5000:]


def servers(names):
    """Return the process IDs of the database servers of each host."""
    return {name: host(name).check_output("cat /run/ovn/ovn?b_db.pid") for name in names}


def others(victim):
    return [name for name in CHASSIS if name != victim]


def assert_traffic(victim):
    for instance in (C1, C2):
        assert instance.host == victim or comes_true(lambda instance=instance: instance.pings("198.18.1.1"), 60)


def assert_quorum(victim):
    """Both databases commit a change. ovn-northd may still wait for the lock of the crashed host."""
    survivor = host(others(victim)[0])
    for database in DATABASES:
        command = f"ovn-{database}ctl --no-leader-only --timeout=30"
        survivor.check_output(f"{command} set {database.upper()}_Global . external_ids:probe=yes")
        survivor.check_output(f"{command} remove {database.upper()}_Global . external_ids probe")


def repeat(site, *command):
    """Repeat a command as soon as the host has booted. The lab's NICs are not persistent, so they are attached again afterwards."""
    # Unlike a real host, a container boots with a new MAC address.
    for name in {*CHASSIS, *site.centrals}:
        host(name).check_output("ip neighbour flush all")
    site.succeeds(*command)
    site.succeeds("instances.yml", "-e", "ovn_only=c1,c2")
    assert comes_true(site.is_whole, 60) and site.reaches_chassis()
    site.succeeds("status.yml")


def patched(names):
    return {name for name in names if host(name).file("/root/patched").exists}


def test_the_patch_command(patch_command):
    """The first host to be patched fails to boot."""
    with ExitStack() as stack, THREE.inventory() as inventory:
        before, victims = servers(CHASSIS), []

        def crash():
            victims.extend(patched(CHASSIS))
            stack.enter_context(powered_off(victims[0]))

        run = with_event("Reboot host", crash, *patch_command, *inventory)
        (victim,) = victims
        assert run.rc in (2, 4) and not patched(others(victim)), run.text[-5000:]
        assert servers(others(victim)).items() <= before.items()
        assert_explained(run, victim)
        assert_quorum(victim)
        assert_traffic(victim)
    repeat(THREE, *patch_command)
    assert patched(CHASSIS) == set(CHASSIS)


def test_a_rotation_of_the_cas():
    """The CA host has signed the new certificates, but never installs its own."""
    command, before = ("rotate.yml", "-e", "ovn_rotate=authorities"), servers(others("host1"))
    with crashed(THREE, "host1", "Install the signed certificates", *command) as run:
        assert servers(others("host1")) == before
        assert_explained(run, "host1")
        assert_quorum("host1")
        assert_traffic("host1")
    repeat(THREE, *command)


def test_a_restart_of_the_databases():
    """The member that would restart last crashes while the first one restarts."""
    leaders = [THREE.leader(database) for database in DATABASES]
    victim = max(CHASSIS, key=lambda name: (leaders.count(name), name))
    command = ("site.yml", "-e", json.dumps({"ovn_central_options": ["--ovn-nb-log=-vconsole:off", "--ovn-sb-log=-vconsole:off"]}))
    before = servers(others(victim))
    with crashed(THREE, victim, "Wait until the restarted central services are ready", *command) as run:
        assert len(servers(others(victim)).items() - before.items()) == 1, run.text[-5000:]
        assert_explained(run, victim)
        assert_quorum(victim)
        assert_traffic(victim)
    repeat(THREE, *command)


def test_teardown():
    """The host that writes to the databases crashes before the networks are deleted."""
    with crashed(THREE, "host1", "Detach deleted NICs", *TEARDOWN) as run:
        assert_explained(run, "host1")
        assert_quorum("host1")
    THREE.succeeds(*TEARDOWN)
    assert all(host(name).run(f"ls {FILES}").rc != 0 for name in CHASSIS)


def test_a_separate_central_host(patch_command):
    SEPARATE.succeeds("site.yml")
    for name in CHASSIS:
        host(name).check_output("rm /root/patched")
    with crashed(SEPARATE, "host4", "Reboot host", *patch_command) as run:
        assert len(patched(CHASSIS)) <= 1, run.text[-5000:]
        assert_explained(run, "host4")
    repeat(SEPARATE, *patch_command)
    assert patched([*CHASSIS, "host4"]) == {*CHASSIS, "host4"}
    assert_traffic("host4")
