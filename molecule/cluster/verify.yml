# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Test the operations on a RAFT cluster
  ansible.builtin.import_playbook: ../lab/pytest.yml
  vars:
    lab_selection: "{{ lookup('ansible.builtin.env', 'CLUSTER_TESTS', default='growth') }}"
    lab_tests: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') }}/tests/{{ lab_selection }}"
