# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Test upgrades and rollbacks
  ansible.builtin.import_playbook: ../lab/pytest.yml
  vars:
    lab_selection: "{{ lookup('ansible.builtin.env', 'UPGRADE_TESTS', default='procedures') }}"
    lab_tests: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') }}/tests/{{ lab_selection }}"
