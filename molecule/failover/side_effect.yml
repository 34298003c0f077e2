# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# The failure matrix grows its own site, so it starts with new hosts.
- name: Remove the lab hosts
  ansible.builtin.import_playbook: ../lab/destroy.yml

- name: Create new lab hosts
  ansible.builtin.import_playbook: ../lab/create.yml
  vars:
    lab_packages: [dnsmasq-base]

- name: Measure the failure matrix
  ansible.builtin.import_playbook: ../lab/pytest.yml
  vars:
    lab_tests: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') }}/matrix/tests"
