# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The quick start's two hosts lose the first, and recover as status and the manual advise. These tests run last, and in order."""

from __future__ import annotations

import json
import re
import shutil
from contextlib import ExitStack

import pytest
from guides import GUIDES, blocks
from hardware import powered_off
from lab import STATE, Instance, comes_true, run_playbook_command
from test_standalone import C1, INSTANCE, INVENTORY, LONG, prepare_tunnels, sh, source_address

pytestmark = LONG

COPY = STATE / "two-hosts"
C2 = Instance("c2", "host2", "net1", "c2")
VARIABLES = {
    "ovn_instances": [INSTANCE, {"name": "c2", "host": "host2", "nics": [{"network": "net1", "netns": "c2", "configure_netns": True}]}],
}
GUIDE = (GUIDES / "guide_recovery.rst").read_text()


def play(name, *options, status=0):
    done = run_playbook_command(["ansible-playbook", "-i", str(COPY), "-e", json.dumps(VARIABLES), f"overlay.ovn.{name}", *options])
    (STATE / f"{name}.log").write_text(done.text, encoding="utf-8")
    assert done.rc == status, done.text[-4000:]
    return done


def edit(pattern, replacement):
    path = COPY / "quick_start.yml"
    text, count = re.subn(pattern, replacement, path.read_text())
    assert count == 1
    path.write_text(text)


def unreachable_finding(*options):
    play("status", "-e", f"ovn_status_json={STATE}/health.json", *options, status=2)
    (finding,) = [each for each in json.loads((STATE / "health.json").read_text())["findings"] if each["id"] == "host-unreachable"]
    assert not finding["caused_by"]
    return finding


@pytest.fixture(name="outage", scope="module")
def _outage():
    """Keep a host powered off across tests."""
    with ExitStack() as stack:
        yield stack


def test_the_second_host_sends_through_the_first():
    shutil.copytree(INVENTORY, COPY, dirs_exist_ok=True)
    edit("host1: {}", "host1: {ansible_host: 198.18.0.11}, host2: {ansible_host: 198.18.0.12}")
    sh("! command -v ufw || ufw disable")
    sh("apt-get -qy purge ovn-central && rm -f /var/lib/ovn/*.db", "host2")  # only the lab's image has it on every host
    prepare_tunnels()
    play("site")
    assert comes_true(lambda: source_address(C2), 60) == "198.18.0.11"


def test_status_advises_no_rebuild_if_only_ansible_lacks_access(tmp_path):
    (tmp_path / "no_access.yml").write_text(json.dumps({"all": {"hosts": {"host1": {"lab_pidfile": str(tmp_path / "missing")}}}}))
    finding = unreachable_finding("-i", str(tmp_path / "no_access.yml"))
    assert "net1" not in finding["message"] and "ovn_central" not in finding["remedy"]


def test_site_and_evacuate_refer_to_status(outage):
    outage.enter_context(powered_off("host1", ["eth0"]))
    assert not source_address(C2)
    assert "run overlay.ovn.status" in play("evacuate", "-e", "ovn_hosts=host1", status=4).text
    assert "run overlay.ovn.status" in play("site", status=4).text


def test_the_advice_of_status_restores_traffic():
    finding = unreachable_finding()
    assert "net1" in finding["message"]
    lost, survivor, group, playbook = re.search(
        r"replace (\w+) with (\w+) in (\w+), and run overlay\.ovn\.(\w+)", finding["remedy"]
    ).groups()
    (line,) = blocks(GUIDE, "yaml")
    assert line == f"{group}: {{hosts: {{{survivor}: {{}}}}}}"
    edit(f"{group}: .*{lost}.*", line)
    play(playbook, status=4)
    assert comes_true(lambda: source_address(C2), 60) == "198.18.0.12"


def test_the_returned_host_is_rejected_and_disturbs_nothing(outage):
    outage.close()
    prepare_tunnels()
    done = play("site", status=2)
    assert "recovery guide" in done.text and not any(done.changed.values())
    assert comes_true(lambda: source_address(C2)) == "198.18.0.12"


def test_the_returned_host_joins_as_the_manual_says():
    *on_host, playbook = blocks(GUIDE, "console")[-1].splitlines()
    for command in on_host:
        sh(command.removeprefix("host1# "))
    play(playbook.rpartition(".")[2])
    assert comes_true(lambda: source_address(C1), 60) == "198.18.0.12"
    assert comes_true(lambda: C1.pings(C2.address("inet")))
    play("status")
