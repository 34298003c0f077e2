# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Run the quick start, its printed remedies and a reboot on both hosts
  ansible.builtin.import_playbook: ../lab/pytest.yml
  vars:
    lab_tests: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') }}/tests"
