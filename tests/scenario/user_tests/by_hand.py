# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""Tests for the quick start's inventory that pass only in the lab. test_scenario.py copies this file into the scenario."""

import testinfra
from testinfra.host import Host

testinfra_hosts = ["host1", "ansible://ovn_chassis"]


def test_commands_on_a_host(host: Host) -> None:
    assert host.service("ovn-controller").is_running
    assert host.run("hostname").stdout == host.ansible.get_variables()["inventory_hostname"]
    with host.sudo("nobody"):
        assert host.check_output("id -un") == "nobody"


def test_commands_in_an_instance() -> None:
    assert "br-int" not in testinfra.get_host("ansible://c1").check_output("ip -brief link")


def test_module() -> None:
    assert testinfra.get_host("ansible://host1").ansible("command", "hostname", check=False)["stdout"] == "host1"
