# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The usual ways in which Molecule scenarios use testinfra. test_scenario.py copies this file into the scenario."""

import os
import socket

import testinfra
from testinfra.utils.ansible_runner import AnsibleRunner

RUNNER = AnsibleRunner(os.environ["MOLECULE_INVENTORY_FILE"])
testinfra_hosts = RUNNER.get_hosts("ovn_gateways")


def test_groups():
    assert testinfra_hosts == ["host1", "host2"]
    assert RUNNER.get_hosts("ovn") == ["host1", "host2", "host3"]
    assert RUNNER.get_hosts("lab_instances") == ["agent", "c1", "c2", "web1"]


def test_modules(host):
    variables = host.ansible.get_variables()
    assert "ovn_gateways" in variables["group_names"] and "ansible_host" not in variables
    assert host.ansible("setup", "gather_subset=min")["ansible_facts"]["ansible_hostname"] == variables["inventory_hostname"]
    assert host.service("overlay-ovn-uplink-monitor").is_running
    with host.sudo("nobody"):
        assert host.check_output("id -un") == "nobody"


def test_an_instance_of_a_role():
    agent = testinfra.get_host("ansible://agent")
    assert "10.10.1.77" in agent.interface("eth0").addresses
    assert "10.10.1.20" in agent.check_output("getent ahostsv4 web1.ovn")


def test_python_is_outside_on_the_router():
    assert socket.if_nametoindex("underlay")
