# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Tear down the site
  ansible.builtin.import_playbook: run.yml
  vars:
    lab_playbook: overlay.ovn.teardown

- name: Test the hosts after teardown
  ansible.builtin.import_playbook: ../lab/pytest.yml
  vars:
    lab_tests: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') }}/tests/test_teardown.py"
