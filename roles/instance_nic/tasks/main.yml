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

# The collection's playbooks validate the variables once for all hosts, and include apply.yml directly.
# With an import, a condition that excludes the first host would skip the tasks that run once.
- name: Create and attach instance NICs
  ansible.builtin.include_tasks: per_host.yml
  when: not lookup('overlay.ovn._settings', 'host.skipped')

- name: Describe the NICs of the host in the variable ovn_attached_nics
  ansible.builtin.set_fact:
    ovn_attached_nics: "{{ lookup('overlay.ovn._settings', 'settings.nics:HostNics.attached') }}"  # noqa: var-naming[no-role-prefix]
