# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Warn about input that has no effect in this play
  overlay.ovn._plan:
    step: plan.role_review.enter
  register: __common_entered  # noqa: var-naming[no-role-prefix]
  when: __common_play is not defined

- name: Find the evacuated hosts, unless the playbook already did
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: read_site_state
  when: lookup('overlay.ovn._settings', 'plan.role_review:Preparation.reads_state')

- name: Attach or detach the external interfaces and tunnels
  ansible.builtin.include_tasks: "{{ ovn_state | default('present') }}.yml"
  when: not lookup('overlay.ovn._settings', 'host.skipped')
