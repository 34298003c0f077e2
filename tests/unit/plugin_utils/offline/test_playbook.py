# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later

"""The validate playbook with templates, vaulted values, import variables and a wrapper role."""

from __future__ import annotations

import re

import pytest

from ....support.user_project import user_project

pytestmark = [pytest.mark.once, pytest.mark.integration]


def test_unknown_values_are_listed_and_broken_templates_are_errors(tmp_path):
    vault = pytest.importorskip("ansible.parsing.vault")
    secret = "!vault |\n  " + vault.VaultLib().encrypt("65001", vault.VaultSecret(b"test")).decode().replace("\n", "\n  ")
    with user_project(tmp_path) as project:
        project.write(
            "group_vars/all.yml",
            f"ansible_become_password: {secret}\novn_bgp_asn: {secret}\n"
            + """
ovn_encap_ip: "{{ ansible_facts.bond0.ipv4.address }}"
ovn_system_id: "{{ ansible_hostname }}"
ovn_uplinks:
  - {name: UP, parent: "{{ ansible_default_ipv4.interface }}", ipv4_gateway: 198.18.1.1/24, ipv4_ovn_ranges: [198.18.1.100-198.18.1.199],
     bgp_peers: [{name: core, address: 198.18.1.1, asn: 65000, password: "{{ ansible_become_password }}"}]}
""",
        )
        project.write(
            "roles/mine/defaults/main.yml", "ovn_networks: [{name: net1, network: UP, ipv4_address: '{{ prefix }}.1/24', ipv4_nat: true}]"
        )
        project.write("roles/mine/tasks/main.yml", "[{ping: {}, tags: always}]")
        project.write(
            "check.yml",
            """
- import_playbook: overlay.ovn.validate
  vars:
    ovn_wrapper_role: mine
    prefix: 10.1.1
    ovn_instances:
      - {name: a, host: host1, nics: [{network: net1, netns: a, ipv4_address: "{{ prefx }}.5"}]}
      - {name: b, host: host1, nics: [{network: net1, netns: b, ipv4_address: 10.2.2.2}]}
""",
        )
        status, output = project.play("check.yml")
        assert status == 2 and set(re.findall(r"Error(?: on \w+)?: check.yml:\d+: ([^ :]+)", output)) == {
            "ovn_instances[0].nics[0].ipv4_address",
            "ovn_instances[1].nics[0].ipv4_address",
        }, output
        status, output = project.play("check.yml", "-e", "prefix=10.2.2 prefx=10.2.2")
        assert status == 0 and set(re.findall(r"Not checked[^:]*: group_vars/all.yml:\d+: (ovn_\S+),", output)) == {
            "ovn_bgp_asn",
            "ovn_encap_ip",
            "ovn_system_id",
            "ovn_uplinks[0].parent",
            "ovn_uplinks[0].bgp_peers[0].password",
        }, output
        assert not project.was_contacted()


def test_a_list_from_a_template_file_is_checked(tmp_path):
    with user_project(tmp_path) as project:
        project.write("networks.j2", "[{name: net1, ipv4_address: {{ subnet }}}]")
        project.write("group_vars/all.yml", "ovn_networks: \"{{ lookup('template', inventory_dir ~ '/networks.j2') | from_yaml }}\"")
        project.write("check.yml", "- import_playbook: overlay.ovn.validate")
        status, output = project.play("check.yml", "-e", "subnet=10.1.1.300/24")
        assert status == 2 and "ovn_networks[0].ipv4_address" in output, output
        assert "Checked without facts: ovn_networks." in output and not re.search(r"Not checked.*ovn_networks", output), output
