# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Read the database state
  ansible.builtin.import_tasks: gather.yml

- name: Determine which database cluster changes each central host needs
  ansible.builtin.set_fact:
    __central_plan: "{{ __central_looked.results | overlay.ovn.cluster_plan(**__central_plan_arguments) }}"
  run_once: true

- name: Fail if the planned database cluster changes are unsafe
  ansible.builtin.fail:
    # central_wait_for is set when the plan is refreshed after services were started.
    msg: >-
      {{ __central_plan.faults | replace('Nothing was changed.', 'Changes made earlier in this run remain in place.')
         if central_wait_for is defined else __central_plan.faults }}
  when: __central_plan.faults | length > 0
  run_once: true
