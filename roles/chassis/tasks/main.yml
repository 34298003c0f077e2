# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Check that no host serves another deployment, unless the playbook already did
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: check_deployment
  when: lookup('overlay.ovn._settings', 'plan.deployment:Verification.pending')

- name: Configure or remove the chassis according to ovn_state
  ansible.builtin.include_tasks: "{{ ovn_state | default('present') }}.yml"

- name: Update the features that every chassis has, unless the site playbook plans them
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: feature_event
  vars:
    common_event: chassis_role
