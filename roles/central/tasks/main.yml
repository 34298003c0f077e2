# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
- name: Warn about input that has no effect in this play
  overlay.ovn._plan:
    step: plan.role_review.enter
  when: __common_play is not defined

- name: Check that no host serves another deployment, unless the playbook already did
  ansible.builtin.include_role:
    name: overlay.ovn.common
    tasks_from: check_deployment
  when: lookup('overlay.ovn._settings', 'plan.deployment:Verification.pending')

- name: Install or remove the central services
  ansible.builtin.include_tasks: "{{ ovn_state | default('present') }}.yml"
  when: __common_host.manages_services
