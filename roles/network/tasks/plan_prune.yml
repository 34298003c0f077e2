# SPDX-FileCopyrightText: overlay.ovn contributors
# SPDX-License-Identifier: GPL-3.0-or-later
---
# Hosts detach pruned NICs before the logical ports are deleted, so that an interrupted run can still find them in the database.
- name: Compute the network changes without applying them
  ansible.builtin.include_tasks: main.yml
  run_once: true
  vars:
    __network_judging: true
    __network_planning_prune: true
    __network_rehearsed: false

- name: Record which NICs were removed from the inventory and must be deleted
  ansible.builtin.set_fact:
    __network_pruned_nics: >-
      {{ __network_made.orphans | default([]) | selectattr('status', 'eq', 'deleted') | selectattr('chassis', 'defined')
         | rejectattr('lsp', 'in', __common_assigned.nics | map(attribute='lsp') | list) }}
  run_once: true
