# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# common_keep_central: whether the central hosts continue to run the databases.
# common_origin: the ovn_origin whose roles are removed. By default, the roles of all inventories are removed.
# common_removed_later: the roles that the caller removes itself.
- name: Read which optional features are configured on the host
  overlay.ovn.survey:
    checks: []
  register: __common_recorded

- name: Select the optional features to remove from each host
  ansible.builtin.set_fact:
    __common_removals: "{{ hostvars | overlay.ovn._role_removals(ansible_play_hosts, common_keep_central, common_origin | default('')) }}"
  run_once: true

- name: Remove optional features such as BGP and metrics
  ansible.builtin.include_tasks: optional_role.yml
  loop: "{{ __common_removals | rejectattr('name', 'in', common_removed_later | default([])) }}"
  loop_control:
    loop_var: __common_optional_role
    label: "{{ __common_optional_role.name }}"
