# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Take everything away again
  ansible.builtin.import_playbook: ../../playbooks/teardown.yml
  vars:
    ovn_teardown_confirm: true

- name: Look at what is left
  ansible.builtin.import_playbook: ../lab/pytest.yml
  vars:
    lab_tests: "{{ lookup('ansible.builtin.env', 'MOLECULE_SCENARIO_DIRECTORY') }}/tests/gone"
