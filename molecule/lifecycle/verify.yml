# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Change and damage the running site
  ansible.builtin.import_playbook: ../lab/pytest.yml
  vars:
    lab_selection: "{{ lookup('ansible.builtin.env', 'LIFECYCLE_TESTS', default='lifecycle') }}"
    lab_tests: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') }}/tests/test_{{ lab_selection }}.py"
