# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Warn about input that has no effect in this play
  overlay.ovn._plan:
    step: plan.role_review.enter
  register: __common_entered  # noqa: var-naming[no-role-prefix]
  when: __common_play is not defined

- name: Check the deployment and find the evacuated hosts, unless the playbook already did
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: "{{ __common_check }}"
  loop: "{{ query('overlay.ovn._settings', 'plan.role_review:Preparation.files')[0] }}"
  loop_control:
    loop_var: __common_check

- name: Configure or remove the chassis according to ovn_state
  ansible.builtin.include_tasks: "{{ ovn_state | default('present') }}.yml"
  when: not lookup('overlay.ovn._settings', 'host.skipped')

- name: Update the features that every chassis has, unless the site playbook plans them
  ansible.builtin.import_role:
    name: overlay.ovn.common
    tasks_from: feature_event
  vars:
    common_event: chassis_role
